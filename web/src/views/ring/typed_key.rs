use quorate_figures::{Shared, ring::TypedKey};
use quorate_model::results::Run;
use yew::prelude::*;

/// `Some` from the moment that the reader types a key, until the cluster changes. An address doesn't record which edit was last.
#[hook]
pub(super) fn use_typed_key(run: &Shared<Run>) -> Option<Shared<TypedKey>> {
    let last = use_mut_ref(|| (run.clone(), None));
    let (earlier, typed) = &mut *last.borrow_mut();
    let (now, then) = (run.scenario(), earlier.scenario());
    if now.now() != then.now() || now.before() != then.before() {
        *typed = None;
    } else if now.pick() != then.pick() {
        *typed = Some(Shared::new(TypedKey));
    }
    *earlier = run.clone();
    typed.clone()
}
