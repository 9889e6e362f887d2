import type { Decision, PolicyVersion } from "../model";

type Policy = PolicyVersion["policy"];

export const ALL = "*";

/** The actions that a policy can grant. */
export const ACTIONS = [
  "herd.read", "herd.write", "contract.read", "contract.write", "run.read", "run.start", "run.release", "run.output",
  "secret.read", "secret.write", "policy.read", "policy.write", "log.read", "node.write",
];

/** Names rules as the decision log does: permit rules and forbid rules are numbered separately. */
export function numbered({ rules }: Policy) {
  let [permits, forbids] = [0, 0];
  return rules.map((rule) => ({ ...rule, name: rule.permits ? `permit ${++permits}` : `forbid ${++forbids}` }));
}

/** A JSON string is a TOML string, except that TOML also escapes DEL. */
function quote(text: string): string {
  return JSON.stringify(text).replaceAll("\x7f", "\\u007f");
}

/** Renders a stored policy as a policy file. */
export function toToml({ herd, roles, rules }: Policy): string {
  const list = (all: readonly string[]) => `[${all.map(quote).join(", ")}]`;
  const custom = Object.entries(roles).map(([name, actions]) => `${quote(name)} = ${list(actions)}`);
  const lines = [`herd = ${quote(herd)}`, ...(custom.length > 0 ? ["", "[roles]", ...custom] : [])];
  for (const { permits, who, what, when } of rules) {
    lines.push("", permits ? "[[permit]]" : "[[forbid]]", `who = ${list(who)}`, `what = ${list(what)}`);
    if (when) lines.push(`when = ${quote(when)}`);
  }
  return `${lines.join("\n")}\n`;
}

/** Explains a log entry. Only the latest version of a policy is stored, so older rules cannot be quoted. */
export function explanation({ why, permitted }: Pick<Decision, "why" | "permitted">, policies: readonly PolicyVersion[]): string {
  if (why === "owner") return "The owner of the home has all permissions.";
  if (why === "none") return "No rule permitted it.";
  if (why === "platform") return permitted ? "The platform's own actions need no permission." : "This action is reserved for the platform.";
  const [, herd, version = "", name = ""] = /^(.+)@(\d+) ((?:permit|forbid) \d+)$/.exec(why) ?? [];
  if (herd === undefined) return permitted ? why : `Rejected with ${why}.`;
  const source = `Rule ${name} for ${herd === ALL ? "all herds" : herd} (version ${version})`;
  const current = policies.find((it) => it.policy.herd === herd);
  if (!current) return `${source}. That policy is not visible to you.`;
  const rule = current.version === Number(version) && numbered(current.policy).find((it) => it.name === name);
  if (!rule) return `${source}. The policy has changed since.`;
  return `${source}: ${rule.what.join(", ")} for ${rule.who.join(", ")}${rule.when && ` when ${rule.when}`}.`;
}
