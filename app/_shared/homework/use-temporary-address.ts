import { useSyncExternalStore } from "react";
import { isSingleFile } from "../ui/page-links";
import { isLasting } from "./links";

const neverChanges = () => () => {};

/** Whether this page came from a server that may be gone tomorrow. A single file needs no server. */
export function useTemporaryAddress(): boolean {
  return useSyncExternalStore(
    neverChanges,
    () => !isSingleFile && !isLasting(location.href),
    () => false,
  );
}
