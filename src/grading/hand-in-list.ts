// Formats the grades for individual challenges as a list with one line per submission, for the page and for `loom grade`.

import { inEnglish, paragraph, t } from '../language/translate.ts';
import { listed } from '../projections/state/format.ts';
import { keyOf } from './assignment.ts';
import { noteWords, STATE_WORDS } from './diagnosis-words.ts';
import { isRun, gradeStatusOf, type Diagnosis } from './diagnosis.ts';
import { nameWords } from './files/people.ts';
import { locationWords, placeWords } from './files/location.ts';
import { writeSpreadsheet, writeTable } from './files/table.ts';
import type { Gradebook, SubmissionResult } from './gradebook.ts';
import { resembles } from './names.ts';
import { COLUMNS, figuresOf } from './tables.ts';

/**
 * Returns the name to list. Prefers the name inside the submission if it is a fuller version of the one from the form,
 * which may be only a first name or an email address.
 */
export function listedName({ entry: { owner, by }, row, diagnosis }: SubmissionResult): string {
  if (owner === null || diagnosis.kind === 'copied') return row.name;
  const given = nameWords(owner.name);
  const signed = nameWords(by);
  const isFuller = signed.length > given.length && given.every((word) => signed.includes(word));
  return isFuller ? by : row.name;
}

/** Returns the result label. Unlike the gradebook, the list has specific labels for a wrong Loom version or challenge. */
export function listedResult(diagnosis: Diagnosis): string {
  const { kind, doubt } = diagnosis;
  if (doubt !== undefined) return STATE_WORDS.doubtful();
  if (kind === 'other-version') return t('Made with another version of Loom');
  if (kind === 'other-start' || kind === 'other-challenge') return t('Another challenge');
  return STATE_WORDS[gradeStatusOf(diagnosis)]();
}

/** Explains a result. The list has no assignment, so it has its own advice for assignment work and unknown challenges. */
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

export function listedNote(outcome: SubmissionResult): string {
  const { entry, diagnosis } = outcome;
  const { by: signature, forwarder } = entry;
  const name = listedName(outcome);
  const isSignatureExplained =
    signature === '' || diagnosis.kind === 'copied' || resembles(signature, name);
  const sender = forwarder?.name ?? '';
  return paragraph([
    reasonWords(diagnosis),
    isSignatureExplained ? null : t('The name in the hand-in is {signature}.', { signature }),
    sender === '' || resembles(sender, name) ? null : t('It was sent by {sender}.', { sender }),
  ]);
}

/** Returns the challenge's id, or null if the submission does not name one. */
export const listedChallenge = ({ task, diagnosis }: SubmissionResult): string | null =>
  diagnosis.kind === 'other-challenge' ? diagnosis.challenge : (task?.id ?? null);

/** The maximum number of names listed for identical runs. Without a limit, the list would grow quadratically. */
const SAME_RUN_NAMES_MAX = 50;

/** Returns the run's digest from the raw result, so that even a run flagged as copied is matched with its original. */
function runOf({ entry, task }: SubmissionResult): string | null {
  const diagnosis = task === null ? undefined : entry.marks[keyOf(task)];
  return isRun(diagnosis) ? diagnosis.run : null;
}

/** Returns a sender key. Without an `owner`, it includes the location, since another location may mean another student. */
const senderOf = ({ row, entry: { owner, path, place } }: SubmissionResult): string =>
  JSON.stringify(owner === null ? [row.name, path, place] : [row.name]);

/** For each result, lists the other senders of the same run. Senders with the same name are told apart by location. */
export function equalRuns(outcomes: readonly SubmissionResult[]): string[] {
  const senders = new Map<string | null, Map<string, SubmissionResult>>();
  for (const outcome of outcomes) {
    const run = runOf(outcome);
    if (run === null) continue;
    const same = senders.get(run) ?? new Map<string, SubmissionResult>();
    if (!same.has(senderOf(outcome))) senders.set(run, same.set(senderOf(outcome), outcome));
  }
  return outcomes.map((outcome) => {
    const same = senders.get(runOf(outcome)) ?? new Map<string, SubmissionResult>();
    const ownKey = senderOf(outcome);
    const others: string[] = [];
    for (const [sender, other] of same) {
      if (sender === ownKey) continue;
      if (others.length === SAME_RUN_NAMES_MAX)
        return listed([
          ...others,
          t('{count, number} more', { count: same.size - 1 - SAME_RUN_NAMES_MAX }),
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

/** Writes the machine-readable CSV. Its columns must stay stable. */
export const listCsv = (book: Gradebook): string =>
  writeTable([
    COLUMNS,
    ...inEnglish(() => linesOf(book)).map((line) => line.slice(0, COLUMNS.length)),
  ]);

/** Writes the spreadsheet CSV, with extra columns for the position in the file and the challenge. */
export const listSpreadsheet = (book: Gradebook): string =>
  writeSpreadsheet([[...COLUMNS, 'place', 'challenge'], ...inEnglish(() => linesOf(book))]);
