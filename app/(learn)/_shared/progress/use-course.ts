import { useMemo } from "react";
import { idsInQuery, itemHref, listHref } from "@/app/_shared/homework/links";
import { pageAddress } from "@/app/_shared/ui/page-links";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { course, itemsWithIds } from "@/lib/teaching/challenge/homework/course";

/** The homework set in the address. Without one, `ids` is empty and `items` is the whole course. */
export function useHomeworkSet() {
  const search = useHydrated() ? pageAddress().search : "";
  return useMemo(() => {
    const named = idsInQuery(search);
    const items = itemsWithIds(named);
    const ids = items.map(({ id }) => id);
    return {
      ids,
      items: ids.length === 0 ? course : items,
      hasUnknownIds: named.some((id) => !ids.includes(id)),
    };
  }, [search]);
}

/** Where to go from an item: back to the list, or on to the next item of the homework set. */
export function useCourse(id: string) {
  const { ids, items } = useHomeworkSet();
  const index = items.findIndex((item) => item.id === id);
  const next = items[index + 1];
  return {
    listHref: listHref(ids),
    isLastInSet: ids.at(-1) === id,
    placeInSet: ids.includes(id) ? `Homework, ${index + 1} of ${ids.length}` : null,
    next: next === undefined ? null : { title: next.title, href: itemHref(next, ids) },
  };
}
