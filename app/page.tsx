import { Home } from "./_components/home";
import { requestValue } from "./_shared/server/request";

export default async function HomePage() {
  const access = await requestValue("keylessAccess");
  return <Home canTry={access !== "no-lab"} needsKey={access !== "any-lab"} />;
}
