import { writeFileSync } from "node:fs";
import { must } from "@/lib/kernel/assert";
import { sources } from "./page-data-sources";

// A build step: precomputes the page data and writes it as JSON.
const data = Object.fromEntries(Object.entries(sources).map(([name, compute]) => [name, compute()]));
writeFileSync(must(process.argv[2], "an output file"), JSON.stringify(data));
