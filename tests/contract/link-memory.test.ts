import { createMemoryNetwork } from "../unit/cluster/net/memory-network";
import { linkContract } from "./link-suite";
import { realTiming } from "./real-timing";

linkContract("memory", async () => {
  const network = createMemoryNetwork({ seed: 1, timing: realTiming });
  return { join: network.join, setFaults: network.setFaults, close: async () => undefined };
});
