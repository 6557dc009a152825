import { testGuarantees } from "./promises";

testGuarantees("active-active");
