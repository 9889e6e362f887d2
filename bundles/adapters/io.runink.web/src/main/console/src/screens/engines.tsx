import { useState } from "preact/hooks";
import { address, go, here, to } from "../address";
import { query, useAnswer } from "../api";
import { adding, complete, fault, parts, removing, typed, verdict, type Wanted } from "../engines";
import { useDeployments, usePipelines } from "../herd";
import type { Pipeline } from "../judge";
import type { Engine, Schemas } from "../model";
import { Copy, Deeds } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { InHerd, inHerd } from "../parts/herd";
import { None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { plain } from "../text";
import { started } from "./today";

const CLOSED = { engine: null };

/** Lists the node's engines on the cluster page. */
export function Engines() {
  const answer = useAnswer<Schemas["EngineList"]>("engines");
  const adds = address.value.query.get("engine") === "new";
  return (
    <>
      <Section title="Engines" aside={adds ? <a href={here(CLOSED)}>Close</a> : <a href={here({ engine: "new" })}>Add an engine</a>}>
        <Read answer={answer}>
          {({ engines }) => engines.length === 0 ? <None>No engines. An engine, such as a Spark cluster, runs pipelines that are too large for one node.</None> : (
            <Table head={<tr><th>Engine</th><th>Address</th><th class="wide">Source splitting</th><th>Herds</th></tr>}>
              {engines.map((it) => (
                <tr key={it.name}>
                  <td class="name"><a href={to(["cluster", "engines", it.name])}>{plain(it.name)}</a></td><td>{plain(it.address)}{it.overrides && <div class="is-waits">overridden on {plain(it.overrides.join(", "))}</div>}</td><td class="wide">{parts(it)}</td>
                  {it.herds.length === 0 ? <td class="quiet">not granted</td> : <td class="cause">{plain(it.herds.join(", "))}</td>}
                </tr>
              ))}
            </Table>
          )}
        </Read>
      </Section>
      {adds && <Section title="Add an engine"><Form /></Section>}
    </>
  );
}

/** The engine form. The software path can be set only on the node, because the node executes it. */
function Form({ of }: { of?: Engine }) {
  const [wanted, want] = useState<Wanted>({ name: of?.name ?? "", address: of?.address ?? "", staging: of?.staging ?? "", parts: of && of.parts > 0 ? String(of.parts) : "" });
  const wrong = fault(wanted);
  const field = (label: string, key: keyof Wanted, sample: string) => (
    <label>{label}<input placeholder={sample} value={wanted[key]} onInput={(it) => want({ ...wanted, [key]: it.currentTarget.value.trim() })} /></label>
  );
  const done = () => (of ? here(CLOSED) : to(["cluster", "engines", wanted.name]));
  return (
    <>
      <form class="fields" onSubmit={(it) => it.preventDefault()}>
        {!of && field("Name", "name", "big")}
        {field("Address", "address", "spark://master:7077")}
        {field("Shared staging directory or bucket", "staging", "/mnt/shared/runink")}
        {field("Parts (default: by size)", "parts", "")}
      </form>
      <p class="cost" aria-live="polite">{wrong ? <span class="is-wrong">{wrong}</span> : <span>The node finds Spark in $SPARK_HOME. To override this, run the command with <span class="code">--spark-home</span>.</span>}</p>
      {complete(wanted) && <div class="do"><Deeds deeds={[adding(wanted, done)]} /><Copy words={typed(wanted)} /></div>}
    </>
  );
}

/** Shows one engine: its settings, who may use it, and a pipeline's plan on it. */
export function EnginePage({ path: [, , name = ""] }: { path: readonly string[] }) {
  const answer = useAnswer<Engine>(`engines/${encodeURIComponent(name)}`);
  return <Read answer={answer}>{(it) => <One it={it} />}</Read>;
}

function One({ it }: { it: Engine }) {
  const listed = usePipelines();
  const deployments = (useDeployments().data?.deployments ?? []).filter(({ engine }) => engine === it.name);
  const changes = address.value.query.get("engine") === "change";
  const all = (listed.data?.pipelines ?? []).filter(({ herd }) => it.herds.includes(herd));
  const asked = address.value.query.get("dag");
  const chosen = all.find(({ dag }) => dag === asked) ?? all[0];
  return (
    <>
      <Head
        title={it.name} which="engine" facts={<><span>{plain(it.address)}</span><a href={changes ? here(CLOSED) : here({ engine: "change" })}>{changes ? "Close" : "Edit"}</a></>}
        deeds={[removing(it, deployments.length, () => to(["cluster"]))]} command={["runi", "engine", "show", it.name]}
      />
      <div class="sheet">
        <div>
          {changes && <Section title="Edit engine"><Form of={it} /></Section>}
          <Section title="Execution plan">
            <Read answer={listed}>{() => chosen ? <Trial of={it} all={all} chosen={chosen} /> : <None>{it.herds.length === 0 ? "No herd has access to this engine yet." : "The herds with access have no pipelines."}</None>}</Read>
          </Section>
        </div>
        <aside class="notes">
          <Section title="Herds with access">
            {it.herds.length > 0 ? <p>{plain(it.herds.join(", "))}</p> : <None>None visible to you. Grant access in the herd's file: <span class="code">[grants] engines = ["{plain(it.name)}"]</span></None>}
          </Section>
          <Section title="Deployments">
            {deployments.length === 0 ? <None>None. <span class="code">runi deploy … --on {plain(it.name)}</span> creates one.</None> : <Table>{deployments.map((one) => <tr key={`${one.herd}/${one.name}`}><td class="name"><a href={to(["schedule", one.herd, one.name])}>{plain(one.name)}</a><InHerd of={one} /></td></tr>)}</Table>}
          </Section>
          <Section title="Configuration"><dl class="pairs"><dt>Staging</dt><dd>{plain(it.staging)}</dd><dt>Software</dt><dd>{plain(it.software) || "–"}</dd><dt>Sources</dt><dd>{parts(it)}</dd>{it.overrides && <><dt>Overridden on</dt><dd>{plain(it.overrides.join(", "))}</dd></>}</dl></Section>
        </aside>
      </div>
    </>
  );
}

/** Shows which steps would move to the engine, and why the others would not, without running anything. */
function Trial({ of, all, chosen }: { of: Engine; all: readonly Pipeline[]; chosen: Pipeline }) {
  const { dag } = chosen;
  const answer = useAnswer<Schemas["DagDescription"]>(query(`dags/${encodeURIComponent(dag)}`, { on: of.name }));
  const deployed = useDeployments().data?.deployments.some((it) => it.scenario === chosen.name && it.herd === chosen.herd) ?? true;
  const confirmed = deployed && { ask: "This reads and writes the scenario's own datasets, not those of a deployment." };
  return (
    <>
      <form class="fields" onSubmit={(it) => it.preventDefault()}>
        <label>Pipeline<select value={dag} onChange={(it) => go(here({ dag: it.currentTarget.value }))}>{all.map((it) => <option key={it.dag} value={it.dag}>{plain(it.name)}{inHerd(it.herd)}</option>)}</select></label>
        <Copy words={["runi", "explain", "--dag", dag, "--on", of.name]} />
      </form>
      <Read answer={answer}>
        {({ slices }) => (
          <>
            <p class="cost"><b>{verdict(slices)}</b></p>
            <Table head={<tr><th>Runs on</th><th class="grow">Steps and placement reason</th></tr>}>
              {slices.map((it) => <tr key={it.name}><td>{it.engine ? plain(it.engine.name) : "the node"}</td><td class="cause">{plain(it.nodes.join(", "))}<br /><span class="quiet">{plain(it.reason)}</span></td></tr>)}
            </Table>
            <div class="do"><Deeds deeds={[{ does: `Run on ${of.name}`, path: "runs", body: { dag, on: of.name, herd: chosen.herd }, needs: "run.start", herd: chosen.herd, main: true, then: started, ...confirmed }]} copy={["runi", "run", "--dag", dag, "--on", of.name]} /></div>
          </>
        )}
      </Read>
    </>
  );
}
