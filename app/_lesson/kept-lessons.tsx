"use client";
import { useEffect, useState } from "react";
import { later } from "../_kit/later";
import { hasKept } from "./kept-place";

const KeptList = later(async () => (await import("./kept-list")).KeptList);

/** The lessons stored in this browser. The list's code is loaded only if there are any. */
export function KeptLessons() {
  const [isShown, setShown] = useState(false);
  useEffect(() => setShown(hasKept()), []);
  return isShown && <KeptList />;
}
