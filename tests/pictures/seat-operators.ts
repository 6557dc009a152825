import type { OperatorRequest, OperatorVerb } from "../../lib/protocol/lab/hand-step";
import type { SiteSeat } from "../../lib/tab/view-model";
import { act, lab, pod, site, siteSeat } from "./seat-fixtures";

function askedTo(
  verb: OperatorVerb,
  request: Omit<OperatorRequest, "id">,
  keys: SiteSeat["engine"]["keys"] = {},
): SiteSeat {
  const base = lab([pod(verb === "promote" ? "postgres-async" : "couchdb", null)]);
  const byHand = { do: verb, sites: [site("nairobi")], done: [], request: { id: "1/1", ...request } };
  const current = { ...act({ step: "break" }), byHand, voting: undefined };
  const lesson = { name: "Failover", minutes: 20, acts: [], act: current, isOver: false };
  const seat = siteSeat("nairobi", base, { snapshot: { ...base, lesson }, act: current, prompt: verb });
  return { ...seat, engine: { ...seat.engine, keys } };
}

const logs = { frankfurt: 38, tokyo: 42, virginia: 40, nairobi: 42 };
const price = { value: 15, type: "register", version: "b:1", beside: ["a:1"], conflicts: [12.5] };

export const operatorViews = {
  promote: askedTo("promote", {
    candidates: Object.entries(logs).map(([id, classWrites]) => ({
      site: site(id),
      lsn: 3 * classWrites,
      classWrites,
    })),
  }),
  price: askedTo("op", { key: "price", fallback: 12 }),
  send: askedTo("op", { key: "cart" }),
  resolve: askedTo("resolve", { key: "price", fallback: 14 }, { price }),
};
