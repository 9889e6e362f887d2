import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { go, to } from "../address";
import type { Schemas } from "../model";
import { within } from "../partitions";
import { useAsked } from "../parts/asked";
import { Copy } from "../parts/deeds";
import { Message, Trouble, Waiting } from "../parts/say";
import { Table } from "../parts/table";
import { capital, plain } from "../text";
import { partitionAt } from "./periods";
import { describe, runRequest, usePreview, type RunTarget } from "./preview";
import "./runs.css";

const EFFECTS: Readonly<Record<Schemas["RunDataset"]["effect"], { label: string; note?: string; removes?: boolean }>> = {
  read: { label: "Reads" },
  replace: { label: "Replaces", removes: true },
  append: { label: "Appends to" },
  upsert: { label: "Upserts into", note: "replaces rows with the same key" },
  merge: { label: "Merges into", note: "updates by key; missing keys are deleted or marked as deleted", removes: true },
  history: { label: "Versions", note: "adds a version of each changed row" },
  write: { label: "Writes" },
  execute: { label: "Executes" },
};

/** Asks for a run's partition and parameters. It starts only the values whose preview is displayed. */
export function RunDialog({ target, initial, onClose }: { target: RunTarget; initial: string | undefined; onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const deployment = "schedule" in target ? target : null;
  const current = deployment && deployment.partition !== "none" ? partitionAt(Date.now(), deployment.partition, deployment.zone) : "";
  const [partition, setPartition] = useState(initial ?? current);
  const [values, setValues] = useState<ReadonlyMap<string, string>>(new Map());
  const set = [...values].map(([name, value]) => `${name}=${value}`);
  const preview = usePreview(target, partition, set);
  const submitted = useAsked<Schemas["SubmittedRun"]>(true);
  const ready = preview.current && !preview.problem && preview.data?.problems.length === 0 && !submitted.working && !submitted.data;
  const { start, body } = runRequest(target, partition, set);
  const options = ["--herd", target.herd, ...(partition ? ["--partition", partition] : []), ...set.flatMap((it) => ["--set", it])];
  useLayoutEffect(() => dialog.current?.showModal(), []);
  useEffect(() => {
    if (submitted.data) go(to(["runs", submitted.data.run]));
  }, [submitted.data]);
  return (
    <dialog ref={dialog} class="run-dialog" aria-labelledby="run-dialog-title" onClose={onClose}>
      <h2 id="run-dialog-title">Run {plain(target.name)} <span class="quiet">in herd {plain(target.herd)}</span></h2>
      <div class="fields">
        {(current !== "" || Boolean(preview.data?.placeholders.length)) && (
          <label>Partition<input value={partition} placeholder={current || "2027-03-28"} onInput={(it) => setPartition(it.currentTarget.value)} /></label>
        )}
        {preview.data?.parameters.map((it) => (
          <ParameterField key={it.name} parameter={it} value={values.get(it.name) ?? it.value ?? ""} onChange={(value) => setValues(new Map(values).set(it.name, value))} />
        ))}
      </div>
      {deployment && within(deployment.complete, partition, partition) > 0 && (
        <p class="is-waits">This partition already has a completed run. An output that appends can receive its rows again.</p>
      )}
      {set.length > 0 && <p class="second">The values apply to this run only. With new values, an incremental source reads all rows.</p>}
      {set.length > 0 && deployment && partition !== "" && (
        <p class="is-waits">This run marks the partition as completed, although its values differ from those of the deployment.</p>
      )}
      {preview.problem ? <Trouble problem={preview.problem} /> : !preview.data ? <Waiting /> : (
        <div class="run-preview" role="group" aria-label="Datasets" tabIndex={0} aria-busy={!preview.current}>
          {preview.data.problems.map((it, i) => <p key={i} class="is-wrong" role="alert"><Message text={describe(it)} /></p>)}
          {preview.data.scenarios.map((it) => <Datasets key={it.scenario} preview={it} />)}
          {preview.data.scenarios.length > 1 && <p class="second">Each scenario of this workflow runs only if its conditions hold.</p>}
        </div>
      )}
      {submitted.trouble && <Trouble problem={submitted.trouble} />}
      <div class="do">
        <button class="plain" onClick={() => dialog.current?.close()}>Close</button>
        {deployment && <Copy words={["runi", "deployments", "run", target.name, ...options]} />}
        <button class="main" aria-disabled={!ready} aria-busy={submitted.working} onClick={() => ready && void submitted.ask(start, body)}>Start run</button>
      </div>
    </dialog>
  );
}

function ParameterField({ parameter, value, onChange }: { parameter: Schemas["RunParameter"]; value: string; onChange: (value: string) => void }) {
  const options = parameter.values.length === 0 && parameter.type === "boolean" ? ["true", "false"] : parameter.values;
  return (
    <label>
      {parameter.name} ({parameter.type})
      {options.length === 0 ? <input placeholder={parameter.value === null ? "required" : ""} value={value} onInput={(it) => onChange(it.currentTarget.value)} /> : (
        <select value={value} onChange={(it) => onChange(it.currentTarget.value)}>
          {[...new Set([...options, value])].map((it) => <option key={it} value={it}>{plain(it)}</option>)}
        </select>
      )}
      {plain(parameter.description)}
    </label>
  );
}

function Datasets({ preview }: { preview: Schemas["ScenarioPreview"] }) {
  return (
    <div>
      <h3>{plain(preview.scenario)}</h3>
      <Table>
        {preview.datasets.map((it, i) => {
          const { label, note = "", removes } = EFFECTS[it.effect];
          return (
            <tr key={i}>
              <th scope="row" class={removes ? "is-waits" : "second"}>{label}</th>
              <td class="cause"><span class="code">{plain(it.uri)}</span> <span class="quiet">{plain(it.detail) || note}</span></td>
            </tr>
          );
        })}
      </Table>
      {preview.notes.map((it) => <p key={it} class="second">{capital(plain(it))}.</p>)}
    </div>
  );
}
