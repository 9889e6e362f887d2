import { setTrigger, trigger } from "./edits";

const DAILY = /^@every\(day, at="(\d\d:\d\d)", in="([^"]+)"\)$/;

export function daily(time: string, zone = Intl.DateTimeFormat().resolvedOptions().timeZone): string {
  return `@every(day, at="${time}", in="${zone}")`;
}

/** Offers the common triggers. Others are written in the scenario. */
export function TriggerFields({ scenario, source, onChange }: { scenario: string; source: string | undefined; onChange: (text: string) => void }) {
  const current = trigger(scenario);
  const [, time, zone] = DAILY.exec(current) ?? [];
  const choices = new Map([[daily(time ?? "06:00", zone), "Every day"], ["@every(1h)", "Every hour"]]);
  if (source) choices.set(`@on(file=${JSON.stringify(source)})`, "When a file arrives");
  if (!choices.has(current)) choices.set(current, "As written in the scenario");
  const set = (tag: string) => onChange(setTrigger(scenario, tag));
  return (
    <div class="fields">
      <label>
        Trigger
        <select value={current} onChange={(it) => set(it.currentTarget.value)}>
          {[...choices].map(([tag, label]) => <option key={label} value={tag}>{label}</option>)}
        </select>
      </label>
      {time && <label>Time in {zone}<input type="time" value={time} onChange={(it) => set(daily(it.currentTarget.value || time, zone))} /></label>}
    </div>
  );
}
