// The summary below the Race figure: the latest round's outcome, or a comparison of optimistic and pessimistic rounds.

import { rich, t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { listed, seconds, shown } from '../../../state/format.ts';
import { anomalyWords } from '../../../topics/attempts/verdict-words.ts';
import { verdict, type FigureVerdict } from '../kit/figure.ts';
import {
  finalValues,
  waitsWithoutLock,
  type RaceTxnStatus,
  type RoundOutcome,
  type RaceFacts,
  type RaceRound,
  type RaceSubject,
} from './race-facts.ts';
import { pairsWords } from './stage-words.ts';

const txnWords = ({ client, actor }: RaceSubject): string =>
  actor === client ? t('{client}’s transaction', { client }) : actor;

export function raceVerdict({ rounds }: RaceFacts): FigureVerdict {
  const newest = rounds.at(-1);
  if (newest === undefined) return verdict(rich('No transaction has begun yet.'));
  const [optimistic, pessimistic] = (['optimistic', 'pessimistic'] as const).map((wanted) =>
    rounds.find(({ way }) => way === wanted),
  );
  return (optimistic && pessimistic && comparison(optimistic, pessimistic)) ?? roundVerdict(newest);
}

function comparison(optimistic: RaceRound, pessimistic: RaceRound): FigureVerdict | null {
  if (optimistic.last === null || pessimistic.last === null) return null;
  const first = optimistic.outcome.kind;
  const second = pessimistic.outcome.kind;
  if (
    first === 'committed' &&
    second === 'committed' &&
    optimistic.last.client === pessimistic.last.client
  )
    return verdict(
      rich(
        '{client} takes <strong>{plain}</strong> if it checks at the end, and <strong>{locked}</strong> if it locks first.',
        {
          client: pessimistic.last.client,
          plain: seconds(optimistic.last.to - optimistic.last.from),
          locked: seconds(pessimistic.last.to - pessimistic.last.from),
        },
      ),
      'commit',
      'commit',
    );
  const values = pairsWords(finalValues(optimistic));
  if (values === '' || values !== pairsWords(finalValues(pessimistic))) return null;
  if (first === 'wasted' && second === 'waited')
    return verdict(
      rich(
        'Either way, {values} in the end. The price is <strong>wasted work</strong> or <strong>a wait</strong>.',
        { values },
      ),
      'fault',
      'lock',
    );
  if (first === 'wasted' && second === 'committed')
    return verdict(
      rich(
        'Either way, {values} in the end. Only checking at the end <strong>wastes work</strong>.',
        { values },
      ),
      'fault',
    );
  if (first === 'committed' && second === 'waited')
    return verdict(
      rich('Either way, {values} in the end. Only locking first causes <strong>a wait</strong>.', {
        values,
      }),
      'lock',
    );
  return null;
}

function roundVerdict(round: RaceRound): FigureVerdict {
  const { outcome } = round;
  const values = pairsWords(finalValues(round));
  const now = values === '' ? '' : t('Now {values}.', { values });
  switch (outcome.kind) {
    case 'idle':
      return verdict(
        values === ''
          ? rich('No transaction has begun yet.')
          : rich('At the start, {values}.', { values }),
      );
    case 'running':
      return verdict(rich('No key has changed yet.'));
    case 'holding':
      return verdict(
        rich(
          '{keys} {count, plural, one {is} other {are}} <strong>locked</strong>, so no other transaction can change {count, plural, one {it} other {them}}.',
          { keys: listed(outcome.keys.map(shown)), count: outcome.keys.length },
        ),
        'lock',
      );
    case 'unanswered':
      return verdict(
        rich('{client} gets <strong>no answer</strong>, and tries again.', {
          client: outcome.client,
        }),
        'lock',
      );
    case 'torn':
      return verdict(
        rich('<strong>Only a part</strong> of {txn} happened. {now}', {
          txn: txnWords(outcome),
          now,
        }),
        'fault',
      );
    case 'failed':
      return verdict(
        rich('{client} reports <strong>a failure</strong>. {now}', { client: outcome.actor, now }),
        'fault',
      );
    case 'anomaly':
      return verdict(
        rich('<strong>{what}</strong> No serial order fits.', {
          what: anomalyWords(outcome.anomaly)[0],
        }),
        'fault',
      );
    case 'deadlock':
      return afterDeadlock(outcome);
    case 'waiting':
      return verdict(
        rich('{client} <strong>waits</strong> for the lock on {key}.', {
          client: outcome.actor,
          key: shown(outcome.key),
        }),
        'lock',
      );
    case 'died':
      return afterDeath(outcome, outcome.outcome, now);
    case 'unknown':
      return afterSilence(outcome.client, outcome.outcome);
    case 'wasted':
      return verdict(
        rich('{client} <strong>throws away {time}</strong> of work. {now}', {
          client: outcome.actor,
          time: seconds(outcome.time),
          now,
        }),
        'fault',
      );
    case 'waited':
      // A deadlock needs at least two keys. With a single key, there is no need to explain why none occurred.
      if (round.keys.length > 1 && waitsWithoutLock(outcome.actor, round))
        return verdict(
          rich(
            '{client} <strong>waits {time}</strong>, but holds no lock yet. So nobody waits for it: no cycle.',
            { client: outcome.actor, time: seconds(outcome.time) },
          ),
          'lock',
        );
      return verdict(
        rich('{client} <strong>waits {time}</strong>, and need not start over. {now}', {
          client: outcome.actor,
          time: seconds(outcome.time),
          now,
        }),
        'lock',
      );
    case 'read':
      return verdict(
        rich(
          '{clients} {count, plural, one {has} other {have}} read <strong>{read}</strong>. {now}',
          {
            clients: listed(outcome.actors),
            count: outcome.actors.length,
            read: pairsWords(outcome.values.slice(0, 2)),
            now: pairsWords(outcome.values) === values ? '' : now,
          },
        ),
        'replication',
      );
    case 'committed':
      return verdict(
        rich(
          '{clients} <strong>{count, plural, one {commits} other {commit}}</strong> without a conflict. {now}',
          { clients: listed(outcome.actors), count: outcome.actors.length, now },
        ),
        'commit',
      );
  }
}

function afterDeadlock(outcome: Extract<RoundOutcome, { kind: 'deadlock' }>): FigureVerdict {
  const { actor: client, hasGivenUp, rival } = outcome;
  if (hasGivenUp)
    return verdict(
      rich('{client} has given up its locks, so <strong>the deadlock is over</strong>.', {
        client,
      }),
      'commit',
    );
  return verdict(
    rival === null
      ? rich('<strong>Deadlock</strong>: {client} is refused, or it would wait forever.', {
          client,
        })
      : rich(
          '<strong>Deadlock</strong>: {rival} waits for {client}, and {client} would wait for {rival}. So {client} is refused.',
          { client, rival },
        ),
    'fault',
  );
}

function afterDeath(subject: RaceSubject, status: RaceTxnStatus, now: string): FigureVerdict {
  const { client } = subject;
  const txn = txnWords(subject);
  switch (status) {
    case 'untouched':
      return verdict(rich('{client} died before it locked anything. {now}', { client, now }));
    case 'locked':
      return verdict(
        rich('{client} is dead, and <strong>a lock remains</strong>.', { client }),
        'lock',
      );
    case 'committed':
      return verdict(
        rich(
          '{client} died <strong>after the commit</strong>, and <strong>a lock remains</strong>.',
          { client },
        ),
        'commit',
        'lock',
      );
    case 'undone':
      return verdict(rich('{txn} is <strong>undone</strong>. {now}', { txn, now }), 'fault');
    case 'finished':
      return verdict(rich('{txn} is <strong>complete</strong>. {now}', { txn, now }), 'commit');
  }
}

function afterSilence(client: NodeId, status: RaceTxnStatus): FigureVerdict {
  const isCommitted = status === 'committed' || status === 'finished';
  const parts = isCommitted
    ? rich(
        '{client} <strong>cannot know</strong> that its transaction <strong>is committed</strong>.',
        { client },
      )
    : rich(
        '{client} <strong>cannot know</strong> that its transaction <strong>is not committed</strong>.',
        { client },
      );
  return verdict(parts, 'lock', isCommitted ? 'commit' : 'fault');
}
