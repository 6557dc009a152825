import { packageVersion } from "./place";
import { serve } from "./serve";

// `npm run dev`: the same server as in production, with Next compiling pages on demand.
await serve({ dev: true, version: packageVersion });
