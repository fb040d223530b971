// A gradebook of single challenges as a list with a line for each submission. The page shows it, and `loom grade` prints it.

import { guessNote } from '../lab/files/decode.ts';
import { inEnglish, paragraph, t } from '../language/translate.ts';
import { listed } from '../projections/state/format.ts';
import { keyOf } from './assignment.ts';
import { noteWords, STATE_WORDS } from './diagnosis-words.ts';
import { isRun, stateOf, type Diagnosis } from './diagnosis.ts';
import { nameWords } from './files/people.ts';
import { locationWords, placeWords } from './files/place.ts';
import { writeSpreadsheet, writeTable } from './files/table.ts';
import type { Gradebook, Outcome } from './gradebook.ts';
import { resembles } from './names.ts';
import { COLUMNS, figuresOf } from './tables.ts';

/** The name on the hand-in is shown if it completes the one in a form, which may be a first name or only a mail address. */
export function listedName({ entry: { owner, by }, row, diagnosis }: Outcome): string {
  if (owner === null || diagnosis.kind === 'copied') return row.name;
  const given = nameWords(owner.name);
  const signed = nameWords(by);
  const isFuller = signed.length > given.length && given.every((word) => signed.includes(word));
  return isFuller ? by : row.name;
}

/** The list tells two more results apart than the gradebook does. */
export function listedResult(diagnosis: Diagnosis): string {
  const { kind } = diagnosis;
  if (kind === 'other-version') return t('Made with another version of Loom');
  if (kind === 'other-start' || kind === 'other-challenge') return t('Another challenge');
  return STATE_WORDS[stateOf(diagnosis)]();
}

/** The list has no assignment, so its advice about other work differs from the gradebook's. */
function reasonWords(diagnosis: Diagnosis): string {
  if (diagnosis.kind === 'other-assignment')
    return t(
      'This is a hand-in for an assignment. Grade it with that assignment, in the gradebook.',
    );
  if (diagnosis.kind !== 'other-challenge') return noteWords(diagnosis);
  const { challenge } = diagnosis;
  return challenge === null
    ? t('This run does not begin as a challenge does.')
    : t(
        'This is a run of the challenge {challenge}, which is not known here. Add the challenge’s file.',
        { challenge },
      );
}

export function listedNote(outcome: Outcome): string {
  const { entry, diagnosis } = outcome;
  const { by: signature, forwarder, guess } = entry;
  const name = listedName(outcome);
  const isOwn = signature === '' || diagnosis.kind === 'copied' || resembles(signature, name);
  const sender = forwarder?.name ?? '';
  return paragraph([
    reasonWords(diagnosis),
    isOwn ? null : t('The name in the hand-in is {signature}.', { signature }),
    sender === '' || resembles(sender, name) ? null : t('It was sent by {sender}.', { sender }),
    guess && guessNote(guess),
  ]);
}

/** The id of the challenge; null if the submission does not say. */
export const listedChallenge = ({ task, diagnosis }: Outcome): string | null =>
  diagnosis.kind === 'other-challenge' ? diagnosis.challenge : (task?.id ?? null);

/** Naming everyone in every line would make the list grow with the square of the class. */
const EQUAL_NAMED = 50;

/** A copy has no run that counts, but it still equals its original. */
function runOf({ entry, task }: Outcome): string | null {
  const mark = task === null ? undefined : entry.marks[keyOf(task)];
  return isRun(mark) ? mark.run : null;
}

/** Without an owner, nothing shows that two places belong to one student. */
const senderOf = ({ row, entry: { owner, path, place } }: Outcome): string =>
  JSON.stringify(owner === null ? [row.name, path, place] : [row.name]);

/**
 * For each outcome, who else sent the same run; empty if nobody did. Another sender with the same name is told apart by where
 * the run came from.
 */
export function equalRuns(outcomes: readonly Outcome[]): string[] {
  const senders = new Map<string | null, Map<string, Outcome>>();
  for (const outcome of outcomes) {
    const run = runOf(outcome);
    if (run === null) continue;
    const same = senders.get(run) ?? new Map<string, Outcome>();
    if (!same.has(senderOf(outcome))) senders.set(run, same.set(senderOf(outcome), outcome));
  }
  return outcomes.map((outcome) => {
    const same = senders.get(runOf(outcome)) ?? new Map<string, Outcome>();
    const own = senderOf(outcome);
    const others: string[] = [];
    for (const [sender, other] of same) {
      if (sender === own) continue;
      if (others.length === EQUAL_NAMED)
        return listed([
          ...others,
          t('{count, number} more', { count: same.size - 1 - EQUAL_NAMED }),
        ]);
      const name = listedName(other);
      const isNamesake = name === listedName(outcome);
      others.push(
        isNamesake ? t('{name} ({file})', { name, file: locationWords(other.entry) }) : name,
      );
    }
    return listed(others);
  });
}

function linesOf({ outcomes }: Gradebook): string[][] {
  const equal = equalRuns(outcomes);
  return outcomes.map((outcome, i) => [
    listedName(outcome),
    listedResult(outcome.diagnosis),
    ...figuresOf(outcome.diagnosis),
    equal[i] ?? '',
    listedNote(outcome),
    outcome.entry.path,
    placeWords(outcome.entry.place),
    listedChallenge(outcome) ?? '',
  ]);
}

/** The table for programs, whose columns never change. */
export const listCsv = (book: Gradebook): string =>
  writeTable([
    COLUMNS,
    ...inEnglish(() => linesOf(book)).map((line) => line.slice(0, COLUMNS.length)),
  ]);

/** The table as a file for a spreadsheet: the same columns, then the place in the file and the challenge. */
export const listSpreadsheet = (book: Gradebook): string =>
  writeSpreadsheet([[...COLUMNS, 'place', 'challenge'], ...inEnglish(() => linesOf(book))]);
