import { testGuarantees } from "./guarantees";

testGuarantees("quorum");
