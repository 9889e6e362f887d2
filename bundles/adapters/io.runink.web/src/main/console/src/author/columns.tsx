import type { Schemas } from "../model";
import { None } from "../parts/say";
import { Table } from "../parts/table";
import { many, plain } from "../text";

type Column = Schemas["DraftColumn"];

interface Props {
  readonly check: Schemas["DraftCheck"];
  /** Whether the check is of the current text, so that its line numbers are valid. */
  readonly current: boolean;
  readonly onToggle: (column: Column) => void;
}

export function Columns({ check: { columns, sinks }, current, onToggle }: Props) {
  if (columns.length === 0) return <None>Correct the contract to see its columns.</None>;
  const personal = [...new Set(columns.filter((it) => it.personal).map((it) => it.name))];
  const masks = sinks.flatMap((it) => Object.entries(it.masks));
  const unmasked = masks.filter(([, mask]) => mask === "unmasked").map(([name]) => name);
  const row = (it: Column) => {
    const editable = it.line > 0 && columns.every((other) => other === it || other.line !== it.line);
    const toggle = (event: Event) => {
      // The box changes when the server confirms the edit.
      event.preventDefault();
      if (current) onToggle(it);
    };
    return (
      <tr key={`${it.contract}.${it.name}`} class={it.personal ? "draft-personal" : ""}>
        <td><input type="checkbox" aria-label={`${it.name} is personal`} checked={it.personal} disabled={!editable} aria-disabled={!current} onClick={toggle} /></td>
        <td>{plain(it.name)}</td>
        <td class="second">{plain(it.type)}</td>
        <td>{masks.filter(([name]) => name === it.name).map(([, mask]) => mask).join(", ")}</td>
      </tr>
    );
  };
  return (
    <>
      <div class="draft-notice">
        <b>{personal.length === 0 ? "No column is marked as personal" : `${many(personal.length, "personal column")}: ${plain(personal.join(", "))}`}</b>
        {unmasked.length > 0 && <p class="is-wrong">Written without a mask: {plain(unmasked.join(", "))}</p>}
        <p>Detection can miss columns. Select each one that identifies or describes a person to mask it.</p>
      </div>
      <Table label="Columns" head={<tr><th>Personal</th><th>Column</th><th>Type</th><th>Mask</th></tr>}>{columns.map(row)}</Table>
    </>
  );
}
