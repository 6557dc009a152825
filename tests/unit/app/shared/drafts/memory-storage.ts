/** A stand-in for `localStorage`, whose own keys are its items. */
export function memoryStorage(): Record<string, string> {
  const items: Record<string, string> = Object.create({
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, text: string) => Reflect.set(items, key, text),
    removeItem: (key: string) => Reflect.deleteProperty(items, key),
  });
  return items;
}
