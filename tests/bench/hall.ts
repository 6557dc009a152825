import { benchBaselineCpu, benchSitesCpu } from "./hall/cpu";
import { benchFortySites, benchFrantic } from "./hall/frantic";
import { benchJoins } from "./hall/joins";
import { benchLatency } from "./hall/latency";
import { benchHallMemory } from "./hall/memory";
import { benchSlowPhone } from "./hall/slow-phone";

/** A lecture hall of 300 students on one server. The method is described in `tests/bench/README.md`. */
export const hallParts = {
  cpu: benchSitesCpu,
  baseline: benchBaselineCpu,
  latency: benchLatency,
  joins: benchJoins,
  frantic: benchFrantic,
  phone: benchSlowPhone,
  forty: benchFortySites,
  memory: benchHallMemory,
};
