import { address, here } from "../address";
import { useAsked } from "../parts/asked";
import { Copy, refusal } from "../parts/deeds";
import { Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { None, Trouble } from "../parts/say";
import { Table } from "../parts/table";
import type { Contract, Dag, Schemas } from "../model";
import type { Pipeline } from "../judge";
import { brief, count, many, plain, rows } from "../text";
import { moment } from "../time";

type Drift = Schemas["DriftReport"];

/** The number of runs to choose from for each pipeline. */
const OFFERED = 20;

/** A pipeline with its DAG. */
export interface User {
  readonly pipeline: Pipeline;
  readonly dag: Dag;
}

/** Compares a contract with the data that a run read. This reads the data again, so it runs on demand. */
export function Arrived({ contract, herd, users }: { contract: Contract; herd: string; users: readonly User[] }) {
  const asked = useAsked<Drift>();
  const { data } = asked;
  const read = users.filter(({ dag }) => dag.nodes.some((it) => it.uri && dag.edges.some(({ from }) => from === it.name) && dag.contracts.some(({ id, name }) => name === it.contract && id === contract.id)));
  const runs = read.flatMap(({ pipeline }) => pipeline.runs.filter((it) => it.herd === herd && it.rows !== null).slice(0, OFFERED));
  const chosen = runs.find((it) => it.run === address.value.query.get("arrived")) ?? runs[0];
  if (!chosen) return null;
  const no = refusal("Compare", "run.start", herd);
  return (
    <Section title="Drift" aside={data ? `${rows(data.rows)} of ${plain(data.data)}` : "compares the latest version with the input of a run"}>
      <form class="fields asked" onSubmit={(it) => {
        it.preventDefault();
        if (!no) void asked.ask(`contracts/${encodeURIComponent(contract.id)}/drift`, { herd, run: chosen.run });
      }}>
        <label>Run<select value={chosen.run} onChange={(it) => {
          asked.forget();
          location.hash = here({ arrived: it.currentTarget.value });
        }}>{runs.map((it) => <option key={it.run} value={it.run}>{plain(it.scenario)}, {moment(Date.parse(it.started))}, {brief(it.run)}</option>)}</select></label>
        <button type="submit" aria-disabled={no ? "true" : undefined} title={no ?? undefined} aria-busy={asked.working}>{asked.working ? "Reading…" : "Compare"}</button>
        <Copy words={["runi", "contract", "drift", contract.id, "--run", chosen.run, "--herd", herd]} />
      </form>
      {no && <p class="quiet">{no}</p>}
      {asked.trouble && <Trouble problem={asked.trouble} />}
      <div aria-live="polite">{data && <Differences of={data} />}</div>
    </Section>
  );
}

function Differences({ of }: { of: Drift }) {
  const same = of.drifts.length === 0;
  return (
    <>
      <p class="asked">
        <span class={`state ${same ? "" : "wrong"}`}><Mark shape={same ? "completed" : "failed"} />{same ? `The data matches version ${of.version}` : `${many(of.drifts.length, "difference")} from version ${of.version}`}</span>{" "}
        <span class="quiet">{of.step !== "none" && of.proposed !== of.version && `Version ${of.proposed} (a ${of.step} change) would match. Create it with runi contract drift … --adopt. `}{!of.accepted && "Distribution shifts are not checked until a profile is accepted."}</span>
      </p>
      {same ? <None>Columns, types and rules match.</None> : (
        <Table head={<tr><th>Drift</th><th>Change</th><th>Column</th><th class="wide">Expected</th><th class="grow">Found</th><th class="num">Rows</th></tr>}>
          {of.drifts.map((it) => <tr key={it.kind + it.what + it.column}><td>{it.kind}</td><td>{plain(it.what)}</td><td class="code">{plain(it.column) || "–"}</td><td class="wide">{plain(it.expected)}</td><td class="cause">{plain(it.found)}</td><td class="num">{it.rows === 0 ? "–" : count(it.rows)}</td></tr>)}
        </Table>
      )}
    </>
  );
}
