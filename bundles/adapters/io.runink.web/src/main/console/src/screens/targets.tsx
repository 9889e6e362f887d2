import { useState } from "preact/hooks";
import type { Deployment, Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { Copy, refusal } from "../parts/deeds";
import { Section } from "../parts/frame";
import { Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { capital, count, plain } from "../text";

const COUNTS = ["same", "missing", "extra", "changed", "unreadable", "rejected"] as const;

/** Compares the targets of a deployment with its sources. That reads all rows, so it runs on demand. */
export function Targets({ of }: { of: Deployment }) {
  const [partition, setPartition] = useState("");
  const { data, trouble, working, ask } = useAsked<Schemas["TargetVerification"]>();
  const no = refusal("Verify", "run.start", of.herd);
  return (
    <Section title="Targets">
      <form class="fields asked" onSubmit={(it) => {
        it.preventDefault();
        if (!no) void ask(`deployments/${encodeURIComponent(of.name)}/verify`, { herd: of.herd, partition });
      }}>
        {of.partition !== "none" && <label>Partition to verify<input value={partition} placeholder="2026-01-31" spellcheck={false} autocomplete="off" onInput={(it) => setPartition(it.currentTarget.value.trim())} /></label>}
        <button type="submit" aria-disabled={no ? "true" : undefined} title={no ?? undefined} aria-busy={working}>{working ? "Reading…" : "Verify against sources"}</button>
        <Copy words={["runi", "verify", of.name, "--herd", of.herd, ...(partition ? ["--partition", partition] : [])]} />
      </form>
      {trouble && <Trouble problem={trouble} />}
      <div aria-live="polite">
        {data && (
          <Table head={<tr><th>Sink</th><th>Result</th>{COUNTS.map((it) => <th key={it} class="num">{capital(it)}</th>)}</tr>}>
            {data.targets.map((it) => (
              <tr key={`${it.scenario}/${it.sink}`}>
                <td title={plain(it.uri)}>{plain(it.sink)}</td><td class={it.verdict === "same" ? "" : "is-wrong"}>{it.verdict}</td>
                {COUNTS.map((name) => <td key={name} class={`num ${it.counts[name] === 0 ? "zero" : ""}`}>{count(it.counts[name])}</td>)}
              </tr>
            ))}
          </Table>
        )}
        {data?.targets.filter((it) => it.rows.length + it.notes.length > 0).map((it) => (
          <Section key={`${it.scenario}/${it.sink}`} title={plain(it.sink)} aside={<span class="code">{plain(it.uri)}</span>}>
            <Table>{it.rows.map((row, index) => <tr key={index}><td>{capital(row.kind)}</td><td class="code">{plain(row.key)}</td><td class="cause">{plain(row.details.join("; "))}</td></tr>)}</Table>
            {it.notes.map((note) => <p key={note} class="quiet">{plain(capital(note))}</p>)}
          </Section>
        ))}
      </div>
    </Section>
  );
}
