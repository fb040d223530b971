// Validates the references that a lesson uses to highlight parts of its picture, such as `store:s1`, `entry:s1/7`,
// `link:s1-s2`, `pd`, `lock:ann` or `txn:A`. A reference to something that is not on the screen has no effect.

import { closestWord } from '../base/closest-word.ts';
import { paragraph, t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { boundNames } from './scene-words.ts';

/** The syntax after the colon, for each kind of reference. */
const FORMS: Readonly<
  Record<string, { readonly form: RegExp; readonly examples: readonly string[] }>
> = {
  store: { form: /^s\d+$/, examples: ['store:s1'] },
  timer: { form: /^s\d+$/, examples: ['timer:s1'] },
  log: { form: /^s\d+$/, examples: ['log:s1'] },
  client: { form: /^c\d+$/, examples: ['client:c1'] },
  region: { form: /^r\d+$/, examples: ['region:r1'] },
  link: { form: /^[a-z]+\d*-[a-z]+\d*$/, examples: ['link:s1-s2'] },
  entry: { form: /^(s\d+\/)?\d+$/, examples: ['entry:7', 'entry:s1/7'] },
  message: { form: /^[a-z][a-z-]*$/, examples: ['message:vote'] },
  // Keys end up in a CSS selector, so they must not contain quotes or other characters that could break out of it.
  key: { form: /^[\w./-]{1,60}$/, examples: ['key:ann'] },
  lock: { form: /^[\w./-]{1,60}$/, examples: ['lock:ann'] },
  term: { form: /^\d+$/, examples: ['term:7'] },
  mark: { form: /^[a-z][a-z-]*$/, examples: ['mark:first'] },
  txn: { form: /^[\w-]{1,40}$/, examples: ['txn:A'] },
};

/** Example references of every kind. */
export const HIGHLIGHTS: readonly string[] = [
  'pd',
  ...Object.values(FORMS).flatMap(({ examples }) => examples),
];

/** Returns why a highlight reference is invalid, or null. One with placeholders can only be checked at run time. */
export function refProblem(ref: string, nodes: readonly string[]): string | null {
  if (/^pd\d?$/.test(ref)) return null;
  const [kind = '', rest = ''] = ref.split(/:(.*)/s);
  const known = FORMS[Object.hasOwn(FORMS, kind) ? kind : ''];
  if (known === undefined) {
    const name = ref.toLowerCase();
    const meant = ['store', 'client', 'region'].find((each) => FORMS[each]?.form.test(name));
    const near = meant === undefined ? closestWord(kind, Object.keys(FORMS)) : `${meant}:${name}`;
    return paragraph([
      t('There is no `{kind}` to highlight. Use pd, or one of: {kinds}.', {
        kind: kind.slice(0, 24),
        kinds: series(Object.keys(FORMS)),
      }),
      near === null ? null : t('Did you mean `{word}`?', { word: near }),
    ]);
  }
  if (boundNames(ref).length > 0) return null;
  if (!known.form.test(rest))
    return t('This highlights nothing. Write it like {example}.', {
      example: series(known.examples),
    });
  const unknownNode = (/^(?:key|lock|txn)$/.test(kind) ? '' : rest)
    .split(/[-/]/)
    .find((part) => /^[sc]\d+$/.test(part) && !nodes.includes(part));
  return unknownNode === undefined
    ? null
    : t('There is no node {node} in this cluster. Nodes: {nodes}.', {
        node: unknownNode,
        nodes: series(nodes),
      });
}
