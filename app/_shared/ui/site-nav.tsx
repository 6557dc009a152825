"use client";
import { Menu } from "lucide-react";
import type { FocusEvent, KeyboardEvent, MouseEvent } from "react";
import { ThemeToggle } from "../theme/theme-toggle";
import { hasServer } from "./page-links";
import { type Place, places } from "./places";
import { Wordmark } from "./wordmark";

type Props = {
  /** The current page, from `navPathOf`. */
  readonly path: string;
};

export const placeLinkClass =
  "flex h-full items-center px-2 text-muted -outline-offset-2 hover:text-text aria-[current]:font-strong aria-[current]:text-text aria-[current]:shadow-[inset_0_-3px_var(--text)]";

/** The navigation bar. A page below it fills the rest of the window with `h-page` or `min-h-page`. */
export function SiteNav({ path }: Props) {
  const current = places.find(({ paths }) => paths.test(path));
  return (
    <nav
      aria-label="Main"
      className="site-nav relative flex h-(--nav-height) items-center gap-x-3 border-b border-line bg-surface px-6 text-base font-medium whitespace-nowrap max-sm:gap-x-[4px] max-sm:pr-[12px] max-sm:pl-[24px] max-sm:text-[16px] lg:px-10 print:hidden"
    >
      <Wordmark className="min-h-11" />
      <ul className="ml-2 flex h-full gap-x-1 max-md:hidden">
        {places.map((place) => (
          <li key={place.name}>
            <PlaceLink place={place} path={path} className={placeLinkClass} />
          </li>
        ))}
      </ul>
      {current !== undefined && (
        <PageLinks
          place={current}
          path={path}
          className="ml-2 flex min-w-0 overflow-x-auto border-l border-line pl-3 text-note max-xl:hidden"
        />
      )}
      <div className="flex-1" />
      {hasServer && (
        <>
          <a href="/#join" className="min-w-0 truncate py-2.5 underline-offset-4 hover:underline">
            Join a class
          </a>
          <ThemeToggle />
        </>
      )}
      <SiteMenu path={path} />
    </nav>
  );
}

type LinkProps = Props & { readonly place: Place; readonly className: string };

function PlaceLink({ place, path, className }: LinkProps) {
  return (
    <a href={place.href} aria-current={place.paths.test(path) || undefined} className={className}>
      {place.name}
    </a>
  );
}

function PageLinks({ place: { pages }, path, className }: LinkProps) {
  if (pages.length === 0) return null;
  return (
    <ul className={className}>
      {pages.map(({ name, href, paths }) => (
        <li key={name}>
          <a
            href={href}
            aria-current={paths.test(path) || undefined}
            className="block rounded-lg px-2.5 py-2.5 text-muted -outline-offset-2 hover:text-text aria-[current]:bg-sunken aria-[current]:text-text xl:py-1.5"
          >
            {name}
          </a>
        </li>
      ))}
    </ul>
  );
}

/** A `<details>`, so that it works before hydration and in the exported docs, which do not load React. */
function SiteMenu({ path }: Props) {
  return (
    <details
      className="group xl:hidden"
      onKeyDown={closeOnEscape}
      onClick={closeOnLink}
      onBlur={closeOnLeaving}
    >
      {/* While the menu is open, `::before` covers the page, so a tap outside closes it. */}
      <summary className="flex size-[44px] list-none items-center justify-center rounded-lg group-open:bg-sunken group-open:before:fixed group-open:before:inset-0 group-open:before:z-50 [&::-webkit-details-marker]:hidden">
        <Menu aria-hidden className="size-[22px]" />
        <span className="sr-only">Menu</span>
      </summary>
      <ul className="absolute inset-x-0 top-full z-50 hidden max-h-page grid-cols-2 gap-y-2 overflow-y-auto border-y border-line bg-surface px-3.5 py-2 whitespace-normal shadow-xl group-open:grid sm:grid-cols-4">
        {places.map((place) => (
          <li key={place.name}>
            <PlaceLink
              place={place}
              path={path}
              className="block p-2.5 font-strong text-words underline underline-offset-4"
            />
            <PageLinks place={place} path={path} className="pr-2" />
          </li>
        ))}
      </ul>
    </details>
  );
}

/** A link within the same page would leave the menu open. */
function closeOnLink({ target, currentTarget }: MouseEvent<HTMLDetailsElement>): void {
  if (target instanceof HTMLAnchorElement) currentTarget.open = false;
}

/** The open menu would hide the focus. */
function closeOnLeaving({ relatedTarget, currentTarget }: FocusEvent<HTMLDetailsElement>): void {
  if (relatedTarget !== null && !currentTarget.contains(relatedTarget)) currentTarget.open = false;
}

function closeOnEscape(event: KeyboardEvent<HTMLDetailsElement>): void {
  const menu = event.currentTarget;
  if (event.key !== "Escape" || !menu.open) return;
  event.preventDefault();
  menu.open = false;
  menu.querySelector("summary")?.focus();
}
