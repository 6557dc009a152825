import type { ReactNode } from "react";
import "./globals.css";

/**
 * For the routes that `base.css` leaves out. It loads every utility again, not just the missing ones, because
 * Tailwind's variants depend on their order within one sheet.
 */
export function FullStylesLayout({ children }: { readonly children: ReactNode }) {
  return children;
}
