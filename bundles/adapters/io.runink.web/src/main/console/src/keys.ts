import { address, go, to } from "./address";
import { SCREENS } from "./parts/frame";
import { panel } from "./parts/panel";

/** The keyboard shortcuts, which reach every feature; `?` lists them. */
export const KEYS: readonly (readonly [string, string])[] = [
  ["Ctrl K", "search"],
  ["?", "show keyboard shortcuts"],
  ["/", "filter"],
  ["j, k", "next and previous row"],
  ["Enter", "open the row"],
  ["→, ←", "expand and collapse row details"],
  ["x", "select a rejected row"],
  ["Esc", "back"],
  ...SCREENS.map(([name, , key]) => [`g ${key}`, name] as const),
];

let going = false;

export function keys(): void {
  document.addEventListener("keydown", (event) => {
    if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "k") {
      event.preventDefault();
      panel.value = panel.value === "find" ? "" : "find";
      return;
    }
    if (event.defaultPrevented || document.querySelector("dialog[open]")) return;
    if (event.key === "Escape") return back(event);
    if (event.ctrlKey || event.metaKey || event.altKey || typed(event)) return;
    if (press(event.key)) event.preventDefault();
  });
}

function back(event: KeyboardEvent): void {
  if (panel.value) panel.value = "";
  else if (typed(event)) (event.composedPath()[0] as HTMLElement).blur();
  else if (address.value.path.length > 0) go(to(address.value.path[0] === "workflows" ? ["runs"] : address.value.path.slice(0, -1)));
}

function typed(event: KeyboardEvent): boolean {
  // The editor is in a shadow root, for which `event.target` is only the host.
  const [target] = event.composedPath();
  return target instanceof Element && target.matches("input:not([type=checkbox]), select, textarea, [contenteditable]");
}

function press(key: string): boolean {
  if (going) {
    going = false;
    const screen = SCREENS.find(([, , letter]) => letter === key);
    if (screen) go(to(screen[1] ? [screen[1]] : []));
    return screen !== undefined;
  }
  switch (key) {
    case "g":
      going = true;
      setTimeout(() => (going = false), 1500);
      return true;
    case "?":
      panel.value = "keys";
      return true;
    case "/":
      document.querySelector<HTMLElement>("main input")?.focus();
      return true;
    case "j":
      return move(1);
    case "k":
      return move(-1);
    case "x":
      return choose();
    case "ArrowRight":
      return turn("false");
    case "ArrowLeft":
      return turn("true");
    default:
      return false;
  }
}

const ROWS = "main tbody tr:not(.gap, .inside), main .needs > li";
const OPENS = "a, .turn-row";

function row(): Element | null | undefined {
  return document.activeElement?.closest(ROWS);
}

function move(by: number): boolean {
  const rows = [...document.querySelectorAll(ROWS)].filter((it) => it.querySelector(OPENS));
  const now = row();
  const next = rows[now ? rows.indexOf(now) + by : 0]?.querySelector<HTMLElement>(OPENS);
  next?.focus();
  next?.scrollIntoView({ block: "nearest" });
  return next != null;
}

function choose(): boolean {
  const box = row()?.querySelector<HTMLElement>("input[type=checkbox]");
  box?.click();
  return box != null;
}

function turn(expanded: string): boolean {
  const button = row()?.querySelector<HTMLElement>(`.turn-row[aria-expanded="${expanded}"]`);
  button?.click();
  return button != null;
}
