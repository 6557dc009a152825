import { testGuarantees } from "./guarantees";

testGuarantees("consensus");
