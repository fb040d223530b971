// Builds the bars, frames and captions in the Race figure's lanes for one round of competing transactions.

import { textOf } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import type { AttemptStage } from '../../../../projections/topics/attempts/attempt.ts';
import {
  durationIn,
  type RaceRound,
} from '../../../../projections/pictures/figures/race/race-facts.ts';
import type {
  ClientLane,
  KeyLane,
  RaceAttempt,
} from '../../../../projections/pictures/figures/race/rounds.ts';
import {
  bufferWords,
  stageWords,
  stampWords,
  raceValueWords,
} from '../../../../projections/pictures/figures/race/stage-words.ts';
import { HUNDREDTH, seconds } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { uncovered, type LaneBar, type LaneInterval } from '../kit/lanes-layout.ts';

type IsMarked = (ref: string) => boolean;

/** A label below an interval of a client's lane. */
export interface Caption extends LaneInterval {
  readonly hue: Hue;
  /** Alternative labels, from longest to shortest. */
  readonly labels: readonly string[];
  readonly ref: string;
  /** Whether a frame surrounds the interval and its label. */
  readonly isFramed?: boolean;
}

/** A round, with the minimum length at which to draw an unfinished stage so that its label fits. */
export type DrawnRound = RaceRound & { readonly minLength: Micros };

const spanOf = (
  { from, to }: Pick<AttemptStage, 'from' | 'to'>,
  round: DrawnRound,
): LaneInterval => ({
  from,
  to: to ?? Math.max(round.to + round.minLength / 4, from + round.minLength),
});

/** An arrow from an interval in a client's lane to the lock involved. */
export interface LockArrow extends LaneInterval {
  readonly lane: KeyLane;
  readonly hue: Hue;
}

/** Among the stages, `meet` is a read that ran into a lock, and `ask` is its status check on that lock's primary. */
export function lockArrowsOf(ref: string, round: DrawnRound, isMarked: IsMarked): LockArrow[] {
  const stages = round.attempts.flatMap((each) =>
    `client:${each.client}` === ref ? each.stages : [],
  );
  return stages.flatMap((stage): LockArrow[] => {
    const { does, trouble, keys } = stage;
    const isSent = does === 'commit' && stage.to === null && trouble === null;
    const isCheckingLock = does === 'ask' && (stage.to === null || isMarked('mark:ask'));
    if (!isSent && !isCheckingLock && does !== 'wait' && trouble !== 'deadlock') return [];
    const span = spanOf(stage, round);
    const hue = isSent ? 'commit' : trouble === null ? 'lock' : 'fault';
    for (const lane of round.keys.filter(({ key }) => keys.includes(key))) {
      const lock = lane.locks.find(
        ({ from, to }) => from < span.to && span.from < (to ?? Infinity),
      );
      if (lock === undefined || (isSent ? !lock.isPrimary : `client:${lock.client}` === ref))
        continue;
      const from = Math.max(span.from, lock.from);
      return [{ lane, hue, from, to: Math.min(span.to, lock.to ?? Infinity) }];
    }
    return [];
  });
}

const isRead = ({ does, values }: AttemptStage): boolean =>
  (does === 'read' || does === 'lock') && values.length > 0;

function refsOf(stage: AttemptStage, { writes }: RaceAttempt, { attempts }: RaceRound): string[] {
  const isNewest = (test: (each: AttemptStage) => boolean): boolean =>
    attempts
      .flatMap(({ stages }) => stages.filter(test))
      .toSorted((a, b) => a.from - b.from)
      .at(-1) === stage;
  const marks = {
    'mark:read': isNewest(isRead),
    'mark:reads': isRead(stage) && writes.length === 0,
    'mark:ask': stage.does === 'ask',
    'mark:prewrite': isNewest(({ does }) => does === 'prewrite' || does === 'one-phase'),
    'mark:commit': isNewest(({ does }) => does === 'commit'),
    'mark:refused': stage.trouble !== null && stage.trouble !== 'silence',
  };
  return Object.entries(marks).flatMap(([ref, applies]) => (applies ? [ref] : []));
}

function lookOf(
  stage: AttemptStage,
  attempt: RaceAttempt,
  isMarked: boolean,
): Pick<LaneBar, 'hue' | 'look'> {
  const { does, trouble } = stage;
  if (trouble === 'silence' || attempt.isWasted)
    return { hue: attempt.end === 'failed' || attempt.isWasted ? 'fault' : 'lock', look: 'dashed' };
  if (trouble !== null) return { hue: 'fault', look: 'soft' };
  if (does === 'held') return { hue: 'ink', look: 'dashed' };
  if (does === 'wait') return { hue: 'lock', look: 'wash' };
  if (does === 'meet' || does === 'ask') return { hue: 'lock', look: 'soft' };
  if (does === 'commit' || does === 'one-phase')
    return { hue: 'commit', look: attempt.isCommitted ? 'soft' : 'dashed' };
  return isMarked && isRead(stage)
    ? { hue: 'replication', look: 'soft' }
    : { hue: 'cloth', look: 'solid' };
}

export function clientBars(lane: ClientLane, round: DrawnRound, isMarked: IsMarked): LaneBar[] {
  const attempts = round.attempts.filter(({ client }) => client === lane.client);
  const bars = attempts.flatMap((attempt, i) =>
    attempt.stages.map((stage, k): LaneBar => {
      const refs = refsOf(stage, attempt, round);
      return {
        key: `${i}-${k}`,
        ...spanOf(stage, round),
        ...lookOf(stage, attempt, refs.some(isMarked)),
        labels: stageWords(stage, attempt, round),
        ...(refs.length > 0 && { refs }),
        isMarked: refs.some(isMarked),
      };
    }),
  );
  for (const cleanup of lane.cleanups) {
    const { from, to } = spanOf(cleanup, round);
    const next = attempts.find((each) => each.from >= from)?.from ?? lane.diedAt ?? Infinity;
    const labels = [t('Roll back'), t('Undo (context: a transaction)')];
    const look = from < round.to ? 'solid' : 'dashed';
    const span = { from, to: Math.min(to, next) };
    if (next > from) bars.push({ ...span, key: `${from}`, hue: 'fault', look, labels });
  }
  if (lane.diedAt === null) return bars;
  const dead: LaneBar = {
    key: 'dead',
    from: lane.diedAt,
    to: Infinity,
    hue: 'fault',
    look: 'dashed',
    labels: [t('{client} is dead', { client: lane.client }), t('Dead')],
    refs: ['mark:dead'],
    isMarked: isMarked('mark:dead'),
  };
  return [...bars, dead];
}

/** A key's lane has a tile for each lock and, between them, a tile for each value. */
export function keyBars(
  { key, locks, values }: KeyLane,
  round: RaceRound,
  isMarked: IsMarked,
): LaneBar[] {
  // Label the primary key only once a commit has been sent, because until then it does not matter which key is primary.
  const namesPrimary =
    round.keys.length > 1 && round.attempts.some(({ stages }) => stages.at(-1)?.does === 'commit');
  const keyRef = `key:${textOf(key)}`;
  const lockRef = `lock:${textOf(key)}`;
  const locked = locks.map(({ from, to }) => ({ from, to: to ?? Infinity }));
  const valueBars = values.flatMap(({ at, value, isKept }, i) => {
    const plain = raceValueWords(value);
    return uncovered({ from: at, to: values[i + 1]?.at ?? Infinity }, locked).map(
      (part): LaneBar => ({
        ...part,
        key: `${i} ${part.from}`,
        hue: 'cloth',
        look: 'key',
        labels: isKept
          ? [
              t('rolled back to {value}', { value: plain }),
              t('still {value}', { value: plain }),
              plain,
            ]
          : [plain],
        refs: [keyRef],
        isMarked: part.to === Infinity && isMarked(keyRef),
      }),
    );
  });
  const lockBars = locks.map(({ holder, startTs, from, to, isPrimary, isExpired }, i): LaneBar => ({
    key: `${startTs}/${from}`,
    from,
    to: to ?? Infinity,
    hue: 'lock',
    look: 'key',
    isPrimary,
    labels: [
      ...(isPrimary && to === null && !isExpired && namesPrimary
        ? [t('primary, locked by {holder}', { holder })]
        : []),
      ...(isExpired
        ? [t('locked by {holder}, expired', { holder }), t('expired')]
        : [t('locked by {holder}', { holder }), t('{holder}’s lock', { holder })]),
      holder,
    ],
    refs: [lockRef],
    isMarked: i === locks.length - 1 && isMarked(lockRef),
  }));
  return [...valueBars, ...lockBars];
}

/** A wait that has just begun has no duration to show yet. */
function waitLabels(stage: AttemptStage, round: RaceRound): string[] {
  const length = durationIn(stage, round);
  if (length >= HUNDREDTH) return [t('Waits {time}', { time: seconds(length) }), seconds(length)];
  const holder = round.attempts.find(({ startTs }) => startTs === stage.lockTs)?.name;
  return holder === undefined ? [t('Waits')] : [t('Waits for {holder}', { holder }), t('Waits')];
}

function framesOf(attempt: RaceAttempt, round: DrawnRound): Caption[] {
  const span = { from: attempt.from, to: attempt.to ?? round.to };
  const time = seconds(durationIn(attempt, round));
  if (attempt.isWasted) {
    const labels = [
      t('Throws away {time} of work', { time }),
      t('Wastes {time}', { time }),
      t('Wasted'),
    ];
    return [{ ...span, hue: 'fault', labels, ref: 'mark:wasted' }];
  }
  if (attempt.end === 'failed')
    return [{ ...span, hue: 'fault', labels: [t('Reports “failed”')], ref: 'mark:wasted' }];
  if (attempt.end === 'undetermined')
    return [{ ...span, hue: 'lock', labels: [t('Reports “unknown”')], ref: 'mark:unknown' }];
  return attempt.stages
    .filter(({ does }) => does === 'wait')
    .map((stage) => ({
      ...spanOf(stage, round),
      hue: 'lock',
      labels: waitLabels(stage, round),
      ref: 'mark:wait',
    }));
}

export function captionsOf(
  { client, losses }: ClientLane,
  round: DrawnRound,
  isTimed: boolean,
): Caption[] {
  const attempts = round.attempts.filter((attempt) => attempt.client === client);
  const frames = attempts.flatMap((attempt) => framesOf(attempt, round));
  const unframed = attempts
    .flatMap(({ stamps }) => stamps)
    .map((stamp): Caption => ({
      ...spanOf(stamp.stage, round),
      hue: 'ink',
      labels: stampWords(stamp),
      ref: 'mark:timestamps',
    }));
  // A buffered write takes no time and has no bar, so give it a caption until its prewrite bar appears.
  for (const { steps, stages, writes } of attempts) {
    const at = steps.find(({ isBuffered }) => isBuffered)?.at;
    if (at !== undefined && !stages.some(({ does }) => does === 'prewrite' || does === 'one-phase'))
      unframed.push({
        from: at,
        to: at,
        hue: 'ink',
        labels: bufferWords(writes),
        ref: 'mark:buffered',
      });
  }
  const { last, outcome } = round;
  if (isTimed && last?.client === client) {
    const label =
      outcome.kind === 'committed'
        ? t('takes {time}', { time: seconds(last.to - last.from) })
        : t('done at {time}', { time: seconds(last.to - round.from) });
    const from =
      outcome.kind === 'committed' ? last.from : (attempts.at(-1)?.stages.at(-1)?.from ?? last.to);
    unframed.push({ from, to: last.to, hue: 'commit', labels: [label], ref: 'mark:time' });
  }
  const lost = losses.at(-1);
  if (lost !== undefined) {
    const sameKindLosses = losses.slice(losses.findLastIndex(({ what }) => what !== lost.what) + 1);
    const label = t(
      '{isAnswer, select, true {{count, plural, one {answer lost} other {answers lost}}} other {{count, plural, one {request lost} other {requests lost}}}}',
      { isAnswer: lost.what === 'answer', count: sameKindLosses.length },
    );
    const from = sameKindLosses[0]?.at ?? lost.at;
    unframed.push({ from, to: lost.at, hue: 'fault', labels: [label], ref: 'mark:lost' });
  }
  for (const [i, { from, stages }] of attempts.entries()) {
    const to = stages[0]?.to ?? from;
    if (attempts[i - 1]?.isWasted === true)
      unframed.push({ from, to, hue: 'fault', labels: [t('starts over')], ref: 'mark:again' });
  }
  return [...frames.map((frame) => ({ ...frame, isFramed: true })), ...unframed];
}
