import { useState } from "react";
import { linkWarning, listHref, shareableUrl } from "@/app/_shared/homework/links";
import { Button } from "@/app/_shared/ui/button";
import { Modal } from "@/app/_shared/ui/modal";
import { useHydrated } from "@/app/_shared/ui/use-hydrated";
import { LinkField } from "@/app/(learn)/_shared/progress/link-field";
import { type CourseItem, chaptersOf, course } from "@/lib/teaching/challenge/homework/course";

/** Lets a teacher make a link to a set of challenges, starting from the set on screen. */
export function SetHomework({ setIds }: { readonly setIds: readonly string[] }) {
  const isHydrated = useHydrated();
  const [isOpen, setOpen] = useState(false);
  const [edited, setEdited] = useState<readonly string[] | null>(null);
  const chosen = edited ?? setIds;
  function choose(items: readonly CourseItem[], isChosen: boolean): void {
    setEdited(
      course
        .filter((item) => (items.includes(item) ? isChosen : chosen.includes(item.id)))
        .map(({ id }) => id),
    );
  }
  const checkbox = (label: string, items: readonly CourseItem[]) => (
    <label className="flex min-h-10 items-center gap-3 py-1">
      <input
        type="checkbox"
        className="size-5 shrink-0 accent-text"
        checked={items.every(({ id }) => chosen.includes(id))}
        onChange={(event) => choose(items, event.target.checked)}
      />
      {label}
    </label>
  );
  return (
    <>
      <Button disabled={!isHydrated} onClick={() => setOpen(true)}>
        Set homework
      </Button>
      {isOpen && (
        <Modal title="Set homework" onClose={() => setOpen(false)}>
          <div className="my-3 max-h-[50dvh] overflow-y-auto border-y border-line px-1">
            {chaptersOf(course).map(({ title, items }) => (
              <fieldset key={title}>
                <legend className="font-strong">{checkbox(title, items)}</legend>
                <ul className="pl-8">
                  {items.map((item) => (
                    <li key={item.id}>{checkbox(item.title, [item])}</li>
                  ))}
                </ul>
              </fieldset>
            ))}
          </div>
          <LinkField
            label={`Homework link (${chosen.length} selected)`}
            link={chosen.length === 0 ? "" : shareableUrl(listHref(chosen))}
          />
          <AddressWarning />
          <form method="dialog" className="flex items-center justify-between gap-4">
            <p className="text-note text-muted">
              To mark this set later, open the link and choose “Homework review”.
            </p>
            <Button type="submit">Close</Button>
          </form>
        </Modal>
      )}
    </>
  );
}

function AddressWarning() {
  const warning = linkWarning(shareableUrl(listHref([])));
  if (warning === null) return null;
  return (
    <p className="mb-3 text-note font-medium">
      {warning} Make it at a permanent address that your students can reach.
    </p>
  );
}
