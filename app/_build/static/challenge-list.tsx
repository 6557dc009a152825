import { ChallengeList } from "@/app/challenges/_components/list/challenge-list";
import { mountPage } from "./mount-page";

mountPage("challenges", <ChallengeList />);
