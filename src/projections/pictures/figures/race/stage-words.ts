// Produces the labels for the Race figure's bars. Each list of alternatives goes from longest to shortest.

import type { Bytes } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import { listed, series, shown } from '../../../state/format.ts';
import { stageNames } from '../../../topics/transactions/stages.ts';
import type { ReadPair } from '../../../state/txn-log.ts';
import type { AttemptStage } from '../../../topics/attempts/attempt.ts';
import type { RaceAttempt, AttemptRound } from './rounds.ts';

export const raceValueWords = (value: Bytes | null): string =>
  value === null ? t('nothing') : shown(value);

/** Formats key-value pairs, such as `ann = 70 and bob = 130`. */
export const pairsWords = (pairs: readonly ReadPair[]): string =>
  listed(
    pairs.map(([key, value]) =>
      t('{key} = {value}', { key: shown(key), value: raceValueWords(value) }),
    ),
  );

export function stageWords(
  stage: AttemptStage,
  attempt: RaceAttempt,
  round: AttemptRound,
): string[] {
  const hasLane = (key: Bytes): boolean => round.keys.some((lane) => lane.key === key);
  const pairs = stage.values.filter(([key]) => hasLane(key));
  const values = series(pairs.map(([, value]) => raceValueWords(value)));
  const keys = series(stage.keys.filter(hasLane).map(shown));
  // If the figure shows only one key, a bar need not name it.
  const ifNamesKeys = (long: string): string[] =>
    round.keys.length > 1 && keys !== '' ? [long] : [];
  const multiline = (verb: string): string =>
    [verb, ...pairs.map((pair) => pairsWords([pair]))].join('\n');
  const problem = problemWords(stage, attempt, keys);
  if (problem !== null) return problem;
  const { does } = stage;
  const isPessimistic = attempt.mode.pessimistic === true;
  if (does === 'begin') return [t('Begin')];
  if (does === 'held') return [t('Commit paused'), t('Paused')];
  if (does === 'meet') return [t('Read finds a lock'), t('Finds a lock'), t('Locked')];
  if (does === 'ask') return statusCheckWords(stage);
  if (does === 'wait') return waitWords(stage, round);
  if (does === 'request')
    return [...ifNamesKeys(t('Ask for {keys}', { keys })), t('Ask for lock'), t('Ask')];
  const [long, verb] = stageNames(does, isPessimistic, keys);
  const labelFor = (what: string): string => stageNames(does, isPessimistic, what)[0];
  switch (does) {
    case 'read':
      if (values === '') return [...ifNamesKeys(long), verb];
      return [
        ...ifNamesKeys(labelFor(pairsWords(pairs))),
        ...ifNamesKeys(multiline(verb)),
        round.keys.length > 1 && pairs.length === 1 ? pairsWords(pairs) : labelFor(values),
        [verb, ...pairs.map(([, value]) => raceValueWords(value))].join('\n'),
        values,
      ];
    case 'lock':
      if (ifNamesKeys(long).length > 0 || values === '') return [...ifNamesKeys(long), verb];
      return [t('Lock, read {values}', { values }), t('Read {what}', { what: values }), values];
    case 'prewrite':
      // Call an optimistic prewrite a check, because this figure is about conflicts and the prewrite detects them.
      return isPessimistic ? [verb, t('Write')] : [t('Check and lock'), t('Check\nand lock'), verb];
    case 'commit':
      if (stage.to === null && !attempt.isCommitted)
        return [t('Commit: in progress'), t('Commit\nin progress'), verb];
      if (values === '' || !attempt.isCommitted) return [verb];
      if (round.keys.length === 1) return [labelFor(values), verb];
      // Hide the values while a lock remains, because they would give away how that lock is resolved.
      return round.keys.some(({ locks }) => locks.at(-1)?.to === null)
        ? [verb]
        : [labelFor(pairsWords(pairs)), multiline(verb), verb];
    case 'one-phase':
      return [long, verb];
    case 'rollback':
      return [verb, t('Undo (context: a transaction)')];
  }
}

function problemWords(
  stage: AttemptStage,
  { conflict }: RaceAttempt,
  keys: string,
): string[] | null {
  switch (stage.trouble) {
    case null:
      return null;
    case 'deadlock':
      return [
        t('Lock {keys}: refused', { keys }),
        t('Lock {keys}\nrefused', { keys }),
        t('Refused'),
      ];
    case 'late':
      return [
        t('Commit refused: timestamp too early'),
        t('Commit refused\ntimestamp too early'),
        t('Commit refused'),
        t('Refused'),
      ];
    case 'silence': {
      const short = t('No answer (context: from a store)');
      return stage.does === 'commit'
        ? [t('Commit: no answer'), t('Commit\nno answer'), short]
        : [t('Tries again and again: no answer'), t('Tries again and again\nno answer'), short];
    }
    case 'refused': {
      if (conflict === null) return [t('Fails')];
      const key = shown(conflict.key);
      const reason = t(
        '{cause, select, written {{key} has changed} locked {{key} is locked} unchanged {{key} was locked} committed {{key} was committed} other {{key} was rolled back}}',
        { key, cause: conflict.cause === 'only-locked' ? 'unchanged' : conflict.cause },
      );
      const fails = t('Check fails');
      return [t('Check fails: {reason}', { reason }), `${fails}\n${reason}`, fails, t('Fails')];
    }
  }
}

function statusCheckWords({ keys: [primary = ''], answer }: AttemptStage): string[] {
  const key = shown(primary);
  const short = [
    t('Ask the primary: {key}', { key }),
    t('Ask the primary\n{key}', { key }),
    t('Ask\nprimary'),
    t('Ask {key}', { key }),
    t('Ask (context: the primary)'),
  ];
  if (answer === null || answer === 'unlocked') return short;
  if (answer === 'committed')
    return [t('Ask {key}: committed', { key }), t('Ask {key}\ncommitted', { key }), ...short];
  if (answer === 'rolled-back')
    return [t('Ask {key}: rolled back', { key }), t('Ask {key}\nrolled back', { key }), ...short];
  return [t('Ask {key}: still running', { key }), t('Ask {key}\nstill running', { key }), ...short];
}

function waitWords(
  { keys: [key = ''], lockTs }: AttemptStage,
  { attempts }: AttemptRound,
): string[] {
  const holder = attempts.find(({ startTs }) => startTs === lockTs)?.name;
  if (holder === undefined) return [t('Wait')];
  return [
    t('{holder} has the lock on {key}', { holder, key: shown(key) }),
    t('{holder} has the lock', { holder }),
    t('Wait'),
  ];
}

export const bufferWords = (writes: readonly ReadPair[]): [string, string] => [
  t('buffers {pairs}', { pairs: pairsWords(writes) }),
  t('buffers a write'),
];

export const stampWords = ({ stage, ts }: RaceAttempt['stamps'][number]): [string, string] => [
  stage.does === 'commit' ? t('commit timestamp {ts}', { ts }) : t('start timestamp {ts}', { ts }),
  t('timestamp {ts}', { ts }),
];

/** Returns a round's heading and the technical term for its mode. */
export const modeHeading = (mode: 'optimistic' | 'pessimistic'): [title: string, term: string] =>
  mode === 'optimistic'
    ? [t('Check at the end'), t('optimistic')]
    : [t('Lock first'), t('pessimistic')];
