import { CircleCheck, CircleDashed, Eye, Wrench } from "lucide-react";
import { cx } from "@/app/_shared/ui/cx";
import type { Status } from "@/lib/teaching/challenge/homework/status";

const badges = {
  started: { Icon: CircleDashed, label: "Started" },
  retest: { Icon: CircleDashed, label: "Test it again" },
  attackOnly: { Icon: Wrench, label: "Needs a fix" },
  revealed: { Icon: Eye, label: "Solution revealed" },
  solved: { Icon: CircleCheck, label: "Solved" },
};

export function StatusBadge({ status }: { readonly status: Status }) {
  if (status === "new") return null;
  const { Icon, label } = badges[status];
  return (
    <span
      className={cx("flex shrink-0 items-center gap-1.5", status === "solved" && "font-strong text-text")}
    >
      <Icon aria-hidden className="size-5" />
      {label}
    </span>
  );
}
