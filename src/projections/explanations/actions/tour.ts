// Computes the current act of the home page's guided tour (elect, copy, split, lock) and its next step. Both are
// derived from the cluster's history and never stored, so they stay correct after a detour, an undo or a reload.

import { must } from '../../../base/assert.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { storeNode, type Micros, type NodeId } from '../../../tikv/ids.ts';
import { pdLeader } from '../../topics/cluster/pd-group.ts';
import {
  hasManyRegions,
  isAlive,
  openOperations,
  replicasOf,
  storesOf,
} from '../../topics/cluster/selectors.ts';
import { hasCuts } from '../../topics/cluster/reach.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { nodeNames, shown } from '../../state/format.ts';
import { type TrackedTxn, versionsOn } from '../../state/mvcc.ts';
import { operatorOn } from '../../state/pd.ts';
import { isRecovering } from '../../state/recovery.ts';
import { isSetupOp } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';
import { shortfallsOf } from '../../topics/status/availability.ts';
import { regionStatus } from '../../topics/status/region-status.ts';
import { leaderOfKey, regionOfKey } from '../../topics/transactions/key-lookup.ts';
import { txnState } from '../../topics/transactions/transaction.ts';
import { killLeaderWords } from './first-step.ts';
import { recoveryWithout, type RecoveryRequest } from './lost-majority.ts';
import { regionObstacle } from './obstacles.ts';
import type { TryRequest } from './offer.ts';
import { offerOf } from './offers.ts';
import { firstRepair } from './repair.ts';

export const TOUR_ACTS = ['elect', 'copy', 'split', 'lock'] as const;
export type TourAct = (typeof TOUR_ACTS)[number];

interface Labeled {
  readonly label: string;
  readonly hint: string;
}

export type TourStep =
  | (Labeled & { readonly type: 'command'; readonly command: Command })
  | (Labeled & { readonly type: 'try'; readonly request: TryRequest })
  /** The previous step is still playing out, so there is nothing to click. */
  | { readonly type: 'watch'; readonly label: string }
  /** A Region has lost its majority for good, which only unsafe recovery can repair. */
  | (Labeled & { readonly type: 'recover'; readonly recovery: RecoveryRequest })
  /** No tour step can run, and no command would repair the cluster. */
  | { readonly type: 'stuck'; readonly reason: string }
  | { readonly type: 'end' };

export interface Tour {
  /** The act that is in progress or has just ended, or null before the first act. */
  readonly act: TourAct | null;
  readonly step: TourStep;
  /** Set while a transfer holds its locks and no fault has been injected since it began. */
  readonly isLocked?: true;
}

/** Returns the tour's state. `isSettled` is false while the narrator is still describing the last action. */
export function tourOf(world: World, isSettled: boolean): Tour {
  const transfers = world.transactions.list.filter(isTransfer);
  if (transfers.some((txn) => txnState(txn) === 'done'))
    return { act: 'lock', step: { type: 'end' } };
  const transfer = transfers.at(-1);
  if (transfer !== undefined || isRequestOpen(world, 'move'))
    return lockAct(world, transfer, isSettled);
  const killedAt = leaderKilledAt(world);
  if (killedAt === null)
    return { act: null, step: repairStep(world) ?? electionStep(world) ?? killStep(world) };
  const writes = world.timeline.writes.filter(
    ({ op, startedAt }) => startedAt >= killedAt && !isSetupOp(world, op),
  );
  const isWriting = isRequestOpen(world, 'put') || isRequestOpen(world, 'commit');
  if (!writes.some(({ outcome }) => outcome === 'ok'))
    return isWriting
      ? { act: 'copy', step: watchStep(world, t('Copying…')) }
      : { act: 'elect', step: electionStep(world) ?? writeStep(world) };
  const isSplitting = hasManyRegions(world)
    ? !isSettled && isJustSplit(world)
    : operatorOn(world.pd, mapRegions(world)[0]?.id ?? 0)?.plan.kinds.includes('split');
  if (isSplitting) return { act: 'split', step: watchStep(world, t('Splitting…')) };
  // Repair the cluster first, because the last act kills a store and needs the others to be up.
  const recoveryStep = repairStep(world) ?? electionStep(world);
  return hasManyRegions(world)
    ? { act: 'split', step: recoveryStep ?? moveStep(world) }
    : { act: 'copy', step: recoveryStep ?? splitStep(world) };
}

const isTransfer = ({ reads, buffer }: TrackedTxn): boolean =>
  reads.length > 0 && buffer.length === 2;

const isRequestOpen = (world: World, type: ClientRequest['type']): boolean =>
  openOperations(world).some(
    ({ op, request }) => request.type === type && !isSetupOp(world, op) && !isLoadOp(op),
  );

/** How long the tour waits after a split for PD to spread the leaders. */
const SPLIT_SETTLE_TIME: Micros = 8_000_000;

const isJustSplit = ({ at, timeline }: World): boolean =>
  at < (timeline.splits.at(-1)?.at ?? 0) + SPLIT_SETTLE_TIME;

function leaderKilledAt({ timeline }: World): Micros | null {
  const spans = Object.values(timeline.terms).flat();
  const kill = timeline.faults.find(
    ({ at, command }) =>
      command.type === 'kill' &&
      spans.some(({ leader, leaderTo }) => leader === command.node && leaderTo === at),
  );
  return kill?.at ?? null;
}

const COMMIT_DELIVERY_TIME: Micros = 200_000;

function lockAct(world: World, transfer: TrackedTxn | undefined, isSettled: boolean): Tour {
  const key = transfer?.buffer.find(([each]) => each !== transfer.primary)?.[0] ?? '';
  const node = leaderOfKey(world, key);
  if (transfer !== undefined && node !== null && isReadyForKill(world, transfer)) {
    const label = t('Kill {key}’s leader', { key: shown(key) });
    const hint = t('Or pick any store, or the client');
    return {
      act: 'lock',
      step: { type: 'command', command: { type: 'kill', node }, label, hint },
      isLocked: true,
    };
  }
  const isCommitted = transfer !== undefined && txnState(transfer) === 'committed';
  // Wait briefly after the commit is sent, because it may still get through even if its client has just died.
  const mayCommit =
    transfer?.committedAt === null &&
    world.at < (transfer.committingAt ?? -Infinity) + COMMIT_DELIVERY_TIME;
  const isBusy = (['move', 'read', 'get'] as const).some((type) => isRequestOpen(world, type));
  if (mayCommit || isBusy || (isCommitted && !isSettled))
    return { act: 'lock', step: watchStep(world, t('Moving the money…')) };
  const step =
    repairStep(world) ??
    electionStep(world) ??
    (isCommitted ? finishStep(world, transfer.client, key) : moveStep(world));
  return { act: 'lock', step };
}

/** Suggests restarting the client that died after the commit point, and then a read to resolve the lock it left. */
function finishStep(world: World, client: NodeId, key: Bytes): TourStep {
  if (!isAlive(world, client))
    return {
      type: 'command',
      command: { type: 'restart', node: client },
      label: t('Bring {store} back', { store: client }),
      hint: t('It has forgotten the transfer'),
    };
  return tryStep(world, { type: 'request', client, request: { type: 'get', key } }, () => ({
    label: t('Read {name}', { name: shown(key) }),
    hint: t('See whether the money arrived'),
  }));
}

/** Whether to offer the kill step. It waits for followers to apply the lock, so that every store shows it. */
function isReadyForKill(world: World, txn: TrackedTxn): boolean {
  const isUndisturbed = (world.timeline.faults.at(-1)?.at ?? 0) < txn.begunAt;
  const isEverywhere = txn.keys.every(({ key, region }) =>
    replicasOf(world, region).every(
      ({ store }) => versionsOn(world.transactions, store, key)?.lock?.startTs === txn.startTs,
    ),
  );
  const state = txnState(txn);
  return isUndisturbed && (state === 'committing' || (state === 'locked' && isEverywhere));
}

function repairStep(world: World): TourStep | null {
  const found = firstRepair(world);
  return found && { type: 'command', ...found };
}

const blocked = (world: World, reason: string): TourStep =>
  isRecovering(world.recovery)
    ? { type: 'watch', label: t('Recovering…') }
    : (repairStep(world) ?? recoverStep(world) ?? { type: 'stuck', reason });

function recoverStep(world: World): TourStep | null {
  const recovery = recoveryWithout(world, ['destroyed']);
  if (recovery === null) return null;
  const hint = t('Go on without {stores}', { stores: nodeNames(recovery.stores.map(storeNode)) });
  return { type: 'recover', recovery, label: t('Recover…'), hint };
}

/** Returns a `watch` step, or a repair if a fault could block progress forever. A dead store alone needs no repair. */
function watchStep(world: World, label: string): TourStep {
  const [stopped] = shortfallsOf(world).stopped;
  const obstacle = stopped && regionObstacle(world, stopped.region.region.startKey);
  if (obstacle) return blocked(world, obstacle);
  const isHeldUp =
    pdLeader(world) === null ||
    hasCuts(world) ||
    Object.values(world.nodes).some(
      ({ status, diskFault }) => status === 'paused' || diskFault.type !== 'none',
    );
  return (isHeldUp ? repairStep(world) : null) ?? { type: 'watch', label };
}

function electionStep(world: World): TourStep | null {
  const regions = mapRegions(world);
  const areLed =
    regions.length > 0 && regions.every(({ id }) => regionStatus(world, id).kind === 'led');
  return areLed ? null : watchStep(world, t('Electing a leader…'));
}

function killStep(world: World): TourStep {
  const offer = offerOf(world, { type: 'kill' });
  if (!offer.ok) return blocked(world, offer.reason);
  return { type: 'command', command: must(offer.commands[0], 'a kill'), ...killLeaderWords() };
}

function tryStep(
  world: World,
  tryRequest: TryRequest,
  words: (requests: readonly ClientRequest[]) => Labeled,
): TourStep {
  const offer = offerOf(world, tryRequest);
  if (!offer.ok)
    return offer.isBrief ? watchStep(world, t('Waiting for PD…')) : blocked(world, offer.reason);
  const requests = offer.commands.flatMap((each) => (each.type === 'request' ? each.request : []));
  return { type: 'try', request: tryRequest, ...words(requests) };
}

const writeStep = (world: World): TourStep =>
  tryStep(world, { type: 'write', restartsStores: true }, (requests) => {
    const { key, value } = must(
      requests.find((each) => 'value' in each),
      'a write',
    );
    const down = storesOf(world).filter((store) => world.nodes[store]?.status === 'down');
    return {
      label: t('Write {key} = {value}', { key, value }),
      hint:
        down.length === 0
          ? t('See how it is copied')
          : t('And bring {stores} back', { stores: nodeNames(down) }),
    };
  });

const splitStep = (world: World): TourStep =>
  tryStep(world, { type: 'split' }, () => ({
    label: t('Split the data'),
    hint: t('So the stores share the work'),
  }));

const moveStep = (world: World): TourStep =>
  tryStep(world, { type: 'move' }, (requests) => {
    const { amount, from, to } = must(
      requests.find((each) => each.type === 'move'),
      'a transfer',
    );
    return {
      label: t('Move {amount} from {from} to {to}', { amount, from: shown(from), to: shown(to) }),
      hint:
        regionOfKey(world, from) === regionOfKey(world, to)
          ? t('One transaction, two keys')
          : t('One transaction, two Regions'),
    };
  });
