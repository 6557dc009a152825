import { testGuarantees } from "./promises";

testGuarantees("consensus");
