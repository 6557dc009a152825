import { setFlagsFromString } from "node:v8";

/**
 * On a machine with plenty of memory, V8 lets the heap reach four times its live size before a full collection. A
 * lecture hall's writes live just long enough to be promoted, so most of the server's memory would be garbage. Unlike
 * `--max-old-space-size`, this sets no ceiling, and it cannot be passed in `NODE_OPTIONS`.
 */
export function limitHeapGrowth(): void {
  setFlagsFromString("--heap-growing-percent=50");
}
