import { address, here } from "../address";
import { useAnswer } from "../api";
import type { Repeated, Run, Verified } from "../model";
import { Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { Read } from "../parts/say";
import { Table } from "../parts/table";
import { brief, capital, file, many, plain } from "../text";

/** Evidence for a run: its signed receipt, whether its files are unchanged, and whether it is reproducible. */

/**
 * Shows the receipt, and verifies the outputs against it. That reads all outputs, so it runs on demand.
 *
 * @param later whether a later run of the pipeline may have replaced them
 */
export function Receipt({ run: { run }, later }: { run: Run; later: boolean }) {
  const path = `runs/${encodeURIComponent(run)}`;
  const wanted = address.value.query.get("check") !== null;
  const answer = useAnswer<Verified>(wanted ? `${path}/verify` : null, true);
  return (
    <>
      <a href={`./api/v1/${path}/receipt`} download={`receipt-${run}.json`}>Signed receipt</a>
      {wanted ? <Read answer={answer}>{({ outputs }) => <Outputs all={outputs} later={later} />}</Read> : <a href={here({ check: "yes" })}>Verify output files</a>}
    </>
  );
}

function Outputs({ all, later }: { all: Verified["outputs"]; later: boolean }) {
  const files = all.filter((it) => it.state !== "unverified");
  const external = all.length - files.length;
  return (
    <>
      {(files.length > 0 || external === 0) && <Files all={files} later={later} />}
      {external > 0 && <span>{many(external, "external output")} cannot be verified with a receipt</span>}
    </>
  );
}

function Files({ all, later }: { all: Verified["outputs"]; later: boolean }) {
  const other = all.filter((it) => it.state !== "same");
  if (other.length === 0) return <span class="state"><Mark shape="completed" />{all.length === 1 ? "The output file is" : `All ${many(all.length, "output file")} are`} unchanged since the run</span>;
  const said = other.map((it) => `${file(it.name)} is ${it.state}`).join(", ");
  return later ? <span>{said}: later runs may have overwritten {other.length === 1 ? "it" : "them"}</span> : <span class="state wrong"><Mark shape="failed" />{said}; no run of this pipeline caused this</span>;
}

export function Comparison({ of }: { of: Repeated }) {
  return (
    <section class={`say block ${of.same ? "" : "wrong"}`} aria-live="polite">
      {of.same && !of.complete
        ? <h2>Some outputs could not be compared</h2>
        : <h2 class={`state ${of.same ? "" : "wrong"}`}><Mark shape={of.same ? "completed" : "failed"} />{of.same ? "The run is reproducible" : "The run is not reproducible"}</h2>}
      <p>Run <span class="code">{brief(of.repeated)}</span> repeated this run with the same builds. Its output was then discarded.</p>
      {of.compared.some((it) => it.result !== "same") && (
        <Section title="Differences and skipped comparisons">
          <Table>{of.compared.filter((it) => it.result !== "same").map((it) => <tr key={`${it.kind}/${it.name}`}><td class="second">{capital(it.kind)}</td><td class="code">{plain(it.name)}</td><td class={it.result === "differs" ? "is-wrong" : "quiet"}>{it.result}</td><td class="grow second">{plain(it.detail)}</td></tr>)}</Table>
        </Section>
      )}
    </section>
  );
}
