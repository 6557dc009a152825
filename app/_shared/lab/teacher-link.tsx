import type { ComponentProps, SyntheticEvent } from "react";
import type { LabSnapshot } from "@/lib/protocol/lab/snapshot";
import { fragmentWith } from "./console-link";
import { rememberLab } from "./remembered-labs";

type Props = ComponentProps<"a"> & {
  readonly href: string;
  readonly lab: LabSnapshot;
  readonly labKey: string;
};

/** Opens a page that needs the lab key in a new tab. The key travels in the address only if it cannot be stored. */
export function TeacherLink({ lab: { code, title, expiresAt }, labKey, href, ...anchor }: Props) {
  function passKey({ currentTarget }: SyntheticEvent<HTMLAnchorElement>): void {
    if (!rememberLab({ code, key: labKey, title, expiresAt })) currentTarget.hash = fragmentWith(labKey);
  }
  // The middle button and the context menu open a link without a click event.
  return (
    <a {...anchor} href={href} target="_blank" rel="noreferrer" onPointerDown={passKey} onClick={passKey} />
  );
}
