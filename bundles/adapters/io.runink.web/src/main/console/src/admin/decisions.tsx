import { useState } from "preact/hooks";
import { query, useAnswer } from "../api";
import { herd } from "../herd";
import type { Decision, Schemas } from "../model";
import { Section } from "../parts/frame";
import { StateMark } from "../parts/marks";
import { Message, None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { plain } from "../text";
import { moment, zone } from "../time";
import { herds, may } from "./form";
import { ACTIONS, ALL, explanation } from "./policy";

const PAGE = 50;
/** Shows `user:` and eight digits of a pseudonym. */
const USER_LENGTH = 13;

export function Outcome({ permitted }: { permitted: boolean }) {
  return <StateMark state={permitted ? { shape: "completed", word: "Permitted", tone: "ok" } : { shape: "cancelled", word: "Denied", tone: "wrong" }} />;
}

export function Decisions() {
  // Not in the URL, so that user names stay out of the browser's history.
  const [filter, setFilter] = useState({ who: "", what: "", denied: false, platform: false, after: "" });
  const change = (changes: Partial<typeof filter>) => setFilter((old) => ({ ...old, after: "", ...changes }));
  const { who, what, denied, platform, after } = filter;
  // The whole log requires the permission for all herds.
  const scope = [herd() ?? ALL, ...herds()].find((it) => may("log.read", it));
  const path = query("decisions", { herd: scope === ALL ? null : scope, who, what, after, last: PAGE, denied: String(denied), "hide-platform": String(!platform) });
  const list = useAnswer<Schemas["DecisionList"]>(scope ? path : null);
  if (!scope) return <Section title="Decisions"><None>Reading the decision log requires the log.read permission.</None></Section>;
  return (
    <Section title={`Decisions in ${scope === ALL ? "all herds" : plain(scope)}`} aside={`Newest first; times in ${zone.value}`}>
      <div class="fields asked">
        <label>User<input type="search" placeholder="alice@example.com" onChange={(it) => change({ who: it.currentTarget.value.trim() })} /></label>
        <label>Action
          <select onChange={(it) => change({ what: it.currentTarget.value })}>
            <option value="">All actions</option>{ACTIONS.map((it) => <option key={it}>{it}</option>)}
          </select>
        </label>
        <label class="choice"><input type="checkbox" checked={denied} onChange={() => change({ denied: !denied })} />Denied only</label>
        <label class="choice"><input type="checkbox" checked={platform} onChange={() => change({ platform: !platform })} />Include the platform</label>
      </div>
      <Read answer={list}>
        {({ decisions, next }) => (
          <>
            {decisions.length === 0 ? <None>No decisions match.</None> : <Entries all={decisions} />}
            <div class="do way">
              {after && <button onClick={() => change({})}>Newest</button>}
              {next && <button onClick={() => change({ after: next })}>Older</button>}
            </div>
          </>
        )}
      </Read>
    </Section>
  );
}

function Entries({ all }: { all: readonly Decision[] }) {
  return (
    <Read answer={useAnswer<Schemas["PolicyList"]>("policies")}>
      {({ policies }) => (
        <Table label="Decisions" head={<tr><th>Time and user</th><th>Request</th><th class="wide">Herd</th><th class="grow">Decision</th></tr>}>
          {all.toReversed().map((it, i) => (
            <tr key={i}>
              <td><time dateTime={it.at} title={it.at}>{moment(Date.parse(it.at))}</time><div class="quiet" title={it.who}>{it.who.slice(0, USER_LENGTH)}</div></td>
              <td class="identifier">{it.what}<div class="quiet short" title={plain(it.on)}>{plain(it.on)}</div></td>
              <td class="wide">{it.herd === ALL ? "all herds" : plain(it.herd)}</td>
              <td class="cause"><Outcome permitted={it.permitted} /><p class="second"><Message text={explanation(it, policies)} /></p></td>
            </tr>
          ))}
        </Table>
      )}
    </Read>
  );
}
