// Describes the Race figure for screen readers: first each transaction attempt, then each key.

import { paragraph, t } from '../../../../language/translate.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { seconds, shown } from '../../../state/format.ts';
import type { RaceFacts, RaceRound } from './race-facts.ts';
import type { ClientLane, KeyLane, RaceAttempt } from './rounds.ts';
import { bufferWords, stageWords, stampWords, raceValueWords, modeHeading } from './stage-words.ts';

type Clock = (at: Micros) => string;

export const raceText = ({ rounds, isTimed }: RaceFacts, isSecret: boolean): string[] =>
  rounds.flatMap((round) => {
    const clock: Clock = (at) => seconds(Math.max(0, at - round.from));
    const heading = isTimed && !isSecret && round.mode !== null ? modeHeading(round.mode) : null;
    return [
      ...(heading ? [t('{title} ({term}):', { title: heading[0], term: heading[1] })] : []),
      ...(round.attempts.length === 0 ? [t('No transaction is running.')] : []),
      ...round.attempts.map((attempt) => attemptText(attempt, round, clock)),
      ...round.clients.flatMap((lane) => clientText(lane, clock)),
      ...round.keys.map((lane) => keyText(lane, clock)),
    ];
  });

function attemptText(attempt: RaceAttempt, round: RaceRound, clock: Clock): string {
  const { client, from, to, end, stages, steps } = attempt;
  const bars = stages.map((stage) => ({
    at: stage.from,
    stage: stageWords(stage, attempt, round)[0] ?? '',
  }));
  const writes = steps
    .filter(({ isBuffered }) => isBuffered)
    .map(({ at, keys: [key = ''], value = null }) => ({
      at,
      stage: bufferWords([[key, value]])[0],
    }));
  return paragraph([
    t('{client} begins at {time}.', { client, time: clock(from) }),
    attempt.name === '' ? null : t('Its transaction is {name}.', { name: attempt.name }),
    ...[...writes, ...bars]
      .toSorted((a, b) => a.at - b.at)
      .map(({ at, stage }) => t('From {time}: {stage}.', { time: clock(at), stage })),
    ...attempt.stamps.map((stamp) =>
      t('From {time}: {stage}.', { time: clock(stamp.stage.from), stage: stampWords(stamp)[0] }),
    ),
    to === null || end === 'died'
      ? null
      : t(
          '{end, select, committed {It is committed at {time}.} failed {It reports a failure at {time}.} undetermined {At {time} it reports that the outcome is unknown.} read {It ends at {time}.} other {It rolls back at {time}.}}',
          { end: end ?? '', time: clock(to) },
        ),
  ]);
}

function clientText({ client, diedAt, losses, cleanups }: ClientLane, clock: Clock): string[] {
  const answers = losses.filter(({ what }) => what === 'answer').length;
  const lost = t(
    'The network lost {requests, plural, one {# request} other {# requests}} from {client} and {answers, plural, one {# answer} other {# answers}} to it.',
    { client, requests: losses.length - answers, answers },
  );
  return [
    ...(losses.length === 0 ? [] : [lost]),
    ...cleanups.map(({ from }) =>
      t('{client} starts to roll back its locks at {time}.', { client, time: clock(from) }),
    ),
    ...(diedAt === null ? [] : [t('{client} dies at {time}.', { client, time: clock(diedAt) })]),
  ];
}

function keyText(lane: KeyLane, clock: Clock): string {
  const key = shown(lane.key);
  const locks = lane.locks.map((lock) => {
    const { holder } = lock;
    const from = clock(lock.from);
    const text =
      lock.to === null
        ? t('{holder} has had its lock on {key} since {from}.', { holder, key, from })
        : t('{holder} locks {key} from {from} to {to}.', { holder, key, from, to: clock(lock.to) });
    return { at: lock.from, text };
  });
  const values = lane.values.map(({ at, value }) => ({
    at,
    text: t('At {time}, {key} = {value}.', { time: clock(at), key, value: raceValueWords(value) }),
  }));
  const all = [...values, ...locks].toSorted((a, b) => a.at - b.at).map(({ text }) => text);
  return all.length === 0 ? t('Nothing has happened to {key}.', { key }) : paragraph(all);
}
