use alloc::vec::Vec;
use strum::VariantArray;

/// A type whose values have names in addresses and in the JavaScript module. Enums that derive `IntoStaticStr` and
/// `VariantArray` get it for free.
///
/// ```
/// # use quorate_placement as quorate_core;
/// use quorate_core::{hash::HashFn, util::Named};
///
/// assert_eq!(HashFn::Md5.id(), "md5");
/// assert!(HashFn::words().contains(&("md5", HashFn::Md5)));
/// ```
pub trait Named: Copy {
    fn id(self) -> &'static str;

    /// All values with their names, in the order used in error messages.
    fn words() -> Vec<(&'static str, Self)>;
}

impl<T: VariantArray + Copy + Into<&'static str>> Named for T {
    fn id(self) -> &'static str {
        self.into()
    }

    fn words() -> Vec<(&'static str, Self)> {
        T::VARIANTS.iter().map(|variant| (variant.id(), *variant)).collect()
    }
}
