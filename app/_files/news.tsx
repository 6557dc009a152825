import type { AvailabilityByOutage } from "../_news/news";
import { News } from "../_news/news";
import { OutageStory } from "../_news/outage-story";
import { mountPage } from "./show";

// One bundle serves the list and every outage page. Data attributes hold the outage id or the precomputed strips.
const { outage, strips = "{}" } = document.getElementById("page")?.dataset ?? {};
mountPage(
  "news",
  outage === undefined ? (
    <News strips={JSON.parse(strips) as AvailabilityByOutage} />
  ) : (
    <OutageStory id={outage} />
  ),
);
