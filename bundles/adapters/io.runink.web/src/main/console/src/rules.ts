import type { Field, Rule } from "./model";
import { plain } from "./text";

/** Descriptions of rules. Unknown rules, such as those of plugins, are shown by name and values. */

const SAYS: Readonly<Record<string, (of: string, values: string) => string>> = {
  required: (of) => `${of} is required`,
  unique: (of) => `${of} is unique`,
  type: (of, values) => `${of} has type ${values}`,
  "one-of": (of, values) => `${of} is one of ${values}`,
  pattern: (of, values) => `${of} matches ${values}`,
  "greater-than": (of, values) => `${of} is greater than ${values}`,
  "less-than": (of, values) => `${of} is less than ${values}`,
  "at-least": (of, values) => `${of} is at least ${values}`,
  "at-most": (of, values) => `${of} is at most ${values}`,
};

type Described = Pick<Rule, "name" | "columns" | "parameters">;

/** The default maximum of `@Length`. */
const UNLIMITED = "2147483647";

function length({ min: [min = "0"] = [], max: [max = UNLIMITED] = [] }: Rule["parameters"]): string {
  if (min === max) return min;
  if (max === UNLIMITED) return `at least ${min}`;
  return min === "0" ? `at most ${max}` : `${min} to ${max}`;
}

/** Describes a rule next to its column, whose name it omits. */
export function summary(rule: Described): string {
  const text = meaning(rule);
  return rule.columns.length === 1 ? text.slice(plain(rule.columns.join()).length).replace(/^(?::| is| has)? /, "") : text;
}

export function meaning({ name, columns, parameters }: Described): string {
  const of = columns.join(", ") || "the dataset";
  if (name === "length") return plain(`${of} has length ${length(parameters)}`);
  if (name === "required" && parameters["blank"]?.[0] === "true") return plain(`${of} is required, but may be blank`);
  const keyed = Object.entries(parameters);
  const alone = keyed.length === 1;
  const values = keyed.map(([key, value]) => `${alone ? "" : `${key} `}${value.join(", ")}`).join(", ");
  return plain(SAYS[name]?.(of, values) ?? `${of}: ${name.replaceAll("-", " ")}${values && ` ${values}`}`);
}

/** Formats a column type, including lists and structs. */
export function typeName(type: Field["type"]): string {
  if (typeof type === "string") return type;
  const parts = type.element ? [typeName(type.element)] : (type.fields ?? []).map((it) => `${plain(it.name)}: ${typeName(it.type)}`);
  return `${type.kind}<${parts.join(", ")}>`;
}
