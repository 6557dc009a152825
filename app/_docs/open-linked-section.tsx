"use client";
import { useEffect } from "react";

/** Older browsers do not expand a closed `<details>` that contains the target of the URL's fragment. */
export function OpenLinkedSection() {
  useEffect(() => {
    openLinked();
    addEventListener("hashchange", openLinked);
    return () => removeEventListener("hashchange", openLinked);
  }, []);
  return null;
}

function openLinked(): void {
  const target = document.getElementById(location.hash.slice(1));
  const closed = target?.closest("details:not([open])") ?? null;
  if (closed === null) return;
  closed.setAttribute("open", "");
  target?.scrollIntoView();
}
