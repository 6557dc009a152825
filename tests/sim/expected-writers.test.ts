import { multiWriterFamilies } from "../../lib/scenario/expected/multi-writer";
import { testExpectations } from "./expectations";

testExpectations(multiWriterFamilies);
