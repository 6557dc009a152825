import { headers } from "next/headers";
import { must } from "@/lib/kernel/assert";
import { pageHeaders } from "@/lib/protocol/page-headers";

/** A value that the custom server attached to the current request as a header. */
export async function requestValue(name: keyof typeof pageHeaders): Promise<string> {
  return must((await headers()).get(pageHeaders[name]), `the ${name} header from the custom server`);
}
