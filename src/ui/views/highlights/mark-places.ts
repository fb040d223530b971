// Where each highlight is in the pictures other than figures, as CSS selectors. The mark, the light under the pointer and the
// page test all read this one table. Only names of a known form become part of a selector.
// Untranslated file: these are selectors.

/** The selectors for the Keys pictures. Other pictures name their entities in `data-names`, and figures draw their own marks. */
const FORMS: readonly (readonly [form: RegExp, place?: (name: string) => string])[] = [
  [/^(?:store:(?=s)|client:(?=c)|(?=pd))([a-z]+\d+)$/, (id) => `.named-thing[data-node='${id}']`],
  [/^pd$/, () => ".named-thing[data-node^='pd']"],
  [/^key:([\w./-]+)$/, (key) => `.keys .key-tile[data-key='${key}']`],
  [/^region:r(\d+)$/, (id) => `.keys [data-band='${id}']`],
  [/^(?:timer|log|entry|link|message|lock|txn|mark|term):[\w./-]+$/],
];

/** Returns a selector for every element on a stage that represents this entity, or null if the name has no known form. */
export function selectorOf(ref: string): string | null {
  const [form, place] = FORMS.find(([each]) => each.test(ref)) ?? [];
  if (form === undefined) return null;
  const own = place === undefined ? '' : `, ${place(form.exec(ref)?.[1] ?? '')}`;
  return `.stage :is([data-names~='${ref}']${own})`;
}
