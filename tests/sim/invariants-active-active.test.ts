import { testGuarantees } from "./guarantees";

testGuarantees("active-active");
