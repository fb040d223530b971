// A submission as a row of the table: the run in it or why there is none, and whose it is.

import type { Submission } from './files/collect.ts';
import { nameWords } from './files/people.ts';
import { refuse } from '../lab/recording/recording-format.ts';
import { findHandIns, nameOf, type FoundHandIn } from './hand-in.ts';

/** `class.zip/form.csv, row 3` */
export const sourceWords = ({ path, place }: { path: string; place: string }): string =>
  place === '' ? path : `${path}, ${place}`;

/** Reads the payload. Whatever it is, the result has a name and says where it came from. */
export function handInOf(submission: Submission): FoundHandIn {
  const { path, place, owner, payload } = submission;
  const found = foundIn(payload);
  const { by, remark } = nameFor(submission, found.by);
  // Without an owner, nothing shows that two places belong to one student.
  const from = owner === null ? sourceWords(submission) : owner.email || owner.id;
  const remarks = [remark, submission.note].filter((words) => words !== null).join(' ');
  const origin = { path, place, who: `${by}\n${from}`.toLowerCase(), remarks };
  return found.ok
    ? { ...found, handIn: { ...found.handIn, by }, by, origin }
    : { ...found, by, origin };
}

function foundIn(payload: Submission['payload']): FoundHandIn {
  if (payload.kind === 'none') return { ...refuse(payload.reason), by: '' };
  if (payload.kind === 'file' && isSceneText(payload.text))
    return { ...refuse('This is the file of a lesson or a challenge, and has no run.'), by: '' };
  const text = payload.kind === 'link' ? payload.link : payload.text;
  if (/#w=|"loom-work\//.test(text))
    return {
      ...refuse(
        'This is a hand-in for an assignment. Grade it with that assignment, in the gradebook.',
      ),
      by: '',
    };
  return findHandIns(text, '')[0];
}

export const isSceneText = (text: string): boolean => /^script ?:|"script" ?:/im.test(text);

/**
 * `typed` is the name in the hand-in, which a copy carries along. So a platform or a form overrules it, unless both
 * are spellings of one name. Anybody may forward a mail, so its sender does not.
 */
export function nameFor(
  submission: Submission,
  typed: string,
): { readonly by: string; readonly remark: string | null } {
  const { owner } = submission;
  const said = nameOf(owner?.name ?? '');
  if (typed === '')
    return { by: said || owner?.email || owner?.id || nameOfPlace(submission), remark: null };
  if (said === '') return { by: typed, remark: null };
  const ours = nameWords(typed);
  const theirs = nameWords(said);
  // Canvas writes Ann Lee as `leeann`.
  const letters = (words: readonly string[]) => words.join('').split('').toSorted().join('');
  const isSpelling =
    theirs.every((word) => ours.includes(word)) ||
    (theirs.length === 1 && letters(ours) === letters(theirs));
  if (isSpelling) return { by: typed, remark: null };
  if (ours.every((word) => theirs.includes(word))) return { by: said, remark: null };
  return owner?.saidBy === 'mail'
    ? { by: typed, remark: `It was sent by ${said}.` }
    : { by: said, remark: `The name in the hand-in is ${typed}.` };
}

/** `mia-park.txt` is Mia's, and so is `Mia Park/link.txt`. */
function nameOfPlace({ path, place }: Submission): string {
  const parts = path.split('/').filter((part) => part !== '');
  const stem = (parts.at(-1) ?? '').replace(/(?:\.loom)?\.\w+$/, '');
  const isAnybodys = /^(?:online ?text|text|link|run|hand-?in|submission|index)$/i.test(stem);
  return sourceWords({ path: nameOf(isAnybodys ? (parts.at(-2) ?? stem) : stem), place });
}
