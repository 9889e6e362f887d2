import { useAnswer } from "../api";
import type { Schemas } from "../model";
import { Deeds } from "../parts/deeds";
import { Section } from "../parts/frame";
import { None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { plain } from "../text";
import { may, NODE_WRITE } from "./form";

export function SigningKeys() {
  const permitted = may("log.read");
  const answer = useAnswer<Schemas["SigningKeys"]>(permitted ? "signing-keys" : null);
  if (!permitted) return <Section title="Signing keys"><None>Listing the keys requires the log.read permission for all herds.</None></Section>;
  return (
    <Section title="Signing keys" aside="After a rotation, inform your auditors and write a new backup">
      <Read answer={answer}>
        {({ current, former }) => (
          <Table label="Signing keys" head={<tr><th>State</th><th class="grow">Public key</th><th><span class="unseen">Actions</span></th></tr>}>
            <tr>
              <td>current</td><td class="cause code">{plain(current)}</td>
              <td><Deeds deeds={[{ does: "Rotate", path: "signing-keys", ...NODE_WRITE, ask: "Sign with a new key?" }]} /></td>
            </tr>
            {former.map((it) => <tr key={it}><td>former</td><td class="cause code">{plain(it)}</td><td /></tr>)}
          </Table>
        )}
      </Read>
    </Section>
  );
}
