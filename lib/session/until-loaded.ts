const retryMs = 1_000;

/**
 * Retries a dynamic import until it succeeds. Browsers may cache a failed native `import()`, but Next loads chunks
 * with script elements, so each attempt makes a new request (`tests/e2e/script-loading.spec.ts`).
 */
export async function untilLoaded<T>(load: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await load();
    } catch {
      await new Promise((resolve) => setTimeout(resolve, retryMs));
    }
  }
}
