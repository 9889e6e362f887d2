import { address, to } from "../address";
import { state, type Pipeline } from "../judge";
import type { Dataset } from "../model";
import { Section } from "../parts/frame";
import { StateMark } from "../parts/marks";
import { Message } from "../parts/say";
import { Table } from "../parts/table";
import { plain } from "../text";
import { moment } from "../time";
import { graphLink } from "./datasets";
import type { GraphNode } from "./model";

const RUNS_SHOWN = 5;

/** Describes the selected node next to the graph. */
export function Details({ node }: { node: GraphNode }) {
  const { dataset, pipeline } = node;
  return (
    <aside class="notes" aria-label="Selected node">
      <Section title={plain(node.label)}>
        <dl class="pairs">
          <dt>State</dt><dd>{node.state ? <StateMark state={node.state} word={node.detail ?? node.state.word} /> : node.detail}</dd>
          {node.status?.reason && <><dt>Reason</dt><dd><Message text={node.status.reason} /></dd></>}
          <dt>Herd</dt><dd>{plain((dataset ?? pipeline)?.herd ?? "")}</dd>
          {dataset?.contract && <><dt>Contract</dt><dd><a href={to(["contracts", dataset.contract], { herd: dataset.herd })}>{plain(dataset.contract)}</a></dd></>}
          {dataset && <><dt>URI</dt><dd class="code">{plain(dataset.uri)}</dd></>}
        </dl>
        <div class="do">
          {pipeline ? <a class="button" href={to(["pipelines", pipeline.herd, pipeline.name])}>Open pipeline</a> : <a class="button" href={to(["datasets"], { at: node.id })}>Open dataset</a>}
          {node.status && (node.status.refreshable || node.status.acceptable) && <a class="button" href={to(["refresh"], { herd: node.status.herd })}>Refresh…</a>}
          {address.value.query.get("focus") !== node.id && <a class="button" href={graphLink(node.id)}>Show only its lineage</a>}
        </div>
      </Section>
      {dataset && dataset.columns.length > 0 && <Columns dataset={dataset} />}
      {pipeline && pipeline.runs.length > 0 && <LatestRuns pipeline={pipeline} />}
    </aside>
  );
}

function Columns({ dataset }: { dataset: Dataset }) {
  return (
    <Section title="Columns" aside="select one to trace it">
      <Table>
        {dataset.columns.map(({ name, personal }) => (
          <tr key={name} aria-selected={name === address.value.query.get("column")}>
            <td class="name"><a class="code" href={graphLink(dataset.uri, name)}>{plain(name)}</a></td>
            <td class="num second">{personal && "personal"}</td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}

function LatestRuns({ pipeline }: { pipeline: Pipeline }) {
  return (
    <Section title="Latest runs">
      <Table>
        {pipeline.runs.slice(0, RUNS_SHOWN).map((it) => (
          <tr key={it.run}>
            <td class="name"><a href={to(["runs", it.run])}>{moment(Date.parse(it.started))}</a> {plain(it.partition ?? "")}</td>
            <td><StateMark state={state(it.status)} /></td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}
