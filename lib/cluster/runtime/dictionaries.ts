/**
 * Preset dictionaries for deflate. Most messages are too short to repeat their own field names, so both ends start with
 * typical text. Each is part of the wire format: changing one byte needs a new `wireVersion` or event name.
 */

import { cities } from "../presets/cities";

/** Fixed, so that adding a city leaves the dictionaries alone. */
const knownCities = 84;

function buildDictionary(samples: readonly string[]): Uint8Array {
  const names = cities.slice(0, knownCities).map(({ id }) => `"${id}`);
  return new TextEncoder().encode([...names, ...samples].join(""));
}

export const frameDictionary = buildDictionary([
  '{"m":{"type":"quorum-write","generation":0,"request":1,"owed":null,"versions":[{"key":"","stamp":1,"site":"',
  '{"m":{"type":"entries-reply","round":1,"agrees":true,"position":"committed":"write":{"f":"put","register"',
  '{"m":{"type":"digest","generation":0,"seen":["","stream":"","wants":"nothing"}',
  '{"m":{"type":"ops","generation":0,"ops":[{"origin":"","actor":1,"seq":1,"shadow":["',
  '",{}],"update":"AQG","context":["",{}],"refusedBy":["siblings","siblings-vv","app"],',
  '"lww":{"type":"counter","value":1},"rights":{"":1},"revision":{"edits":1,"hash":"","upon":[{"stream":"',
  '{"m":{"type":"append","epoch":1,"generation":0,"prev":{"epoch":1,"lsn":1},"prevBy":"mumbai",',
  '"end":{"epoch":1,"lsn":1},"entries":[{"epoch":1,"by":"mumbai","lsn":1,"opId":"","session":"',
  '","op":{"f":"increment","key":"votes","by":1},"wallMs":1,"shadow":{"mumbai":',
  '{"m":{"type":"ack","epoch":1,"generation":0,"received":{"epoch":1,"lsn":1},"receivedBy":"mumbai",',
  '"flushed":{"epoch":1,"lsn":1},"flushedBy":"mumbai","appliedLsn":',
  '}]},"t":{"row":[],"hlc":{"l":1,"c":0}}}',
]);

export const traceDictionary = buildDictionary([
  '"kind":"persist","kind":"send","kind":"recv","from":"","to":"","msg":"ack","size":1},"kind":"apply","stream":"',
  '"kind":"invoke","id":"","session":"","f":"increment","key":"votes","arg":1},{"site":"',
  '"kind":"append","op":"","key":"votes","position":{"epoch":1,"lsn":1},"shadow":{"mumbai":1},',
  '"f":"increment","arg":1,"epoch":1,"over":"","shows":"',
  '"kind":"ok","id":"","value":1,"version":"","servedBy":"mumbai","epoch":1}],["',
  '[[{"site":"","e":1,"vc":{},"atMs":1,"errMs":1,"wallMs":1,"hlc":[1,0],"kind":"applied","writes":[["',
]);
