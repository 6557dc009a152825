/** Wraps `sessionStorage`, which throws on every access if the browser blocks site data. Falls back to memory. */
export const tabMemory = {
  find(name: string): string | null {
    try {
      return sessionStorage.getItem(slot(name));
    } catch {
      return ofThisPage.get(name) ?? null;
    }
  },
  /** Returns false if the value will not survive a reload. */
  keep(name: string, text: string): boolean {
    ofThisPage.set(name, text);
    try {
      sessionStorage.setItem(slot(name), text);
      return true;
    } catch {
      return false;
    }
  },
  forget(name: string): void {
    ofThisPage.delete(name);
    try {
      sessionStorage.removeItem(slot(name));
    } catch {
      // Storage is blocked, so the value was only in memory.
    }
  },
};

const ofThisPage = new Map<string, string>();
const slot = (name: string) => `faultline:${name}`;
