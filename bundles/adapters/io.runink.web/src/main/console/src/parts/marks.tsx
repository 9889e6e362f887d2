import type { Shape, State } from "../judge";

/** Renders the icon of a state. Shape and label convey the state; color is secondary. */

export function Mark({ shape, label }: { shape: Shape | "open"; label?: string }) {
  return (
    <svg class="mark" {...(label ? { role: "img", "aria-label": label } : { "aria-hidden": "true" })}>
      <use href={`#${shape}`} />
    </svg>
  );
}

export function StateMark({ state, word }: { state: State; word?: string }) {
  return (
    <span class={`state ${state.tone}`}>
      <Mark shape={state.shape} />
      {word ?? state.word}
    </span>
  );
}

/** Defines the SVG symbols that all icons on the page reference. */
export function Shapes() {
  return (
    <svg hidden>
      <symbol id="completed" viewBox="0 0 12 12"><path d="M2 6.6 4.7 9.3 10 3" fill="none" stroke="currentColor" stroke-width="1.6" /></symbol>
      <symbol id="working" viewBox="0 0 12 12">
        <circle cx="6" cy="6" r="4.6" fill="none" stroke="currentColor" stroke-opacity=".35" stroke-width="1.6" />
        <path class="turn" d="M6 1.4A4.6 4.6 0 0 1 10.6 6" fill="none" stroke="currentColor" stroke-width="1.6" />
      </symbol>
      <symbol id="waiting" viewBox="0 0 12 12"><circle cx="6" cy="6" r="4.4" fill="none" stroke="currentColor" stroke-width="1.4" /></symbol>
      <symbol id="held" viewBox="0 0 12 12"><path d="M2 1.5h3v9H2zM7 1.5h3v9H7z" fill="currentColor" /></symbol>
      <symbol id="late" viewBox="0 0 12 12">
        <circle cx="6" cy="6" r="4.9" fill="none" stroke="currentColor" stroke-width="1.5" />
        <path d="M6 3v3.2L8.2 7.6" fill="none" stroke="currentColor" stroke-width="1.5" />
      </symbol>
      <symbol id="failed" viewBox="0 0 12 12"><path d="M2 2 10 10M10 2 2 10" fill="none" stroke="currentColor" stroke-width="2.4" /></symbol>
      <symbol id="rejected" viewBox="0 0 12 12"><path d="M6 .6 11.4 6 6 11.4.6 6z" fill="currentColor" /></symbol>
      <symbol id="cancelled" viewBox="0 0 12 12">
        <circle cx="6" cy="6" r="4.6" fill="none" stroke="currentColor" stroke-width="1.4" />
        <path d="M2.8 9.2 9.2 2.8" stroke="currentColor" stroke-width="1.4" />
      </symbol>
      <symbol id="fine" viewBox="0 0 12 12"><circle class="f-ok" cx="6" cy="6" r="3" /></symbol>
      <symbol id="open" viewBox="0 0 12 12"><path d="M4 2.5 8 6 4 9.5" fill="none" stroke="currentColor" stroke-width="1.5" /></symbol>
    </svg>
  );
}
