// The summary below the Race figure: the latest round's outcome, or a comparison of optimistic and pessimistic rounds.

import { rich, t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { listed, seconds, shown } from '../../../state/format.ts';
import { anomalyWords } from '../../../topics/attempts/verdict-words.ts';
import { asFault, asSuccess, asWarning, verdict, type FigureVerdict } from '../kit/figure.ts';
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
  const optimistic = rounds.find(({ mode }) => mode === 'optimistic');
  const pessimistic = rounds.find(({ mode }) => mode === 'pessimistic');
  return (optimistic && pessimistic && comparison(optimistic, pessimistic)) ?? roundVerdict(newest);
}

function comparison(optimistic: RaceRound, pessimistic: RaceRound): FigureVerdict | null {
  if (optimistic.last === null || pessimistic.last === null) return null;
  const first = optimistic.outcome.kind;
  const second = pessimistic.outcome.kind;
  const isSameClient = optimistic.last.client === pessimistic.last.client;
  if (first === 'committed' && second === 'committed' && isSameClient)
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
    return asFault(
      rich(
        'Either way, {values} in the end. Only checking at the end <strong>wastes work</strong>.',
        { values },
      ),
    );
  if (first === 'committed' && second === 'waited')
    return asWarning(
      rich('Either way, {values} in the end. Only locking first causes <strong>a wait</strong>.', {
        values,
      }),
    );
  return null;
}

function roundVerdict(round: RaceRound): FigureVerdict {
  const { outcome } = round;
  const values = pairsWords(finalValues(round));
  const now = values === '' ? '' : t('Now {values}.', { values });
  const actor = 'actor' in outcome ? outcome.actor : '';
  const time = 'time' in outcome ? seconds(outcome.time) : '';
  switch (outcome.kind) {
    case 'idle':
      if (values === '') return verdict(rich('No transaction has begun yet.'));
      return verdict(rich('At the start, {values}.', { values }));
    case 'running':
      return verdict(rich('No key has changed yet.'));
    case 'holding':
      return asWarning(
        rich(
          '{keys} {count, plural, one {is} other {are}} <strong>locked</strong>, so no other transaction can change {count, plural, one {it} other {them}}.',
          { keys: listed(outcome.keys.map(shown)), count: outcome.keys.length },
        ),
      );
    case 'unanswered':
      return asWarning(
        rich('{client} gets <strong>no answer</strong>, and tries again.', {
          client: outcome.client,
        }),
      );
    case 'torn':
      return asFault(
        rich('<strong>Only a part</strong> of {txn} happened. {now}', {
          txn: txnWords(outcome),
          now,
        }),
      );
    case 'failed':
      return asFault(
        rich('{client} reports <strong>a failure</strong>. {now}', { client: actor, now }),
      );
    case 'anomaly': {
      const [what] = anomalyWords(outcome.anomaly);
      return asFault(rich('<strong>{what}</strong> No serial order fits.', { what }));
    }
    case 'deadlock':
      return afterDeadlock(outcome);
    case 'waiting':
      return asWarning(
        rich('{client} <strong>waits</strong> for the lock on {key}.', {
          client: actor,
          key: shown(outcome.key),
        }),
      );
    case 'died':
      return afterDeath(outcome, outcome.outcome, now);
    case 'unknown':
      return afterSilence(outcome.client, outcome.outcome);
    case 'wasted':
      return asFault(
        rich('{client} <strong>throws away {time}</strong> of work. {now}', {
          client: actor,
          time,
          now,
        }),
      );
    case 'waited':
      // A deadlock needs at least two keys. With a single key, there is no need to explain why none occurred.
      if (round.keys.length > 1 && waitsWithoutLock(actor, round))
        return asWarning(
          rich(
            '{client} <strong>waits {time}</strong>, but holds no lock yet. So nobody waits for it: no cycle.',
            { client: actor, time },
          ),
        );
      return asWarning(
        rich('{client} <strong>waits {time}</strong>, and need not start over. {now}', {
          client: actor,
          time,
          now,
        }),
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
      return asSuccess(
        rich(
          '{clients} <strong>{count, plural, one {commits} other {commit}}</strong> without a conflict. {now}',
          { clients: listed(outcome.actors), count: outcome.actors.length, now },
        ),
      );
  }
}

function afterDeadlock(outcome: Extract<RoundOutcome, { kind: 'deadlock' }>): FigureVerdict {
  const { actor: client, hasGivenUp, rival } = outcome;
  if (hasGivenUp)
    return asSuccess(
      rich('{client} has given up its locks, so <strong>the deadlock is over</strong>.', {
        client,
      }),
    );
  if (rival === null)
    return asFault(
      rich('<strong>Deadlock</strong>: {client} is refused, or it would wait forever.', { client }),
    );
  return asFault(
    rich(
      '<strong>Deadlock</strong>: {rival} waits for {client}, and {client} would wait for {rival}. So {client} is refused.',
      { client, rival },
    ),
  );
}

function afterDeath(subject: RaceSubject, status: RaceTxnStatus, now: string): FigureVerdict {
  const { client } = subject;
  const txn = txnWords(subject);
  switch (status) {
    case 'untouched':
      return verdict(rich('{client} died before it locked anything. {now}', { client, now }));
    case 'locked':
      return asWarning(rich('{client} is dead, and <strong>a lock remains</strong>.', { client }));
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
      return asFault(rich('{txn} is <strong>undone</strong>. {now}', { txn, now }));
    case 'finished':
      return asSuccess(rich('{txn} is <strong>complete</strong>. {now}', { txn, now }));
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
