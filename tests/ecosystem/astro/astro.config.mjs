import { unified } from "@astrojs/markdown-remark";
import remarkQuorate from "quorate/remark";

export default { base: "/blog", markdown: { processor: unified({ remarkPlugins: [[remarkQuorate, { loading: "interaction" }]] }) } };
