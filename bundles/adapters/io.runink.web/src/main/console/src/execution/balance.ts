import type { Balance } from "../model";
import { count, plain, rows, signed } from "../text";

/** Names the steps that change the number of rows other than by rejecting or filtering them. */
export function differences({ nodes, edges }: Balance): string[] {
  const sent = new Map<string, number>();
  const received = new Map<string, number>();
  for (const it of edges) {
    sent.set(it.from, (sent.get(it.from) ?? 0) + it.left.rows);
    received.set(it.to, (received.get(it.to) ?? 0) + it.arrived.rows);
  }
  return nodes.flatMap((it) => {
    const produced = it.out.rows + it.rejected.rows + it.filtered.rows;
    const copies = (sent.get(it.node) ?? 0) - it.out.rows;
    // The totals of a lookup count only its first input.
    const reference = (received.get(it.node) ?? 0) - it.in.rows;
    return [
      reference > 0 && `“${plain(it.node)}” used ${rows(reference)} only for matching (${signed(-reference)}).`,
      produced !== it.in.rows && `“${plain(it.node)}” turned ${rows(it.in.rows)} into ${count(produced)} (${signed(produced - it.in.rows)}).`,
      copies > 0 && `“${plain(it.node)}” sent rows to more than one step (${signed(copies)}).`,
    ].filter((text) => text !== false);
  });
}
