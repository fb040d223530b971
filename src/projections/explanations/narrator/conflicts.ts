// Narrates two transfers that compete for the same key.

import { paragraph, t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { operation } from '../../topics/cluster/questions.ts';
import type { Operation } from '../../state/clients.ts';
import { listed, shown } from '../../state/format.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { attemptsOf } from '../../topics/transactions/transaction.ts';
import { keysWord } from '../../topics/transactions/txn-words.ts';
import { going, telling, type Claim, type Kind, type Story } from './told.ts';
import { isSound } from './troubles.ts';

const accountsOf = ({ request }: Operation): Bytes[] =>
  request.type === 'move' ? [request.from, request.to] : [];

/** Anything else that happens to one of the two matters more than their conflict. */
const ORDINARY: ReadonlySet<Kind> = new Set([
  'reading',
  'locking',
  'locked',
  'lock-wait',
  'starting-over',
  'committed',
  'finished',
]);

/** The first time that one of these transactions conflicted with another client's. */
function firstClash(
  attempts: readonly Transaction[],
): { key: Bytes; loser: Transaction; holder: Transaction } | undefined {
  return attempts
    .flatMap((loser) => {
      const { waited, waits, conflict } = loser;
      const refusal = conflict && {
        key: conflict.key,
        lockTs: conflict.startTs,
        since: conflict.at,
      };
      return [...waited, waits, refusal].flatMap((met) => {
        const holder = attempts.find(({ startTs }) => startTs === met?.lockTs);
        return met && holder && holder.client !== loser.client ? { ...met, loser, holder } : [];
      });
    })
    .toSorted((a, b) => a.since - b.since)[0];
}

export function conflictStory(
  world: World,
  asked: Operation,
  storyOf: (each: Operation) => Story | null,
): Story | null {
  const before = world.deeds.list.findLast(
    ({ command }) => command.type === 'request' && command.client !== asked.client,
  );
  const rival = operation(world, before?.op ?? -1);
  if (rival === null || (rival.endedAt ?? Infinity) <= asked.startedAt) return null;
  const shared = accountsOf(rival).filter((key) => accountsOf(asked).includes(key));
  if (shared.length === 0) return null;
  const both = [rival, asked];
  const stories = both.flatMap((each) => storyOf(each) ?? []);
  if (stories.length < 2) return stories.find(({ told }) => told.pace !== 'rest') ?? null;
  const busy = stories.filter(({ told }) => told.pace !== 'rest');
  const troubled = stories.filter(({ told }) => !ORDINARY.has(told.kind));
  const until = Math.max(...stories.map((story) => story.until));
  const urgent = troubled.find((story) => busy.includes(story)) ?? busy[0] ?? troubled[0];
  if (urgent !== undefined && troubled.length > 0) return { told: urgent.told, until };
  const clash = firstClash(both.flatMap((each) => attemptsOf(world, each)));
  const repeaters = both
    .filter((each) => attemptsOf(world, each).length > 1)
    .map(({ client }) => client);
  const claims: Claim[] = stories.flatMap(({ told }) => told.claims);
  if (clash !== undefined)
    claims.push({
      type: 'met',
      startTs: clash.loser.startTs,
      key: clash.key,
      holder: clash.holder.startTs,
    });
  const key = shown(clash?.key ?? '');
  const count = repeaters.length;
  const clients = count > 0 ? listed(repeaters) : (clash?.loser.client ?? '');
  if (busy.length === 0) {
    const told = telling(
      'both-finished',
      'rest',
      claims,
    )(
      t('Both transfers went through.'),
      paragraph([
        clash === undefined
          ? t('One came after the other.')
          : t(
              'They had a conflict over {key}, so {clients} {count, plural, =0 {waited} other {started over}}.',
              { key, clients, count },
            ),
        isSound(world) ? t('No money is lost.') : null,
      ]),
    );
    return { told, until };
  }
  const pace = busy.some(({ told }) => told.pace === 'watch') ? 'watch' : 'wait';
  if (clash === undefined)
    return going(
      telling(
        'racing',
        pace,
        claims,
      )(
        t('Two transfers run at once.'),
        t('{clients} both want to change {keys}, but a key can have only one lock.', {
          clients: listed(both.map(({ client }) => client)),
          keys: keysWord(shared),
        }),
      ),
    );
  return going(
    count > 0
      ? telling(
          'starting-over',
          pace,
          claims,
        )(
          t('{clients} {count, plural, one {starts} other {start}} over.', { clients, count }),
          t(
            'Going on with the old balances could undo the other transfer. The new attempt reads them again.',
          ),
        )
      : telling(
          'lock-wait',
          pace,
          claims,
        )(
          t('{holder} locked {key} first.', { holder: clash.holder.name, key }),
          t(
            '{client} has to wait or start over, or it would overwrite a change that it has not seen.',
            { client: clash.loser.name },
          ),
        ),
  );
}
