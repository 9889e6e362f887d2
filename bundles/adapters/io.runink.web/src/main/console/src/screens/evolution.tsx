import { query, useAnswer } from "../api";
import type { Schemas } from "../model";
import { Deeds } from "../parts/deeds";
import { Section } from "../parts/frame";
import { InHerd } from "../parts/herd";
import { Mark } from "../parts/marks";
import { Table } from "../parts/table";
import { plain } from "../text";

type Difference = Schemas["ContractDifferences"];

/** Separates the version number from the proposer's identifier. */
const PROPOSED = "-proposed.";

/** Shows the pipelines that a version breaks, with example rows, and the approval action if it is a proposal. */
export function Breaks({ id, version, older, of }: { id: string; version: string; older: string; of: string }) {
  const path = `contracts/${encodeURIComponent(id)}/versions/${encodeURIComponent(version)}`;
  const found = useAnswer<Difference>(query(`${path}/since/${encodeURIComponent(older)}`, { herd: of }), true).data;
  if (!found || found.changes.length === 0) return null;
  const waits = version.includes(PROPOSED);
  const approval = `contracts/${encodeURIComponent(id)}/versions/${encodeURIComponent(version.split(PROPOSED)[0] ?? "")}/approve`;
  return (
    <Section title="Impact" aside={`compatibility: ${found.direction}, ${found.step} change${found.next ? `: ${found.next}` : ""}`}>
      {waits && found.approval && <Deeds deeds={[{ does: "Approve", path: approval, body: { herd: of }, needs: "contract.write", herd: of, main: true }]} />}
      <Table head={<tr><th>Change</th><th>Compatibility</th><th class="grow">Example row</th></tr>}>
        {found.changes.map((it) => (
          <tr key={`${it.kind} ${it.subject}`}>
            <td class="code">{plain(it.subject || it.kind)}</td>
            <td class="second">{it.exposes && <span class="is-waits"><Mark shape="rejected" label="exposes hidden data" /></span>} {it.undecided.length > 0 ? "undecided" : it.direction}</td>
            <td class="cause">
              {it.exposes && <span class="each">{plain(it.exposes)}</span>}
              {it.examples.map((row) => <span class="each" key={row.refusedBy}>{row.rule ? `the ${row.refusedBy} version rejects ` : "lost: "}{plain(row.rows.map((one) => JSON.stringify(one)).join(" ") || "an empty dataset")}</span>)}
              {it.examples.length === 0 && plain(it.remark)}
            </td>
          </tr>
        ))}
      </Table>
      {found.pipelines.length > 0 && (
        <Table head={<tr><th>Affected pipeline</th><th>Deployed as</th><th class="grow">Breaking changes</th></tr>}>
          {found.pipelines.map((it) => <tr key={`${it.herd}/${it.scenario}`}><td>{plain(it.scenario)}<InHerd of={it} /></td><td class="second">{it.deployments.map(plain).join(", ") || "–"}</td><td class="cause">{it.changes.map(plain).join(", ")}</td></tr>)}
        </Table>
      )}
    </Section>
  );
}
