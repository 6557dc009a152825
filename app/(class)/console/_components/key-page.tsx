"use client";
import { type FormEvent, useState } from "react";
import { fragmentWith, parseConsoleLink } from "@/app/_shared/lab/console-link";
import { setKeyFragment } from "@/app/_shared/lab/key-fragment";
import { Button, buttonClass } from "@/app/_shared/ui/button";
import { TextField } from "@/app/_shared/ui/field";
import { MessagePage } from "@/app/_shared/ui/message-page";

/** Asks for the console link when this browser has no key, or one that the server has rejected. */
export function KeyPage({ code, rejectedKey }: { readonly code: string; readonly rejectedKey?: string }) {
  const [pasted, setPasted] = useState("");
  const [problem, setProblem] = useState("");

  function open(event: FormEvent): void {
    event.preventDefault();
    const link = parseConsoleLink(pasted, code);
    if (link === null) setProblem("That link has no key. A console link contains #key= followed by the key.");
    else if (link.code === code && link.key === rejectedKey)
      setProblem("That is the same key. Check that you copied the whole link.");
    else {
      setKeyFragment(fragmentWith(link.key), `/console/${link.code}`);
      location.reload();
    }
  }

  return (
    <MessagePage
      title={rejectedKey === undefined ? "This console needs its key" : "That is not this lab's key"}
    >
      <p>
        {rejectedKey === undefined
          ? "Paste the lab’s console link. To get it, open the console where you created the lab, press the lab’s code, then Copy console link."
          : "The link may have been cut short. Paste the whole console link."}
      </p>
      <form className="grid gap-3" onSubmit={open}>
        <TextField
          label="Console link"
          type="password"
          required
          autoFocus
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          value={pasted}
          onChange={(event) => setPasted(event.target.value)}
        />
        <p role="alert" className="text-text">
          {problem}
        </p>
        <div className="flex flex-wrap gap-3">
          <Button type="submit" tone="main">
            Open the console
          </Button>
          <a href="/" className={buttonClass("plain", "normal")}>
            Go to the home page
          </a>
        </div>
      </form>
    </MessagePage>
  );
}
