import { must } from "@/lib/kernel/assert";
import { rememberOriginals, restore, updateTranslation } from "./originals";

/**
 * Keeps React working while the browser translates the page (https://github.com/facebook/react/issues/11538).
 *
 * Translators replace text nodes that React still refers to, so its updates go to detached nodes, and `removeChild`
 * and `insertBefore` throw. This wraps the five DOM operations with which React updates content. Each first restores
 * the original nodes that it concerns; the translator then sees new text and translates it again.
 */
export function installTranslationSupport(): void {
  const intercept = createInterceptor();
  for (const name of ["appendChild", "insertBefore", "removeChild"]) {
    const native = Reflect.get(Node.prototype, name) as (...nodes: (Node | null)[]) => Node;
    Reflect.set(Node.prototype, name, function (this: Node, ...nodes: (Node | null)[]) {
      return intercept([this, ...nodes], (isOurs) => {
        if (isOurs) restore(this);
        return native.apply(this, nodes);
      });
    });
  }
  for (const name of ["nodeValue", "textContent"]) {
    const native = must(Object.getOwnPropertyDescriptor(Node.prototype, name)?.set, `the ${name} setter`);
    Object.defineProperty(Node.prototype, name, {
      set(this: Node, text: string | null) {
        intercept([this], (isOurs) => {
          if (isOurs && updateTranslation(this, String(text ?? ""))) return;
          if (isOurs) restore(this);
          native.call(this, text);
        });
      },
    });
  }
}

/** Tells the page's own mutations from a translator's, and records the latter. */
function createInterceptor() {
  const observer = new MutationObserver(rememberOriginals);
  observer.observe(document, { subtree: true, childList: true, characterDataOldValue: true });
  let isBypassed = false;

  return function intercept<T>(nodes: readonly (Node | null)[], mutate: (isOurs: boolean) => T): T {
    // Built-in translators never reach the wrappers. One that runs as a page script does, and is recognised by its
    // <font> elements: the rest of its call stack is then taken to be translation.
    if (!isBypassed && nodes.some((node) => node?.nodeName === "FONT")) {
      isBypassed = true;
      queueMicrotask(() => {
        isBypassed = false;
      });
    }
    if (isBypassed) return mutate(false);
    const pending = observer.takeRecords();
    if (pending.length > 0) rememberOriginals(pending);
    // Restoring uses the wrapped operations too.
    isBypassed = true;
    try {
      return mutate(true);
    } finally {
      isBypassed = false;
      observer.takeRecords();
    }
  };
}
