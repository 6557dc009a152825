"use client";
import { useEffect, useState } from "react";
import { lazyComponent } from "../_kit/later";
import { hasStoredLessons } from "./kept-place";

const StoredLessonList = lazyComponent(async () => (await import("./kept-list")).StoredLessonList);

/** The lessons stored in this browser. The list's code is loaded only if there are any. */
export function StoredLessons() {
  const [isShown, setShown] = useState(false);
  useEffect(() => setShown(hasStoredLessons()), []);
  return isShown && <StoredLessonList />;
}
