/** What could not be loaded, as the server is away, is asked for again after this. */
const retryMs = 1_000;

/** Loads a part of the page's own code, however long that takes. */
export async function untilLoaded<T>(load: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await load();
    } catch {
      await new Promise((resolve) => setTimeout(resolve, retryMs));
    }
  }
}
