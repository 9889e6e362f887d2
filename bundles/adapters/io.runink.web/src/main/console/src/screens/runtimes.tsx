import { useAnswer } from "../api";
import type { Schemas } from "../model";
import { Section } from "../parts/frame";
import { Table } from "../parts/table";
import { bytes, plain } from "../text";
import { moment } from "../time";

/** Lists the runtimes that this node has built, if there are any. */
export function Runtimes() {
  const all = useAnswer<Schemas["RuntimeList"]>("runtimes").data?.runtimes ?? [];
  return all.length === 0 ? null : (
    <Section title="Runtimes" aside="locked environments built on this node">
      <Table head={<tr><th>Runtime</th><th class="wide">Lock</th><th class="num">Size</th><th class="wide">Last used</th><th>Herds</th></tr>}>
        {all.map((it) => (
          <tr key={`${it.name} ${it.digest} ${it.herds.join()}`}>
            <td class="name">{plain(it.name)}</td><td class="wide"><span class="code">{it.digest.slice(7, 19)}</span></td>
            <td class="num">{bytes(it.bytes)}</td><td class="wide">{it.used ? moment(Date.parse(it.used)) : "–"}</td>
            {it.herds.length === 0 ? <td class="quiet">not granted</td> : <td class="cause">{plain(it.herds.join(", "))}</td>}
          </tr>
        ))}
      </Table>
    </Section>
  );
}
