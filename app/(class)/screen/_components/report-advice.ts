import { useContext } from "react";
import { isLasting } from "@/app/_shared/homework/links";
import { JoinContext } from "./joining";

export const saveReportAdvice = "Save your report now, on your phone.";

/** The origin at which students can open the report after class; null if they must save it instead. */
export function useLastingOrigin(): string | null {
  const { origin } = useContext(JoinContext);
  return origin !== null && isLasting(origin) ? origin : null;
}
