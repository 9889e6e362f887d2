import type { Dag, Node, Report } from "../model";
import { Section } from "../parts/frame";
import { Rows, Table } from "../parts/table";
import { lines } from "../scenario";
import { count, plain } from "../text";
import { byStep } from "./steps";

/** Shows the scenario source, with each line's row count in a run. */
export function Scenario({ dag, report }: { dag: Dag; report: Report | null }) {
  const all = lines(dag);
  if (all.length === 0) return null;
  const steps = byStep(report);
  const read = new Set(dag.edges.map((it) => it.from));
  const refused = new Set(dag.edges.filter((it) => it.kind === "REJECTIONS").map((it) => it.to));
  const moved = ({ name }: Node) => (refused.has(name) ? report?.dlq?.rows : steps.get(name)?.rowsOut);
  return (
    <Section title="Scenario with row counts" aside={<span class="code">{plain(dag.source?.file ?? "")}</span>}>
      <Table kind="text" label="Scenario">
        <Rows items={all} columns={3} row={({ nr, text, node }) => {
          const rows = node && moved(node);
          const wrong = node && refused.has(node.name) && !read.has(node.name) && rows;
          return <tr key={nr}><td>{nr}</td><td>{text.split("\t").map(plain).join("  ")}</td><td class={`num${wrong ? " is-wrong" : rows ? "" : " zero"}`}>{node && count(rows)}</td></tr>;
        }} />
      </Table>
    </Section>
  );
}
