// Narrates two transfers that compete for the same key.

import { paragraph, t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { operation } from '../../topics/cluster/selectors.ts';
import type { Operation } from '../../state/clients.ts';
import { listed, shown } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { attemptsOf } from '../../topics/transactions/transaction.ts';
import { keysWord, nameWord } from '../../topics/transactions/txn-words.ts';
import { ongoing, narrating, type Claim, type NarrationKind, type Story } from './narration.ts';
import { isSound } from './cluster-problems.ts';

const accountsOf = ({ request }: Operation): Bytes[] =>
  request.type === 'move' ? [request.from, request.to] : [];

/** The normal phases of a transfer. Any other event in either transfer takes priority over narrating their conflict. */
const ORDINARY: ReadonlySet<NarrationKind> = new Set([
  'reading',
  'locking',
  'locked',
  'lock-wait',
  'starting-over',
  'committed',
  'finished',
]);

/** Finds the first clash between clients: a past (`waited`) or current (`waits`) lock wait, or a write conflict. */
function firstConflict(
  attempts: readonly TrackedTxn[],
): { key: Bytes; loser: TrackedTxn; holder: TrackedTxn } | undefined {
  return attempts
    .flatMap((loser) => {
      const { waited, waits, conflict } = loser;
      const refusal = conflict && {
        key: conflict.key,
        lockTs: conflict.startTs,
        since: conflict.at,
      };
      return [...waited, waits, refusal].flatMap((encounter) => {
        const holder = attempts.find(({ startTs }) => startTs === encounter?.lockTs);
        return encounter && holder && holder.client !== loser.client
          ? { ...encounter, loser, holder }
          : [];
      });
    })
    .toSorted((a, b) => a.since - b.since)[0];
}

/** Narrates `clientOp` together with the latest request of another client, if both are transfers that overlap. */
export function conflictStory(
  world: World,
  clientOp: Operation,
  storyOf: (each: Operation) => Story | null,
): Story | null {
  const rivalCommand = world.deeds.list.findLast(
    ({ command }) => command.type === 'request' && command.client !== clientOp.client,
  );
  const rival = operation(world, rivalCommand?.op ?? -1);
  if (rival === null || (rival.endedAt ?? Infinity) <= clientOp.startedAt) return null;
  const shared = accountsOf(rival).filter((key) => accountsOf(clientOp).includes(key));
  if (shared.length === 0) return null;
  const both = [rival, clientOp];
  const stories = both.flatMap((each) => storyOf(each) ?? []);
  if (stories.length < 2) return stories.find(({ narration }) => narration.pace !== 'rest') ?? null;
  const busy = stories.filter(({ narration }) => narration.pace !== 'rest');
  const unusual = stories.filter(({ narration }) => !ORDINARY.has(narration.kind));
  const until = Math.max(...stories.map((story) => story.until));
  const urgent = unusual.find((story) => busy.includes(story)) ?? busy[0] ?? unusual[0];
  if (urgent !== undefined && unusual.length > 0) return { narration: urgent.narration, until };
  const clash = firstConflict(both.flatMap((each) => attemptsOf(world, each)));
  const retriers = both
    .filter((each) => attemptsOf(world, each).length > 1)
    .map(({ client }) => client);
  const claims: Claim[] = stories.flatMap(({ narration }) => narration.claims);
  if (clash !== undefined)
    claims.push({
      type: 'met',
      startTs: clash.loser.startTs,
      key: clash.key,
      holder: clash.holder.startTs,
    });
  const key = shown(clash?.key ?? '');
  const count = retriers.length;
  const clients = count > 0 ? listed(retriers) : (clash?.loser.client ?? '');
  if (busy.length === 0) {
    const narrateAs = narrating('both-finished', 'rest', claims);
    const narration = narrateAs(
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
    return { narration, until };
  }
  const pace = busy.some(({ narration }) => narration.pace === 'watch') ? 'watch' : 'wait';
  const ongoingAs = (kind: NarrationKind, what: string, then: string): Story =>
    ongoing(narrating(kind, pace, claims)(what, then));
  if (clash === undefined)
    return ongoingAs(
      'racing',
      t('Two transfers run at once.'),
      t('{clients} both want to change {keys}, but a key can have only one lock.', {
        clients: listed(both.map(({ client }) => client)),
        keys: keysWord(shared),
      }),
    );
  if (count > 0)
    return ongoingAs(
      'starting-over',
      t('{clients} {count, plural, one {starts} other {start}} over.', { clients, count }),
      t(
        'Going on with the old balances could undo the other transfer. The new attempt reads them again.',
      ),
    );
  return ongoingAs(
    'lock-wait',
    t('{holder} locked {key} first.', { holder: nameWord(clash.holder.name), key }),
    t('{client} has to wait or start over, or it would overwrite a change that it has not seen.', {
      client: nameWord(clash.loser.name),
    }),
  );
}
