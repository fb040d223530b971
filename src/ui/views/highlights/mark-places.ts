// Where each highlight is in the pictures other than figures, as CSS selectors. The mark, the light under the pointer and the
// page test all read this one table. Only names of a known form become part of a selector.
// Untranslated file: these are selectors.

export interface MarkPlaces {
  /** Elements that get an outline. */
  readonly framed?: readonly string[];
  /** Things in a drawing, each with the selector of the shape inside it that gets a stroke. */
  readonly stroked?: readonly (readonly [thing: string, shape: string])[];
}

type Finder = (parts: readonly string[]) => MarkPlaces;

const ENTRY = ':is(.log-cell:not(.log-missing), .learn-write:not(.learn-has-no))';
const GROUND = '> rect:first-of-type';

const nodePlaces = (node: string): MarkPlaces => ({
  framed: [`:is(.named-thing, .pd-member)${node}`],
  stroked: [[`:is(.learn-card, .side-card)${node}`, '> .card-focus']],
});

const FINDERS: readonly (readonly [RegExp, Finder])[] = [
  [/^(?:store:(?=s)|client:(?=c)|(?=pd))([a-z]+\d+)$/, ([id]) => nodePlaces(`[data-node='${id}']`)],
  [/^pd$/, () => nodePlaces("[data-node^='pd']")],
  [
    /^key:([\w./-]+)$/,
    ([key]) => ({
      framed: [`:is(.keys-row, .keys-column li, .routes-keys > *)[data-key='${key}']`],
      stroked: [[`.learn-write[data-holds='${key}']`, GROUND]],
    }),
  ],
  [/^region:r(\d+)$/, ([id]) => ({ framed: [`.keys [data-band='${id}']`] })],
  [
    /^timer:(s\d+)$/,
    ([node]) => ({
      stroked: [[`[data-node='${node}'] [data-mark='timer']`, 'circle:first-of-type']],
    }),
  ],
  [
    /^log:(s\d+)$/,
    ([node]) => ({
      stroked: [[`:is([data-log='${node}'], [data-node='${node}']) ${ENTRY}[data-index]`, GROUND]],
    }),
  ],
  [/^entry:(\d+)$/, ([index]) => ({ stroked: [[`${ENTRY}[data-index='${index}']`, GROUND]] })],
  [
    /^entry:(s\d+)\/(\d+)$/,
    ([node, index]) => ({
      stroked: [
        [
          `:is([data-log='${node}'], [data-node='${node}']) ${ENTRY}[data-index='${index}']`,
          GROUND,
        ],
      ],
    }),
  ],
  [
    /^link:([a-z]+\d*)-([a-z]+\d*)$/,
    ([a, b]) => ({
      stroked: [[`:is([data-link='${a}-${b}'], [data-link='${b}-${a}'])`, '.lane:not(.lane-cut)']],
    }),
  ],
  [
    /^message:([a-z][a-z-]*)$/,
    ([kind]) => ({ stroked: [[`.message[data-kind='${kind}']`, '.message-focus']] }),
  ],
  [/^(?:lock:[\w./-]+|txn:[\w-]+|mark:[a-z][a-z-]*|term:\d+)$/, () => ({})],
];

/** A picture can also name a thing itself, in `data-names`. Figures use `data-ref`, because they draw their own marks. */
export function placesOf(ref: string): Required<MarkPlaces> {
  for (const [form, find] of FINDERS) {
    const parts = form.exec(ref);
    if (parts === null) continue;
    const { framed = [], stroked = [] } = find(parts.slice(1));
    return { framed: [...framed, `[data-names~='${ref}']`], stroked };
  }
  return { framed: [], stroked: [] };
}

/** One selector for everything on a stage that is this thing. It is null for a name of no known form. */
export function selectorOf(ref: string): string | null {
  const { framed, stroked } = placesOf(ref);
  const things = [...framed, ...stroked.map(([thing]) => thing)];
  return things.length === 0 ? null : `.stage :is(${things.join(', ')})`;
}
