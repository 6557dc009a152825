import type { Verb } from "../../protocol/verb";
import { actions } from "./actions";
import { faults } from "./all";
import type { Wording } from "./wording";

const wordings: { readonly [Name in Verb["do"]]: Wording<Name> } = { ...faults, ...actions };

export function findWording<Name extends Verb["do"]>(name: Name): Wording<Name> {
  return wordings[name];
}
