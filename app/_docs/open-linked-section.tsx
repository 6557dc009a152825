"use client";
import { useEffect } from "react";
import { followSectionLinks } from "./linked-section";

export function OpenLinkedSection() {
  useEffect(followSectionLinks, []);
  return null;
}
