"use client";
import { useEffect } from "react";
import { followSectionLinks } from "./linked-section";

export function FollowSectionLinks() {
  useEffect(followSectionLinks, []);
  return null;
}
