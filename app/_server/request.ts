import { headers } from "next/headers";
import { must } from "@/lib/kernel/assert";
import { pageHeaders } from "@/lib/protocol/page-headers";

/** A value that `server/http/pages.ts` attached to the current request. */
export async function requestValue(name: keyof typeof pageHeaders): Promise<string> {
  return must((await headers()).get(pageHeaders[name]), `the ${name} header from the custom server`);
}
