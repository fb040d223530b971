// Maps the names that lessons highlight, such as `store:s1`, to CSS selectors for the pictures (figures draw their own
// highlights). Highlighting, hovering and the page tests all use this table. Only names of a known form become part of a
// selector.
// Untranslated file: these are selectors.

/** The known forms of names. Most pictures use `data-names`, but the Keys pictures need the extra selectors. */
const PATTERNS: readonly (readonly [form: RegExp, extraSelector?: (name: string) => string])[] = [
  [/^(?:store:(?=s)|client:(?=c)|(?=pd))([a-z]+\d+)$/, (id) => `.named-thing[data-node='${id}']`],
  [/^pd$/, () => ".named-thing[data-node^='pd']"],
  [/^key:([\w./-]+)$/, (key) => `.keys .key-tile[data-key='${key}']`],
  [/^region:r(\d+)$/, (id) => `.keys [data-band='${id}']`],
  [/^(?:timer|log|entry|link|message|lock|txn|mark|term):[\w./-]+$/],
];

/** Returns a selector for every element on a stage that represents this entity, or null if the name has no known form. */
export function selectorOf(ref: string): string | null {
  const [pattern, extraSelector] = PATTERNS.find(([each]) => each.test(ref)) ?? [];
  if (pattern === undefined) return null;
  const extra =
    extraSelector === undefined ? '' : `, ${extraSelector(pattern.exec(ref)?.[1] ?? '')}`;
  return `.stage :is([data-names~='${ref}']${extra})`;
}
