import { testGuarantees } from "./promises";

testGuarantees("quorum");
