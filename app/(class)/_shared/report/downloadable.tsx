import { ImageDown } from "lucide-react";
import { type ReactNode, useRef, useState } from "react";
import { Button } from "@/app/_shared/ui/button";
import { download } from "@/app/_shared/ui/download";

/** A diagram, with a button that downloads it as a PNG. */
export function Downloadable({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  const diagram = useRef<HTMLDivElement>(null);
  const [hasFailed, setFailed] = useState(false);
  async function save(): Promise<void> {
    const element = diagram.current;
    if (element === null) return;
    const { pictureOf } = await import("./picture");
    const picture = await pictureOf(element);
    download(`faultline-${name}.png`, picture, picture.type);
  }
  return (
    <div>
      {/* The padding is the picture's margin. */}
      <div ref={diagram} className="peer -mx-3 bg-surface p-3 empty:hidden print:py-0">
        {children}
      </div>
      <div data-live className="flex flex-wrap items-center gap-x-3 peer-empty:hidden print:hidden">
        <Button
          tone="quiet"
          size="small"
          className="-ml-2.5"
          onClick={() =>
            void save().then(
              () => setFailed(false),
              () => setFailed(true),
            )
          }
        >
          <ImageDown aria-hidden className="size-4" />
          Download picture
        </Button>
        {hasFailed && <p role="alert">The picture could not be made. Reload the page and try again.</p>}
      </div>
    </div>
  );
}
