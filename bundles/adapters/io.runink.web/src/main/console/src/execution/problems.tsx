import type { RunDetail } from "../model";
import { Mark } from "../parts/marks";
import { ErrorCode, Message } from "../parts/say";
import { capital, plain } from "../text";

/** Shows why a run failed or is held. `earlier` is whether readers still see the output of an earlier run. */
export function Problems({ run, earlier = false }: { run: RunDetail; earlier?: boolean }) {
  const held = run.status === "held";
  const tone = held ? "waits" : "wrong";
  const effect = held
    ? "The outputs are staged. Readers cannot see them until the run is published."
    : `Nothing was published${earlier ? ": readers still see the output of an earlier run" : ""}.`;
  return (
    <>
      {run.report?.problems.map((it) => (
        <section key={it.message} class={`say ${tone} block`}>
          <h2 class={`state ${tone}`}><Mark shape={held ? "held" : "failed"} />{capital(plain(it.message))}</h2>
          {/* A task's effect is outside the commit, so it may have happened. */}
          {!run.task && <p>{effect}</p>}
          {it.remedy && <p><Message text={capital(it.remedy)} />.</p>}
          <p class="quiet code"><ErrorCode code={it.code} />{it.file && ` · ${plain(it.file)}${it.line === null ? "" : `:${it.line}`}`}</p>
        </section>
      ))}
    </>
  );
}
