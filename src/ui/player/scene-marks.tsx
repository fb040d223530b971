// What the scene points at in the picture, as CSS: the drawing is the same, some of it stands out. What a name
// means is decided here alone, and only names of the known form become part of that CSS.

import { useScene } from '../world/scene-store.ts';

const FRAME = '{ outline: 2px solid var(--ink); outline-offset: 3px; border-radius: 4px; }';
const RING = '{ stroke: var(--ink); stroke-width: 3; }';

type Styler = (parts: readonly string[]) => string;

const STYLERS: readonly (readonly [RegExp, Styler])[] = [
  [
    /^(?:store|client):([sc]\d+)$/,
    ([node]) =>
      `[data-node='${node}'] .card-focus ${RING} :is(.weave-cell, .bank-cell)[data-cell^='${node} '], .teller[data-node='${node}'] ${FRAME}`,
  ],
  [
    /^key:([\w./-]+)$/,
    ([key]) =>
      `:is(.account, .keys-row, .keys-column li)[data-key='${key}'] ${FRAME} .weft-keys [data-key='${key}'] text { text-decoration: underline; font-weight: 700; }`,
  ],
  [
    /^lock:([\w./-]+)$/,
    ([key]) =>
      `.knot[data-key='${key}'] .knot-focus ${RING} .weft-knot[data-key='${key}'] > :first-child ${RING}`,
  ],
  [
    /^txn:([\w-]+)$/,
    ([name]) =>
      `:is(.thread, .weft)[data-name='${name}'] :is(.thread-line, .weft-line) { stroke-width: 7; } .knot[data-name='${name}'] .knot-focus ${RING} .times-hits [data-name='${name}'] ${FRAME}`,
  ],
  [
    /^region:r(\d+)$/,
    ([id]) =>
      `:is(.weave-cell, .bank-cell)[data-cell$=' ${id}'], .keys [data-band='${id}'] ${FRAME}`,
  ],
  [/^pd$/, () => `[data-node^='pd'] .card-focus ${RING}`],
  [
    /^timer:(s\d+)$/,
    ([node]) =>
      `[data-node='${node}'] [data-mark='timer'] circle:first-of-type { stroke: var(--ink); stroke-width: 2; r: 15px; }`,
  ],
  [
    /^log:(s\d+)$/,
    ([node]) =>
      `[data-log='${node}'] .log-cell:not(.log-missing) rect:first-child { stroke: var(--ink); stroke-width: 2; }`,
  ],
  [
    /^entry:(\d+)$/,
    ([index]) => `:is(.log-cell, .learn-write)[data-index='${index}'] rect:first-child ${RING}`,
  ],
  [
    /^entry:(s\d+)\/(\d+)$/,
    ([node, index]) =>
      `:is([data-log='${node}'] .log-cell, [data-node='${node}'] .learn-write)[data-index='${index}'] rect:first-child ${RING}`,
  ],
  [
    /^link:([a-z]+\d*)-([a-z]+\d*)$/,
    ([a, b]) =>
      `:is([data-link='${a}-${b}'], [data-link='${b}-${a}']) .lane:not(.lane-cut) ${RING}`,
  ],
  [
    /^message:([a-z][a-z-]*)$/,
    ([kind]) =>
      `.message[data-kind='${kind}'] .message-focus { fill: none; stroke: var(--ink); stroke-width: 2; }`,
  ],
];

/** The CSS for one thing; empty where the picture has no such thing. */
export function styleOf(ref: string): string {
  for (const [form, styler] of STYLERS) {
    const parts = form.exec(ref);
    if (parts !== null) return `.stage ${styler(parts.slice(1))}`;
  }
  return '';
}

export function SceneMarks() {
  const highlight = useScene((state) =>
    state.phase === 'standing' ? (state.steps.at(-1)?.highlight ?? null) : null,
  );
  return highlight === null ? null : (
    <style>{`@layer fits { ${highlight.map(styleOf).join(' ')} }`}</style>
  );
}
