import { useState } from "preact/hooks";
import { refusal } from "../parts/deeds";
import { later } from "../parts/later";
import type { RunTarget } from "./preview";

const RunDialog = later(async () => (await import("./dialog")).RunDialog);

/** Opens the run dialog. Without a label, it is the page's main action. */
export function RunButton({ target, label, partition }: { target: RunTarget; label?: string | undefined; partition?: string }) {
  const [open, setOpen] = useState(false);
  const denied = refusal("Run now", "run.start", target.herd);
  return (
    <>
      <button class={label ? "" : "main"} aria-haspopup="dialog" aria-disabled={denied !== null} title={denied ?? undefined} onClick={() => setOpen(denied === null)}>
        {label ?? "Run now"}
      </button>
      {open && <RunDialog target={target} initial={partition} onClose={() => setOpen(false)} />}
    </>
  );
}
