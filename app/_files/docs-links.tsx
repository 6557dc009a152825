import { followSectionLinks } from "../_docs/linked-section";

followSectionLinks();
