import { testGuarantees } from "./promises";

testGuarantees("single", "active-passive");
