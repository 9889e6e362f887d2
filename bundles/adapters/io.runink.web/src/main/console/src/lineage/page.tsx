import { useMemo } from "preact/hooks";
import { address, here, settle, to } from "../address";
import { query, useAnswer } from "../api";
import { Diagram } from "../diagram/diagram";
import { herd, useDatasetStates, useDeployments, usePipelines, useRejected } from "../herd";
import { needs, waiting, type Pipeline } from "../judge";
import type { Dataset, Schemas } from "../model";
import { withDatasets } from "../overview/datasets";
import { deploymentProblems, unhealthy } from "../overview/health";
import { Head } from "../parts/frame";
import { None, Read } from "../parts/say";
import { many, plain } from "../text";
import { graphLink, inUse, useDatasets, useFound, useNamed } from "./datasets";
import { Details } from "./details";
import { buildGraph, filterNodes, type Graph, type GraphNode } from "./model";
import { Trace } from "./trace";

/** Shows all pipelines and datasets, the lineage of one of them, or the lineage of a column. */
export function GraphPage() {
  const datasets = useDatasets();
  const pipelines = usePipelines();
  const health = useHealth(pipelines.data?.pipelines ?? []);
  const used = useMemo(() => inUse(datasets.data?.datasets ?? []), [datasets.data]);
  return <Read answer={datasets}>{() => <Read answer={pipelines}>{(listed) => <Loaded datasets={used} pipelines={listed.pipelines} health={health} />}</Read>}</Read>;
}

/** Evaluates pipelines by the same rules as the overview. */
function useHealth(pipelines: readonly Pipeline[]) {
  const deployments = useDeployments();
  const alerts = useAnswer<Schemas["AlertList"]>("notices");
  const rejected = useRejected(true).data;
  const states = useDatasetStates();
  const problems = useMemo(() => {
    const deployed = deployments.data?.deployments ?? [];
    const ofRuns = unhealthy(pipelines, deployed, needs(pipelines, alerts.data?.notices ?? [], rejected && waiting(rejected)), deploymentProblems(deployed, pipelines));
    return withDatasets(ofRuns, pipelines, states.data?.datasets ?? []);
  }, [pipelines, deployments.at, alerts.data, rejected, states.data]);
  return { problems, statuses: states.data?.datasets, error: deployments.problem ?? alerts.problem ?? states.problem };
}

function Loaded({ datasets, pipelines, health }: { datasets: readonly Dataset[]; pipelines: readonly Pipeline[]; health: ReturnType<typeof useHealth> }) {
  const parameters = address.value.query;
  const personal = parameters.has("personal");
  // The inventory opens every DAG, so it is only fetched for the filter.
  const inventory = useAnswer<Schemas["PersonalDataReport"]>(personal ? query("compliance/personal", { herd: herd() }) : null);
  // One traced column makes a dataset certainly personal, so those come last.
  const columns = [true, false].flatMap((assumed) => inventory.data?.columns.filter((it) => it.assumed === assumed) ?? []);
  const marks = [...new Map(columns.map((it) => [`${it.assumed} ${it.herd} ${it.dataset}`, { name: it.dataset, herd: it.herd, assumed: it.assumed }])).values()];
  const found = useFound(datasets, marks);
  const derived = marks.map((it, i) => [found[i]?.data?.uri ?? it.name, it.assumed] as const);
  const graph = useMemo(
    () => buildGraph(datasets, pipelines, health.problems, new Map(derived), Date.now(), health.statuses),
    [datasets, pipelines, health.problems, JSON.stringify(derived)],
  );
  const focus = useNamed(datasets, parameters.get("focus"))?.data?.uri ?? parameters.get("focus");
  const focused = graph.nodes.find((it) => it.id === focus);
  const column = parameters.get("column");
  if (focus !== null && column !== null) return <ColumnView uri={focus} column={column} node={focused} />;

  const text = parameters.get("find") ?? "";
  const nodes = filterNodes(graph, { focus, text, personal });
  const counts = `${many(nodes.filter((it) => it.pipeline).length, "pipeline")}, ${many(nodes.filter((it) => it.dataset).length, "dataset")}`;
  // A dataset that no pipeline uses any longer is not found, and is not in the graph.
  const failure = inventory.problem ?? found.find((it) => it.problem && it.problem.status !== 404)?.problem;
  const gap = failure?.detail ?? (inventory.data?.missing.length ? `The lineage of ${inventory.data.missing.join(", ")} is unavailable.` : null);
  return (
    <>
      <Head title={focus === null ? "Graph" : `Lineage of ${focused?.label ?? focus}`} facts={<><span role="status">{counts}</span>{focus !== null && <a href={here({ focus: null })}>Whole graph</a>}</>}>
        <form class="fields" role="search" onSubmit={(it) => it.preventDefault()}>
          <label>Find<input type="search" value={text} placeholder="pipeline or dataset" onInput={(it) => settle({ find: it.currentTarget.value })} /></label>
          <label>Show<select value={personal ? "yes" : ""} onChange={(it) => settle({ personal: it.currentTarget.value })}><option value="">All data</option><option value="yes">Personal data</option></select></label>
        </form>
      </Head>
      {health.error && <p class="block is-waits" role="status">Late pipelines and failed partitions may be unmarked. {plain(health.error.detail)}</p>}
      {gap && <p class="block is-waits" role="status">Datasets with derived personal data may be missing. {plain(gap)}</p>}
      <Drawing graph={graph} nodes={nodes} selected={parameters.get("node") ?? focus} />
    </>
  );
}

function Drawing({ graph, nodes, selected }: { graph: Graph; nodes: readonly GraphNode[]; selected: string | null }) {
  const node = nodes.find((it) => it.id === selected);
  if (nodes.length === 0) return <div class="block"><None>{graph.nodes.length > 0 ? "No pipeline or dataset matches." : "No pipeline is visible to you. Pipelines appear once they are compiled, deployed or run."}</None></div>;
  return (
    <div class={`lineage ${node ? "sheet" : "block"}`}>
      <Diagram label="Pipelines and datasets" nodes={nodes} edges={graph.edges} selected={selected} onSelect={(id) => settle({ node: id === selected ? null : id })} />
      {node && <Details node={node} />}
    </div>
  );
}

function ColumnView({ uri, column, node }: { uri: string; column: string; node: GraphNode | undefined }) {
  const facts = <><span>column of {plain(node?.label ?? uri)}</span><a href={graphLink(uri)}>Dataset lineage</a><a href={to(["graph"])}>Whole graph</a></>;
  return (
    <>
      <Head title={`Lineage of ${column}`} facts={facts} command={["runi", "lineage", `${uri}.${column}`]} />
      <div class="lineage sheet">
        <div><Trace name={`${uri}.${column}`} /></div>
        {node && <Details node={node} />}
      </div>
    </>
  );
}
