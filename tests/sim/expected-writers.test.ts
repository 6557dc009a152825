import { multiWriterFamilies } from "../../lib/scenario/expected/every-site";
import { testExpectations } from "./expectations";

testExpectations(multiWriterFamilies);
