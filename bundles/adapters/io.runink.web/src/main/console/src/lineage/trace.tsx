import { go, here, to } from "../address";
import { query, useAnswer } from "../api";
import { Diagram } from "../diagram/diagram";
import type { Schemas } from "../model";
import { Section } from "../parts/frame";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { many, plain } from "../text";
import { graphLink, shortNames } from "./datasets";
import "./lineage.css";

type Node = Schemas["LineageNode"];
type Link = Schemas["LineageLink"] & { readonly from: Node; readonly to: Node };

/** The server's error for a column that no pipeline writes or derives an output from. */
const UNUSED_COLUMN = "RNK-TRACE-003";

function id({ dataset, column }: Node): string {
  return column === null ? dataset : `${dataset}.${column}`;
}

/**
 * Shows the recorded lineage of a dataset or column across pipelines.
 *
 * @param name as `runi lineage` accepts it
 * @param at a past time
 */
export function Trace({ name, at }: { name: string; at?: string | null }) {
  const response = useAnswer<Schemas["LineageGraph"]>(query("lineage", { dataset: name, at }));
  if (response.problem?.code === UNUSED_COLUMN) return <None>No recorded lineage includes this column. Runs that failed or are held record none.</None>;
  return <Read answer={response}>{(trace) => <Loaded trace={trace} />}</Read>;
}

function Loaded({ trace }: { trace: Schemas["LineageGraph"] }) {
  const up = trace.up.map((it) => ({ ...it, from: it.far, to: it.near }));
  const down = trace.down.map((it) => ({ ...it, from: it.near, to: it.far }));
  const links = [...up, ...down];
  const all = new Map<string, Node>([trace, ...links.map((it) => it.far)].map((it) => [id(it), it]));
  // A trace crosses herds, and has only URIs.
  const listed = new Map(useAnswer<Schemas["DatasetList"]>("datasets").data?.datasets.map((it) => [it.uri, it]));
  const name = shortNames([...all.values()].map(({ dataset: uri }) => listed.get(uri) ?? { uri }));
  const unmasked = new Set(links.filter((it) => it.masked.length === 0).map((it) => id(it.to)));
  // Downstream links are only some of a column's inputs, so they cannot show that the whole column is masked.
  const masked = new Set(up.map((it) => id(it.to)).filter((it) => !unmasked.has(it)));
  const nodes = [...all].map(([key, { dataset, column }]) =>
    column === null ? { id: key, label: name(dataset) } : { id: key, label: column, detail: name(dataset), badge: masked.has(key) ? "masked" : undefined });
  const href = (node: Node) => (node.column === null || trace.at !== null ? here({ dataset: id(node) }) : graphLink(node.dataset, node.column));
  const cell = (node: Node) => <a href={href(node)} title={plain(node.dataset)}>{name(node.dataset)} <b class="code">{plain(node.column ?? "")}</b></a>;
  const row = (link: Link, i: number) => (
    <tr key={i}>
      <td>{cell(link.from)}</td>
      <td>{cell(link.to)}</td>
      <td class="name second" title={plain(link.how)}>{plain([link.masked.length > 0 && `masks ${link.masked.join(", ")}`, link.how].filter(Boolean).join("; "))}</td>
      <td>
        {link.run === null ? `${plain(link.pipeline)}, not run yet` : <a href={to(["runs", link.run])}>{plain(link.pipeline)}</a>}
        {link.alike > 0 && <span class="quiet"> and {many(link.alike, "similar run")}</span>}
      </td>
    </tr>
  );
  const table = (items: readonly Link[]) => <Table head={<tr><th>From</th><th>To</th><th>Transformation</th><th>Pipeline</th></tr>}><Rows items={items} columns={4} row={row} /></Table>;
  return (
    <div class="lineage-trace">
      {trace.more && <p class="is-waits" role="status">This lineage is too large to show in full. Select a node to continue from it.</p>}
      <Diagram label="Lineage" nodes={nodes} edges={links.map((it) => ({ from: id(it.from), to: id(it.to) }))} selected={id(trace)} onSelect={(key) => go(href(all.get(key) ?? trace))} />
      {trace.protection.length > 0 && (
        <Section title="Protection">
          <Table head={<tr><th>Pipeline</th><th>State</th><th class="grow">Protection</th></tr>}>
            {trace.protection.map((it, i) => <tr key={i}><td>{plain(it.pipeline)}</td><td class={it.state === "exposed" || it.state === "possible" ? "is-waits" : ""}>{it.state}</td><td class="cause">{plain(it.text)}</td></tr>)}
          </Table>
        </Section>
      )}
      <Section title="Upstream">{up.length > 0 ? table(up) : <None>No sources are recorded.</None>}</Section>
      <Section title="Downstream">{down.length > 0 ? table(down) : <None>No derived data is recorded.</None>}</Section>
    </div>
  );
}
