/** The settings that choose the tests' seeds. Without them, every run has the same inputs. */

function setting(name: string): number | undefined {
  const text = process.env[name];
  if (text === undefined || text === "") return undefined;
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new Error(`${name}: expected a whole number from 1 to 999999999`);
  return Number(text);
}

export const firstSeed = setting("FAULTLINE_FIRST_SEED") ?? 1;

/** Replaces each test's own number of seeds. */
export const seedCount = setting("FAULTLINE_SEEDS");

export function seedRange(usualCount: number): number[] {
  return Array.from({ length: seedCount ?? usualCount }, (_, i) => firstSeed + i);
}
