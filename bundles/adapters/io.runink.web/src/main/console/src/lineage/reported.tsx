import { to } from "../address";
import type { Answer } from "../api";
import type { Dataset, Lineage, SourceColumn } from "../model";
import { Section } from "../parts/frame";
import { None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { plain } from "../text";
import { graphLink, hasUri, shortNames } from "./datasets";

/** The origin of a column that could not be traced. */
const ANY = "*";

/**
 * Shows the columns that a task has reported for a dataset.
 *
 * @param lineage that of the run that last built it, if any
 */
export function ReportedColumns({ of, all, lineage }: { of: Dataset; all: readonly Dataset[]; lineage: Answer<Lineage> | null }) {
  const name = shortNames(all);
  const origin = ({ uri, column }: SourceColumn) => (
    <div key={`${uri}/${column}`}><a href={to(["datasets"], { at: uri })}>{name(uri)}</a> {column === ANY ? <span class="quiet">any column</span> : plain(column)}</div>
  );
  const table = ({ outputs }: Lineage) => {
    const columns = Object.entries(outputs.find((it) => hasUri(of, it.uri))?.columns ?? {});
    return columns.length === 0 ? <None>The task reported no columns.</None> : (
      <Table head={<tr><th>Column</th><th>Derived from</th><th class="grow wide">Transformation</th></tr>}>
        {columns.map(([column, origins]) => (
          <tr key={column}>
            <td class="code"><a href={graphLink(of.uri, column)} title="Show lineage">{plain(column)}</a></td>
            <td class="code">{origins.length > 0 ? origins.map(origin) : <span class="zero">–</span>}</td>
            <td class="wide second">{plain([...new Set(origins.map((it) => it.how))].join("; "))}</td>
          </tr>
        ))}
      </Table>
    );
  };
  return <Section title="Columns" aside="reported by the task">{lineage ? <Read answer={lineage}>{table}</Read> : <None>The columns appear when a run has built this dataset.</None>}</Section>;
}
