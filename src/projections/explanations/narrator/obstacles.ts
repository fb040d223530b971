// Narrates how a fault affects a request, a split or a transaction that is in progress.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { isAlive, isPaused, leaderOf, termSpans } from '../../topics/cluster/selectors.ts';
import { pdNode } from '../../topics/cluster/pd-group.ts';
import { canTalk } from '../../topics/cluster/reach.ts';
import { nodeName, nodeNames } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { missingVoterSentence, missingVoterWords } from '../../topics/status/outage-words.ts';
import { lastLeadership } from '../../topics/status/region-status.ts';
import { regionOfKey } from '../../topics/transactions/key-lookup.ts';
import { lockedKeys } from '../../topics/transactions/transaction.ts';
import { keysWord } from '../../topics/transactions/txn-words.ts';
import { isFault } from './faults.ts';
import { withClaims, narrating, type Claim, type Narration } from './narration.ts';
import {
  isSound,
  isLeaderless,
  missingStores,
  outClaims,
  regionClaims,
  problemsOf,
} from './cluster-problems.ts';
import { faultOf } from '../../../sim/commands/all.ts';
import { hitsNode } from '../../../sim/commands/fault.ts';

export function leaderAwaited(world: World, region: RegionId, what: string): Narration {
  const old = missingStores(world).filter(
    (store) => store === lastLeadership(world, region)?.store,
  );
  const claims = [...regionClaims([region], 'vacant'), ...outClaims(world, old)];
  const then = paragraph([
    old.length === 0 ? null : missingVoterSentence(world, old),
    t('Every request needs a leader, so the stores have to elect one first.'),
  ]);
  return narrating('unled', 'wait', claims)(what, then);
}

/** Narrates a client that is paused or cannot reach the leader of one of these Regions. */
export function clientBlocked(
  world: World,
  client: NodeId,
  regions: readonly (RegionId | null)[],
): Narration | null {
  const claims = outClaims(world, [client]);
  if (isPaused(world, client)) {
    const what = missingVoterSentence(world, [client]);
    return narrating('blocked', 'rest', claims)(what, t('Its request goes on when it runs again.'));
  }
  const leader = regions
    .flatMap((id) => leaderOf(world, id ?? 0) ?? [])
    .find(({ store, region }) => !isLeaderless(world, region) && !canTalk(world, client, store));
  if (leader === undefined) return null;
  const { store, region } = leader;
  return narrating('blocked', 'wait', [...claims, { type: 'leads', store, region }])(
    t('{client} can’t reach {store}, the leader.', { client, store: nodeName(store) }),
    t('The link between them is cut. A client keeps trying for a while, and then gives up.'),
  );
}

export function pdCutOff(world: World, client: NodeId): Narration | null {
  if (canTalk(world, client, pdNode(world))) return null;
  const claims = outClaims(world, [client]);
  return narrating('blocked', 'wait', claims)(t('{client} can’t reach PD.', { client }));
}

/** Adds a note about any stores that the user took out after `since`, and whether work can go on without them. */
export function withFaultNote(world: World, since: Micros, narration: Narration): Narration {
  const faults = world.deeds.list
    .filter((issued) => issued.at >= since && isFault(issued))
    .flatMap(({ command }) => faultOf(command) ?? []);
  const out = missingStores(world).filter((store) =>
    faults.some((fault) => hitsNode(fault, store)),
  );
  if (out.length === 0) return narration;
  // Do not say that a majority is enough while a Region is still without a leader.
  const then =
    problemsOf(world).vacant.length > 0
      ? missingVoterSentence(world, out)
      : t('{trouble}, but each step needs only a majority of the stores.', {
          trouble: missingVoterWords(world, out),
        });
  return withClaims({ ...narration, then }, outClaims(world, out));
}

/** A key whose Region lost its leader before the transaction had finished with that key. */
export interface OrphanedKey {
  readonly key: Bytes;
  readonly hasDied: boolean;
  readonly old: NodeId;
  /** The next leader and the time of its election, or null if there is none yet. */
  readonly successor: { readonly store: NodeId; readonly at: Micros } | null;
  /** Whether the key's lock was committed to the Raft log before the next leader was elected. */
  readonly wasLocked: boolean;
  readonly claims: readonly Claim[];
}

/** A transaction, or a request that is about to begin one. */
export interface TxnInProgress {
  readonly client: NodeId;
  readonly since: Micros;
  readonly keys: readonly Bytes[];
  readonly isTransfer: boolean;
  readonly txn: TrackedTxn | null;
}

export function orphansOf(world: World, { keys, since, txn }: TxnInProgress): OrphanedKey[] {
  return keys.flatMap((key) => {
    const region = regionOfKey(world, key) ?? 0;
    const row = txn?.keys.find((each) => each.key === key);
    const keyDoneAt = row?.endedAt ?? Infinity;
    const spans = termSpans(world, region).filter(
      ({ leaderFrom }) => (leaderFrom ?? Infinity) < keyDoneAt,
    );
    // Pop the successor's term, unless the key is still waiting for a leader. The old leader's term is then last.
    const next = keyDoneAt === Infinity && isLeaderless(world, region) ? undefined : spans.pop();
    const { leader: old = null, leaderTo = null } = spans.at(-1) ?? {};
    const successor = next?.leader ? { store: next.leader, at: next.leaderFrom ?? 0 } : null;
    if (old === null || (successor !== null && successor.at <= since)) return [];
    const hasDied =
      world.deeds.list.some(
        ({ at, command }) => at === leaderTo && command.type === 'kill' && command.node === old,
      ) || !isAlive(world, old);
    if (!hasDied && !missingStores(world).includes(old)) return [];
    const claims: Claim[] = [
      { type: 'led', store: old, region, key },
      hasDied
        ? { type: 'died', node: old, since: leaderTo ?? 0 }
        : { type: 'node', node: old, is: 'out' },
      successor === null
        ? { type: 'region', region, is: 'vacant' }
        : { type: 'led', store: successor.store, region },
    ];
    const wasLocked = isSound(world) && (row?.lockedAt ?? Infinity) < (successor?.at ?? Infinity);
    return { key, old, hasDied, successor, wasLocked, claims };
  });
}

export const successorsOf = (orphans: readonly OrphanedKey[]): NodeId[] =>
  [...new Set(orphans.flatMap(({ successor }) => successor?.store ?? []))].toSorted();

/** Narrates a transaction from the moment one of its keys loses its leader until it makes progress again. */
export function leaderLost(world: World, work: TxnInProgress): Narration | null {
  const { client, txn, isTransfer } = work;
  const isDecided = txn !== null && txn.committedAt !== null;
  const orphans = orphansOf(world, work).filter(
    ({ key }) => !isDecided || lockedKeys(txn).includes(key),
  );
  const progressTimes =
    txn === null
      ? []
      : [txn.committedAt, txn.asked.at(-1)?.at, ...txn.keys.map(({ lockedAt }) => lockedAt)];
  const progressAt = Math.max(0, ...progressTimes.map((at) => at ?? 0));
  if (orphans.every(({ successor }) => successor !== null && successor.at < progressAt))
    return null;
  const claims = orphans.flatMap((each) => each.claims);
  const keys = keysWord(orphans.map(({ key }) => key));
  const count = orphans.length;
  const old = nodeNames([...new Set(orphans.map((each) => each.old))]);
  const areLocked = orphans.every(({ wasLocked }) => wasLocked);
  if (orphans.every(({ successor }) => successor !== null)) {
    const narrateAs = narrating('resumed', 'wait', claims);
    return narrateAs(
      orphans.some((each) => each.successor?.store === each.old)
        ? t('{keys} {count, plural, one {has} other {have}} a leader again.', { keys, count })
        : t('{stores} took over from {old}.', { stores: nodeNames(successorsOf(orphans)), old }),
      areLocked
        ? t(
            'The {count, plural, one {lock on {keys} is} other {locks on {keys} are}} still there. {client} only has to find the new leader.',
            { count, keys, client },
          )
        : t('{client} has to find the new leader, and ask again.', { client }),
    );
  }
  if (isDecided && isSound(world)) {
    const narrateAs = narrating('safe', 'wait', claims);
    return narrateAs(
      t(
        'The {isTransfer, select, true {transfer} other {commit}} is safe. {keys} {count, plural, one {waits} other {wait}} for a leader.',
        { isTransfer, keys, count },
      ),
      t(
        'It is committed, and losing {old} can’t undo that. The next leader finds the new value in the lock.',
        { old },
      ),
    );
  }
  const mustWait = isDecided || orphans.some(({ key }) => key === txn?.primary) || !areLocked;
  const narrateAs = narrating('key-leader-out', mustWait ? 'wait' : 'watch', claims);
  return narrateAs(
    count > 1
      ? t('{keys} lost their leader.', { keys })
      : t('{keys}’s leader {hasDied, select, true {died} other {is out of reach}}.', {
          keys,
          hasDied: orphans.every(({ hasDied }) => hasDied),
        }),
    areLocked
      ? t(
          '{count, plural, one {The lock is in the log, so the next leader has it.} other {The locks are in the log, so the next leader has them.}}',
          { count },
        )
      : t(
          'Nothing has changed yet. {client} will ask the next leader for whatever {old} has not confirmed.',
          { client, old },
        ),
  );
}
