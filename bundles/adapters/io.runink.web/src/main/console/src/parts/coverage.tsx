import type { Schemas } from "../model";
import { capital, plain } from "../text";
import { Section } from "./frame";
import { Table } from "./table";

export type Coverage = Pick<Schemas["LeakReport"], "missing"> & Partial<Pick<Schemas["ErasurePlan"], "unsearched" | "assumed">>;

export function complete({ missing, unsearched = {} }: Coverage): boolean {
  return missing.length === 0 && Object.keys(unsearched).length === 0;
}

function Reasons({ title, of = {} }: { title: string; of: Record<string, string> | undefined }) {
  const reasons = Object.entries(of);
  if (reasons.length === 0) return null;
  return <div class="block"><Section title={title}><Table>{reasons.map(([name, reason]) => <tr key={name}><td class="code">{plain(name)}</td><td class="cause">{capital(plain(reason))}</td></tr>)}</Table></Section></div>;
}

/** Lists what a result does not cover, and what it assumes. */
export function Gaps({ of }: { of: Coverage | null | undefined }) {
  if (!of) return null;
  return (
    <>
      <Reasons title="Not searched" of={of.unsearched} />
      <Reasons title="Only assumed to have no personal values" of={of.assumed} />
      {of.missing.length > 0 && <p class="asked is-waits">This result is incomplete: the lineage or DAG of {plain(of.missing.join(", "))} is unavailable.</p>}
    </>
  );
}
