/** Recognises people's names in pasted mail, chat logs and lists, one piece of a line at a time. */

import { isEmail } from "./identity";

export type Cue =
  | { readonly is: "greeting" }
  /** From a sign-off or an introduction, so it belongs to the same message as its link. */
  | { readonly is: "signature"; readonly name: string }
  /** A name by itself, which may stand above or below its link. A `label` stands before it. */
  | { readonly is: "name" | "label"; readonly name: string };

const time = String.raw`\d\d?:\d\d(?::\d\d)?(?: ?[AP]M)?`;
const date = String.raw`\d+[/.-]\d+[/.-]\d+,?`;
/** What starts a message in a mail or chat program. */
const headers = [
  /^(?:From|Von|De) ?: (?<name>.+)$/i,
  /^(?<name>[^:]+ <\S+@\S+>)(?: .*\d:\d\d.*)?$/,
  // Moodle's forum, and Telegram
  /^by (?<name>[^:\d]+?) - .*\d:\d\d(?: ?[AP]M)?$/,
  /^(?<name>[^:\d]+), \[.*\d:\d\d.*\]:?$/,
  // WhatsApp, Teams and Zoom
  new RegExp(
    String.raw`^(?:\[[^\]]*\d:\d\d[^\]]*\]|(?:${date} )?${time}(?: -)?) (?:From )?(?<name>[^:\d][^:]*?)(?: to [^:]+)?(?: ?:(?<rest>.*))?$`,
    "i",
  ),
];
/** The header of Slack and Discord. */
const nameAndTime = new RegExp(
  String.raw`^(?!(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Today|Yesterday)(?:\w*day)?,? (?:at )?\d)(\p{L}[^:\d]*?)[ ,—–-]+\[?(?:(?:Today|Yesterday)(?: at)? |${date} )?${time}\]?$`,
  "u",
);
/** What introduces a quoted message. */
const attribution =
  /^(?:On|Am|Le|El) .*\d:\d\d(?: ?[AP]M)?,? (?:schrieb (.+)|(.+) (?:wrote|a écrit|escribió)) ?:$/i;

const greeting = /^(hi|hello|hey|dear|good (morning|afternoon|evening)|hallo|liebe[rs]?|bonjour|hola)\b/i;
const farewell =
  "thanks|thank you|regards|best|best wishes|cheers|sincerely|yours|grüße|gruß|danke|merci|cordialement|saludos|gracias";
/** Without punctuation, "Thanks Dee" may address the teacher, and a name below "Thanks" may start the next message. */
const signOff = new RegExp(String.raw`^(?:.*\P{L})?(?:${farewell}) ?[,.!–-]+ ?(.+)$`, "iu");
const signOffAbove = new RegExp(
  String.raw`(?<!\p{L})(${farewell}), *\n(?:[> ]*\n)?[> ]*([^:\n\ufffc]{1,80})$`,
  "gimu",
);
const introduction =
  /(?:^[Nn]ame ?:|\b(?:[Mm]y name is|[Tt]his is|I am|I['’]m))((?: \p{Lu}[\p{L}\p{M}'’-]+)+)/u;

/** Words that stand where a name might, and show that there is none. */
const notAName = new RegExp(
  `(?<![^ ])(${farewell}|hi|hello|hey|dear|prof|professor|dr|sir|madam|everyone|here|my|mine|our|your|the|this|that|it|is|and|for|to|at|cc|see|please|sorry|done|ok|also|again|new|old|fixed|final|late|updated?|attached|attempt|try|version|week|part|links?|url|homework|hand-ins?|assignment|(haus)?aufgaben?|abgabe|lösung|devoirs?|lien|tarea|enlace|submissions?|progress|faultline|name|student|email|subject|date|sent|re|fwd|ps)(['’]s)?[.,]?(?![^ ])`,
  "iu",
);
const wordOfName = /^[\p{L}\p{M}'’.-]{1,25}$/u;
const wordOfLabel = /^[\p{L}\p{M}\p{N}_'’.-]{1,25}$/u;
const particle = /^(van|von|der|den|de|del|la|da|dos|di|bin|binti|al|el|ter)$/;

/** Without a colon after it, only capitals tell a name from other words. */
function nameIn(text: string, hasColon = false): string | null {
  if (hasColon && /^\d{4,}$/.test(text)) return text;
  const name = text.replace(/ \(?\d{4,}\)?/, "").replace(/^[^\p{L}]+|[^\p{L}\p{M}\p{N}]+$/gu, "");
  if (isEmail(name)) return name;
  const words = name.split(/,? /);
  const isCapitalised = words.every((word) => !/^\p{Ll}/u.test(word) || particle.test(word));
  const isPlausible =
    words.every((word) => (hasColon ? wordOfLabel : wordOfName).test(word)) && !notAName.test(name);
  return isPlausible && words.length <= (isCapitalised ? 6 : hasColon ? 3 : 0) ? name : null;
}

/** "Ana Lee <ana@school.example>" gives the name, or the address if there is none. */
function displayName(text: string): string {
  const [name = "", address = ""] = text.split(/<|\[mailto:/);
  return name.replace(/^[ "'~]+|[ "']+$/g, "") || address.replace(/[>\]].*/, "");
}

/** Puts on one line what belongs together: a sign-off and its name, wrapped recipients and attributions, and a chat header. */
export function joinCueLines(text: string): string {
  return text
    .replace(signOffAbove, (whole, word, next) => (nameIn(next) === null ? whole : `${word}, ${next}`))
    .replace(/^[> ]*(?:To|Cc):(?:.*[,;] ?\n)+/gm, (recipients) => recipients.replaceAll("\n", ""))
    .replace(/<\n[> ]*/g, "<")
    .replace(/\n[> ]*(?=wrote:$)/gm, " ")
    .replace(new RegExp(String.raw`\n *(?=${time}$)`, "gm"), " ");
}

/** The sender, if this text starts a message, and the rest of the text. */
export function headerIn(
  text: string,
): { readonly sender: string; readonly rest: string; readonly isQuoting: boolean } | null {
  const [, german, other] = attribution.exec(text.replace(/ <\S+@\S+>/, "")) ?? [];
  const quoted = german ?? other;
  if (quoted !== undefined) return { sender: displayName(quoted), rest: "", isQuoting: true };
  const { name, rest = "" } = headers.map((header) => header.exec(text)?.groups).find(Boolean) ?? {};
  // "Due at 10:00" has the same shape as such a header.
  const sender = name ?? nameIn(nameAndTime.exec(text)?.[1] ?? "", true);
  return sender === null ? null : { sender: displayName(sender), rest: rest.trim(), isQuoting: false };
}

export function cuesIn(text: string): readonly Cue[] {
  const greetings = greeting.test(text) ? [{ is: "greeting" } as const] : [];
  const signed = nameIn(introduction.exec(text)?.[1] ?? "") ?? nameIn(signOff.exec(text)?.[1] ?? "");
  if (signed !== null) return [...greetings, { is: "signature", name: signed }];
  // As in "Ana Lee: here is mine".
  const [, beforeColon] = /^([^:]+):(?!\d)/.exec(text) ?? [];
  const name = nameIn(beforeColon ?? text, beforeColon !== undefined);
  return name === null ? greetings : [{ is: beforeColon === undefined ? "name" : "label", name }];
}
