import { Home } from "@/app/_components/home";
import { SiteNav } from "@/app/_shared/ui/site-nav";
import Lessons from "@/app/(teach)/lessons/page";
import type { PageState } from "./page-state";

/** The front page and the lesson catalogue. */
export const homeStates: readonly PageState[] = [
  {
    name: "home",
    on: ["laptop", "phone", "wall"],
    draw: () => (
      <>
        <SiteNav path="" />
        <Home canTry needsKey={false} />
      </>
    ),
  },
  {
    name: "lessons",
    on: ["laptop", "phone"],
    draw: () => (
      <>
        <SiteNav path="lessons" />
        <Lessons />
      </>
    ),
  },
];
