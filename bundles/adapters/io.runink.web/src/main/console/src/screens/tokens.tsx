import { useState } from "preact/hooks";
import { useAnswer } from "../api";
import type { Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { Copy, Deeds } from "../parts/deeds";
import { Section } from "../parts/frame";
import { None, Read, Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { plain } from "../text";
import { moment, zone } from "../time";

/** Lists, creates and revokes join tokens. A new token's secret stays out of the URL and the response cache. */
export function JoinTokens() {
  const answer = useAnswer<Schemas["JoinTokenList"]>("join-tokens");
  const issued = useAsked<Schemas["BarnClusterIssuedToken"]>(true);
  const [role, setRole] = useState("worker");
  const [expires, setExpires] = useState("1h");
  return (
    <Section title="Join tokens" aside="a token admits a new node to the cluster">
      <Read answer={answer}>
        {({ tokens }) => tokens.length === 0 ? <None>No join tokens.</None> : (
          <Table head={<tr><th>Token</th><th class="wide">Role</th><th class="grow">State</th><th class="num wide">Expires, {zone.value}</th><th><span class="unseen">Actions</span></th></tr>}>
            {tokens.map((it) => (
              <tr key={it.id}>
                <td class="code">{it.id}</td><td class="wide">{it.role}</td><td class="cause">{it.state}{it.reusable && ", reusable invitation"}{it.node && `, ${plain(it.node)} joined`}</td><td class="num wide">{moment(Date.parse(it.expires))}</td>
                <td>{it.state === "valid" && <Deeds deeds={[{ does: "Revoke", method: "DELETE", path: `join-tokens/${encodeURIComponent(it.id)}`, needs: "node.write", herd: "*", ask: "Revoke this token?" }]} />}</td>
              </tr>
            ))}
          </Table>
        )}
      </Read>
      {issued.data ? (
        <section class="say waits block">
          <h3>Token <span class="code">{issued.data.token.id}</span> is shown only once</h3>
          <p>Transfer it like a password. On the new node, pass it to <span class="code">runi server join - --name NAME --listen HOST:PORT</span> on standard input.</p>
          <p class="code secret">{issued.data.secret}</p>
          <div class="do"><button onClick={issued.forget}>Hide token</button></div>
        </section>
      ) : (
        <form class="fields block" onSubmit={(it) => it.preventDefault()}>
          <label>Role<select value={role} onChange={(it) => setRole(it.currentTarget.value)}><option>worker</option><option>voter</option></select></label>
          <label>Expires in<select value={expires} onChange={(it) => setExpires(it.currentTarget.value)}><option value="1h">1 hour</option><option value="24h">1 day</option><option value="168h">7 days</option></select></label>
          <button aria-busy={issued.working} onClick={() => void issued.ask("join-tokens", { role, expires })}>{issued.working ? "Working…" : "Create token"}</button>
          <Copy words={["runi", "nodes", "token", "--role", role, "--expires", expires]} />
        </form>
      )}
      {issued.trouble && <Trouble problem={issued.trouble} />}
    </Section>
  );
}
