import type { Strips } from "../_news/news";
import { News } from "../_news/news";
import { OutageStory } from "../_news/outage-story";
import { show } from "./show";

// One program for the list and for each outage; which page it is, and what was measured for it, stands in the file.
const { outage, strips = "{}" } = document.getElementById("page")?.dataset ?? {};
show(
  "news",
  outage === undefined ? <News strips={JSON.parse(strips) as Strips} /> : <OutageStory id={outage} />,
);
