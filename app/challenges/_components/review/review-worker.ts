import { serve } from "@/app/_shared/worker/serve";
import { markAnswer } from "@/lib/challenge/homework/mark";

serve(markAnswer);
