"use client";
import { useEffect, useState } from "react";
import { checkCreateKey } from "@/app/_shared/lab/api";
import { findCreateKey, hasLinkedKey } from "@/app/_shared/lab/create-key";

const notes = {
  missing: "Starting a class from this device needs the server key. Joining one does not.",
  wrongLink: "This link’s key is not the server’s. Check that you copied the whole link.",
  accepted: "This browser has the server key, so you can start a class.",
};

/** Tells a visitor, before they press anything, whether they can start a class. */
export function KeyNote() {
  const [state, setState] = useState<keyof typeof notes>("missing");
  useEffect(() => void findState().then(setState), []);
  return (
    <p role="status" className="w-full text-base font-medium">
      {notes[state]}
    </p>
  );
}

async function findState(): Promise<keyof typeof notes> {
  const key = await findCreateKey();
  if (key === "") return "missing";
  const checked = await checkCreateKey(key);
  if (checked.ok) return "accepted";
  return checked.error.code === "FORBIDDEN" && hasLinkedKey() ? "wrongLink" : "missing";
}
