import { followSectionLinks } from "@/app/docs/_components/linked-section";

followSectionLinks();
