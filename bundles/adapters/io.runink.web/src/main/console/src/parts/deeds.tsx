import { useState } from "preact/hooks";
import { call, problem, refresh, type Problem } from "../api";
import { go } from "../address";
import { me } from "../me";
import { plain, quoted } from "../text";
import { Trouble } from "./say";

/** A user action: its label, and the route that performs it. */
export interface Deed {
  readonly does: string;
  /** Defaults to POST. */
  readonly method?: "PUT" | "DELETE";
  readonly path: string;
  readonly body?: unknown;
  /** The required permission, such as `run.release`. */
  readonly needs: string;
  readonly herd: string;
  /** The inline confirmation prompt of an irreversible action. */
  readonly ask?: string;
  readonly main?: boolean;
  /** Returns the URL to open after the action succeeds. */
  readonly then?: (answer: unknown) => string | null;
}

/** A link to review before deciding. */
export interface Look {
  readonly name: string;
  readonly link: string;
}

/** Renders action buttons, with the reasons for denied actions and any errors. */
export function Deeds({ deeds, copy, look }: { deeds: readonly Deed[]; copy?: readonly string[]; look?: Look | null }) {
  const [working, setWorking] = useState<string | null>(null);
  const [asked, setAsked] = useState<Deed | null>(null);
  const [trouble, setTrouble] = useState<Problem | null>(null);
  const act = async (deed: Deed) => {
    setWorking(deed.does);
    setTrouble(null);
    try {
      const answer: unknown = await (await call(deed.method ?? "POST", deed.path, deed.method === "DELETE" ? undefined : deed.body ?? {})).json().catch(() => null);
      const link = deed.then?.(answer);
      if (link) go(link);
      refresh();
    } catch (error) {
      setTrouble(problem(error));
    }
    setWorking(null);
    setAsked(null);
  };
  const forbidden = deeds.flatMap((it) => refused(it) ?? []);
  return (
    <div class="deeds">
      {asked ? (
        <div class="do" role="group" aria-label={asked.ask ?? asked.does}>
          <span class="ask">{asked.ask}</span>
          <button ref={focus} aria-busy={working !== null} onClick={() => void (working ?? act(asked))}>{working ? "Working…" : asked.does}</button>
          <button class="plain" onClick={() => setAsked(null)}>Back</button>
        </div>
      ) : (
        <div class="do">
          {look && <a class="button" href={look.link}>{look.name}</a>}
          {deeds.map((deed) => {
            const no = refused(deed);
            const press = () => {
              if (no || working) return;
              if (deed.ask) setAsked(deed);
              else void act(deed);
            };
            return (
              <button key={deed.does} class={deed.main ? "main" : ""} aria-disabled={no ? "true" : undefined} title={no ?? undefined} aria-busy={working === deed.does} onClick={press}>
                {working === deed.does ? "Working…" : deed.does}
              </button>
            );
          })}
          {copy && <Copy words={copy} />}
        </div>
      )}
      {forbidden.length > 0 && <p class="quiet">{[...new Set(forbidden)].join(" ")}</p>}
      {trouble && <Trouble problem={trouble} />}
    </div>
  );
}

function focus(it: HTMLElement | null): void {
  it?.focus();
}

function refused({ does, needs, herd }: Deed): string | null {
  return refusal(does, needs, herd);
}

/** Returns the reason why the user is denied an action; null if it is permitted. */
export function refusal(does: string, needs: string, herd: string): string | null {
  const reason = me.value?.refused[herd]?.[needs];
  return reason === undefined ? null : `“${does}” requires the ${needs} permission: ${plain(reason)}.`;
}

/** Copies the equivalent command line; `input` is its standard input. */
export function Copy({ words, input }: { words: readonly string[]; input?: string }) {
  const [copied, setCopied] = useState(false);
  const command = words.map(quoted).join(" ") + (input ? ` <<< ${quoted(input)}` : "");
  const copy = async () => {
    await navigator.clipboard.writeText(command);
    setCopied(true);
    setTimeout(() => setCopied(false), 1500);
  };
  return (
    <button type="button" title={command} data-command={command} onClick={() => void copy()}>
      {copied ? "Copied" : <>Copy as <span class="code">runi</span></>}
    </button>
  );
}
