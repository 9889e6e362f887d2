import { useState } from "preact/hooks";
import { to } from "../address";
import { query, useAnswer } from "../api";
import { herd, useDatasetStates } from "../herd";
import { shortNames } from "../lineage/datasets";
import type { Schemas } from "../model";
import { DATASET_STATES, worstFirst, type DatasetStatus } from "../overview/datasets";
import { Deeds } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { StateMark } from "../parts/marks";
import { Message, Read } from "../parts/say";
import { Table } from "../parts/table";
import { count, many, plain } from "../text";

type Step = Schemas["RefreshStep"];

/** The number of rows in a table. The most severe states come first. */
const SHOWN = 200;

/** Shows the state of every dataset, and what a refresh would run. */
export function RefreshPage() {
  const states = useDatasetStates();
  const plan = useAnswer<Schemas["RefreshResult"]>(query("refresh", { herd: herd() }));
  return (
    <Read answer={states}>{({ datasets }) => (
      <>
        <Head title={summary(datasets)} command={["runi", "refresh", "--dry-run"]} />
        <Read answer={plan}>{({ steps }) => <>{[...new Set(steps.map((it) => it.herd))].map((name) => <Plan key={name} name={name} steps={steps.filter((it) => it.herd === name)} />)}</>}</Read>
        {datasets.length > 0 && <div class="block"><States datasets={worstFirst(datasets)} /></div>}
      </>
    )}</Read>
  );
}

function summary(datasets: readonly DatasetStatus[]): string {
  const others = datasets.filter((it) => it.state !== "current").length;
  if (datasets.length === 0) return "No pipeline writes a dataset";
  return others === 0 ? "All datasets are current" : `${many(others, "dataset")} ${others === 1 ? "is" : "are"} not current`;
}

function Plan({ name, steps }: { name: string; steps: readonly Step[] }) {
  const [repeat, setRepeat] = useState<readonly string[]>([]);
  const [refused, setRefused] = useState<readonly Step[]>([]);
  const cautions = new Map(steps.filter((it) => it.caution).map((it) => [it.pipeline, it.caution]));
  const acceptable = [...new Set(steps.filter((it) => it.acceptable).map((it) => it.pipeline))];
  const started = (answer: unknown) => {
    setRefused((answer as Schemas["RefreshResult"]).steps.filter((it) => it.outcome === "failed" || it.outcome === "unconfirmed"));
    setRepeat([]);
    return null;
  };
  return (
    <div class="block refresh">
      <Section title={`To run in herd ${plain(name)}`} aside={many(steps.length, "step")}>
        <Table head={<tr><th>Pipeline</th><th>Status</th><th class="wide">Reason</th></tr>}>
          {steps.slice(0, SHOWN).map((it, i) => (
            <tr key={i}>
              <td><a href={to(["pipelines", name, it.pipeline])}>{plain(it.pipeline)}</a> {it.partition}</td>
              <td>{it.outcome}</td>
              <td class="cause wide"><Message text={it.reason} /></td>
            </tr>
          ))}
        </Table>
        {[...cautions].map(([pipeline, caution]) => (
          <p key={pipeline}>
            <label>
              <input type="checkbox" checked={repeat.includes(pipeline)} onChange={(it) => setRepeat(it.currentTarget.checked ? [...repeat, pipeline] : repeat.filter((other) => other !== pipeline))} />
              {" "}Also run {plain(pipeline)}, although <Message text={caution} />.
            </label>
          </p>
        ))}
        <Deeds deeds={[
          { does: "Refresh", path: "refresh", body: { herd: name, repeat }, needs: "run.start", herd: name, main: true, then: started },
          ...acceptable.map((pipeline) => ({
            does: `Accept ${plain(pipeline)}`, path: "refresh", body: { herd: name, repeat, accept: [pipeline] }, needs: "run.release", herd: name, then: started,
            ask: `Accept the earlier rows of ${plain(pipeline)} as they are, and refresh the other datasets? This cannot be undone, so correct any wrong rows first.`,
          })),
        ]} />
        <div aria-live="polite">
          {refused.map((it, i) => <p key={i} class="is-wrong">{plain(it.pipeline)} did not start: <Message text={it.outcome === "failed" ? it.reason : "it needs your consent above."} /></p>)}
        </div>
      </Section>
    </div>
  );
}

function States({ datasets }: { datasets: readonly DatasetStatus[] }) {
  const name = shortNames(datasets.map((it) => ({ uri: it.dataset })));
  return (
    <Section title="Datasets" aside={datasets.length > SHOWN && `${SHOWN} of ${count(datasets.length)}`}>
      <Table head={<tr><th>State</th><th>Dataset</th><th class="wide">Herd</th><th class="wide">Reason</th></tr>}>
        {datasets.slice(0, SHOWN).map((it, i) => (
          <tr key={i}>
            <td><StateMark state={DATASET_STATES[it.state]} /></td>
            <td title={plain(it.dataset)}><a href={to(["pipelines", it.herd, it.pipeline])}>{plain(name(it.dataset))}</a> {!it.dataset.includes(it.partition) && it.partition}</td>
            <td class="wide">{plain(it.herd)}</td>
            <td class="cause wide"><Message text={it.reason} /></td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}
