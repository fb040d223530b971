// What a scene highlights in the picture: `store:s1`, `timer:s2`, `entry:7`, `entry:s1/7`, `link:s1-s2`, `message:vote`,
// `client:c1`, `pd`, `region:r1`; of transactions `key:ann`, `lock:ann`, `txn:A`. The views know these words. What is not on
// the screen is not highlighted.

import { closestWord } from '../base/closest-word.ts';
import { boundNames } from './scene-words.ts';

/** What follows the colon, for each kind. */
const FORMS: Readonly<Record<string, { readonly form: RegExp; readonly example: string }>> = {
  store: { form: /^s\d+$/, example: 'store:s1' },
  timer: { form: /^s\d+$/, example: 'timer:s1' },
  log: { form: /^s\d+$/, example: 'log:s1' },
  client: { form: /^c\d+$/, example: 'client:c1' },
  region: { form: /^r\d+$/, example: 'region:r1' },
  link: { form: /^[a-z]+\d*-[a-z]+\d*$/, example: 'link:s1-s2' },
  entry: { form: /^(s\d+\/)?\d+$/, example: 'entry:7, entry:s1/7' },
  message: { form: /^[a-z][a-z-]*$/, example: 'message:vote' },
  // These become part of a rule of style: no quotes, and nothing that would end one.
  key: { form: /^[\w./-]{1,60}$/, example: 'key:ann' },
  lock: { form: /^[\w./-]{1,60}$/, example: 'lock:ann' },
  txn: { form: /^[\w-]{1,40}$/, example: 'txn:A' },
};

/** One of each kind. */
export const HIGHLIGHTS: readonly string[] = [
  'pd',
  ...Object.values(FORMS).flatMap(({ example }) => example.split(', ')),
];

/** Why this highlights nothing; null if it is fine. With a bound name in it, only playing the scene can tell. */
export function refProblem(ref: string, nodes: readonly string[]): string | null {
  if (ref === 'pd') return null;
  const [kind = '', rest = ''] = ref.split(/:(.*)/s);
  const known = FORMS[Object.hasOwn(FORMS, kind) ? kind : ''];
  if (known === undefined) {
    const near = closestWord(kind, Object.keys(FORMS));
    const meant = near === null ? '' : ` Did you mean \`${near}\`?`;
    return `There is no \`${kind.slice(0, 24)}\` to highlight. Use pd, or one of: ${Object.keys(FORMS).join(', ')}.${meant}`;
  }
  if (boundNames(ref).length > 0) return null;
  if (!known.form.test(rest)) return `This highlights nothing. Write it like ${known.example}.`;
  const stranger = (/^(?:key|lock|txn)$/.test(kind) ? '' : rest)
    .split(/[-/]/)
    .find((part) => /^[sc]\d+$/.test(part) && !nodes.includes(part));
  return stranger === undefined
    ? null
    : `There is no node ${stranger} in this cluster. Nodes: ${nodes.join(', ')}.`;
}
