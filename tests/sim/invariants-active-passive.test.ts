import { testGuarantees } from "./guarantees";

testGuarantees("single", "active-passive");
