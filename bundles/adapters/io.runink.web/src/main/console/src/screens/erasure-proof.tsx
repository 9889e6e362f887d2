import { useState } from "preact/hooks";
import type { Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { Section } from "../parts/frame";
import { Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { capital, plain } from "../text";
import { moment } from "../time";

type Entry = Schemas["DatasetEvidence"];

/** Lists each place in the scope of an erasure with its evidence, and the commands that close its gaps. */
export function Proof({ datasets, remedies }: { datasets: Entry[]; remedies: Record<string, string> }) {
  const commands = [...new Set(Object.values(remedies))];
  return (
    <>
      <div class="block"><Section title="Evidence" aside={<button type="button" class="link" onClick={() => window.print()}>Print</button>}>
        <Table head={<tr><th>Place</th><th>Evidence</th><th class="grow">Detail</th></tr>}>
          {datasets.map((it, i) => (
            <tr key={i}>
              <td class="code">{plain(it.dataset)}</td>
              <td class={it.evidence === "none" ? "is-waits" : ""}>{it.evidence}</td>
              <td class="cause">{capital(plain(it.detail))}{it.attested && ` (${plain(it.attestedBy ?? "")}, ${moment(Date.parse(it.attested))})`}</td>
            </tr>
          ))}
        </Table>
      </Section></div>
      {commands.length > 0 && (
        <div class="block"><Section title="Commands that close the gaps"><ul class="plainly">{commands.map((it) => <li key={it} class="code">{plain(it)}</li>)}</ul></Section></div>
      )}
    </>
  );
}

/** Lets a second user state that a place has no data of an erased person. */
export function Attest({ erasure, close }: { erasure: string; close: () => void }) {
  const [place, setPlace] = useState("");
  const [reason, setReason] = useState("");
  const asked = useAsked<Schemas["AttestedErasure"]>();
  return (
    <>
      <form class="fields asked" onSubmit={(it) => {
        it.preventDefault();
        void asked.ask(`compliance/erasures/${encodeURIComponent(erasure)}/attest`, { places: [place.trim()], reason });
      }}>
        <label class="long">Place<input required value={place} placeholder="as “Verify erasure” names it" spellcheck={false} onInput={(it) => setPlace(it.currentTarget.value)} /></label>
        <label class="long">Reason<input required value={reason} placeholder="how you know that the data is gone" onInput={(it) => setReason(it.currentTarget.value)} /></label>
        <button type="submit" aria-busy={asked.working}>Attest for {erasure}</button>
        <button type="button" class="plain" onClick={close}>Close</button>
      </form>
      {asked.trouble && <Trouble problem={asked.trouble} />}
      <p class="quiet" aria-live="polite">{asked.data && `Attested: ${plain(asked.data.attestations.map((it) => it.place).join(", "))}. Verify the erasure again.`}</p>
    </>
  );
}
