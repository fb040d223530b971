// Tells the user how Loom read a schedule's text, which steps TiKV does not have, and why a run can disagree with the
// answers on paper.

import { paragraph, t } from '../../language/translate.ts';
import { listed, shown } from '../../projections/state/format.ts';
import type { Mode } from '../../sim/mark.ts';
import type { KeySpellings } from '../notation/key-spellings.ts';
import {
  printBareStep,
  printKey,
  printSchedule,
  printStep,
  spellStep,
} from '../notation/print-schedule.ts';
import type { Reading } from '../notation/read-schedule.ts';
import { idleWrites } from '../notation/start-values.ts';
import type { WrittenStep } from '../notation/written-step.ts';
import { withoutImpliedWords, type PaperAnswer } from './paper-answers.ts';

/** How much of a long sentence is quoted, from each of its ends. */
const EXCERPT_LENGTH = 24;

function excerptOf(text: string): string {
  // One emoji or accented letter can be several code points, which must stay together.
  const pieces = new Intl.Segmenter().segment(text.replace(/\s+/g, ' '));
  const chars = Array.from(pieces, ({ segment }) => segment);
  if (chars.length > 2 * EXCERPT_LENGTH + 1)
    chars.splice(EXCERPT_LENGTH, chars.length - 2 * EXCERPT_LENGTH, '…');
  return t('“{text}”', { text: chars.join('') });
}

/** Prints what Loom read. Unlike the schedule that runs, it keeps a textbook's locks and version numbers. */
export function readAs({ schedule, written }: Reading): string {
  const isPlain = ({ step, name }: WrittenStep): boolean => name === printBareStep(step);
  if (written.every(isPlain)) return printSchedule(schedule);
  const steps = written.map(({ step, name, lock, versionName }) =>
    lock === undefined ? spellStep(step, (key) => printKey(versionName ?? key)) : name,
  );
  return [printSchedule({ ...schedule, steps: [] }), ...steps].join(' ').trim();
}

function spellingWords(spellings: KeySpellings): string {
  const names = listed(spellings.names.map((name) => shown(name)));
  const key = shown(spellings.key);
  return spellings.areVersions
    ? t('{names} {count, plural, one {is a version} other {are versions}} of {key}.', {
        names,
        key,
        count: spellings.names.length,
      })
    : t('{names} are one key, {key}.', { names, key });
}

function impliedWords({ written, isTextbook }: Reading): string | null {
  const names = written.flatMap(({ name, isImplied }) => (isImplied ? name : []));
  if (names.length === 0) return null;
  const commits = listed(names);
  return paragraph([
    isTextbook
      ? t(
          'Loom adds {commits} after {count, plural, one {its} other {each}} transaction’s last step.',
          { commits, count: names.length },
        )
      : t('Loom adds {commits} at the end.', { commits }),
    withoutImpliedWords(written),
  ]);
}

/** Lists what Loom skipped, added or assumed. */
export function readingNotes(reading: Reading): string[] {
  const { skipped, spellings, lookalikes, unknownConstants, chosenStart, schedule, tooLarge } =
    reading;
  const merged = spellings[0]?.names[0];
  const [idle] = tooLarge === null ? idleWrites(schedule) : [];
  const notes = [
    skipped.length > 0 && t('Skipped: {texts}', { texts: listed(skipped.map(excerptOf)) }),
    ...spellings.map(spellingWords),
    merged !== undefined &&
      t("For separate keys, use quotes, as in r1(''{name}'').", { name: printKey(merged) }),
    unknownConstants.length > 0 &&
      t(
        '{names} {count, plural, one {has} other {have}} no value, so a write that depends on one gets a number of its own.',
        {
          names: listed(unknownConstants),
          count: unknownConstants.length,
        },
      ),
    lookalikes.length > 0 &&
      t('{names} are separate keys, not versions of one.', {
        names: listed(lookalikes.map((name) => shown(name))),
      }),
    impliedWords(reading),
    chosenStart.length > 0 &&
      t('Loom starts with {values}, because 0 could hide an anomaly.', {
        values: printSchedule({ start: chosenStart, steps: [] }),
      }),
    idle &&
      t('With these start values, {step} changes nothing, which can hide an anomaly from a run.', {
        step: printStep(idle),
      }),
  ];
  return notes.filter((note) => typeof note === 'string');
}

/** Lists what the text has and TiKV does not. Whatever shows a run of the schedule must show these. */
export function missingStepNotes({ written, isTextbook }: Reading): string[] {
  const notes = [
    written.some(({ lock }) => lock === 'shared') &&
      (isTextbook
        ? t(
            'TiKV has no shared locks for reads, so the run reads without them, unless its mode locks reads too.',
          )
        : t('TiKV has no shared locks for reads, so the run takes exclusive ones.')),
    written.some(({ lock }) => lock === 'unlock') &&
      t('TiKV has no unlock step: a lock lasts until its transaction ends.'),
    written.some(({ version }) => version !== undefined) &&
      t('A read in TiKV cannot name a version. It gets the one that its mode allows.'),
  ];
  return notes.filter((note) => typeof note === 'string');
}

const HOW_MODES_DIFFER: Readonly<Record<Mode, () => string>> = {
  none: () => t('Here, each write commits at once, and a rollback undoes nothing.'),
  'read-committed': () =>
    t(
      'Here, a read gets the last committed write, and a write waits for the key’s other writer to end.',
    ),
  optimistic: () =>
    t(
      'Here, a read sees its transaction’s snapshot, and if two transactions overlap and write one key, the second commit fails.',
    ),
  pessimistic: () =>
    t(
      'Here, a read sees its transaction’s snapshot, and a write waits for the key’s other writer to end.',
    ),
  'lock-reads': () => t('Here, reads and writes wait until the key’s other users have ended.'),
};

/** Explains why a run need not do what the answers suggest. Returns null if they are all yes and the run is right. */
export function differenceWords(
  answers: readonly PaperAnswer[],
  mode: Mode,
  isRight: boolean,
): string | null {
  if (isRight && answers.every(({ holds }) => holds)) return null;
  return paragraph([
    mode === 'none'
      ? t('On paper, the order of the steps decides. A run is judged by its values.')
      : t('On paper, nothing waits or fails, and reads can see uncommitted writes.'),
    HOW_MODES_DIFFER[mode](),
  ]);
}
