// Applies (folds) one journal record to a `World`, the cluster state that the page displays. A world changes only
// through records, each applied once and in journal order. The handlers store facts, never text for the reader.

import { AssertionFailed } from '../../base/assert.ts';
import { isSetup } from '../../sim/mark.ts';
import type { ClientEvent } from '../../tikv/client/event.ts';
import { isPdNode, PD_NODE, type Micros } from '../../tikv/ids.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord, LoomEvent, RecordId } from '../../sim/record.ts';
import { isSetupOp } from '../state/samples.ts';
import { foldCall, foldClient, foldLookup, foldServed } from './fold-clients.ts';
import { foldDeed, foldProposed, foldQueued, foldSaved } from './fold-deeds.ts';
import { foldDestroyLost, foldDestroyWrite, foldRangeDestroyed } from './fold-destroyed-ranges.ts';
import {
  foldDestroyed,
  foldMergedVersions,
  foldRemoved,
  foldSplitVersions,
  foldTimestamps,
  foldVersions,
} from './fold-mvcc.ts';
import { foldConverted, foldMarked, foldTwins } from './fold-samples.ts';
import { foldAbandoned, foldTransactions, foldTxnKeys } from './fold-transactions.ts';
import {
  noteClient,
  noteCommand,
  noteElection,
  noteMerge,
  notePd,
  noteSetup,
  noteSplit,
} from './fold-activity.ts';
import { foldMerge, foldMergeOrder, isTakenOver } from './fold-merge.ts';
import { foldHolds, foldNetwork, foldGeography } from './fold-network.ts';
import {
  foldLateRefusal,
  foldOrder,
  foldPd,
  foldPdDisk,
  foldPdDown,
  foldPdKilled,
} from './fold-pd.ts';
import { foldMemberLost, foldPdGroup } from './fold-pd-group.ts';
import { isPdGroup } from '../topics/cluster/pd-group.ts';
import { foldDisk, foldNode, foldStarted } from './fold-nodes.ts';
import { foldLockQueued, foldPending, foldPendingCall } from './fold-pending.ts';
import { foldProgram, foldProgramCut } from './fold-program.ts';
import { foldRaft, foldRaftstore } from './fold-raft.ts';
import { foldForced, foldLoss, foldOutdated } from './fold-recovery.ts';
import { foldSafeTs } from './fold-safe-ts.ts';
import { foldGenerated, foldInstalled, foldRecovered } from './fold-stored.ts';
import { logCommand, LOGGERS, type Logger } from './fold-txn-log.ts';
import type { IgnoredEvent } from './ignored.ts';
import { markFault } from './fold-timeline.ts';
import {
  countAnswer,
  countCopies,
  countOperation,
  countRetry,
  countStart,
  finishSeconds,
  foldDemand,
  foldProcessor,
  foldQueue,
} from './fold-traffic.ts';
import { followMessage, followProposal, followQueue } from './fold-load-waits.ts';
import { own, type Own } from '../state/copy-on-write.ts';
import { foldTrapMet, foldUndo } from './undo.ts';
import type { World } from '../state/world.ts';
import { withWrittenRule } from '../../tikv/rules/written-rules.ts';
import { geographyAfter } from '../../sim/cluster-after.ts';
import { withStore } from '../../sim/geography.ts';
import {
  noteCaughtUp,
  noteDiscarded,
  noteLocked,
  noteReceived,
  noteRefusedVote,
  noteRejectedPrewrite,
  noteRepair,
  noteSettled,
  noteTie,
} from './fold-turning-points.ts';

type EventOf<Type> = Extract<LoomEvent, { readonly type: Type }>;
type Fold<Event> = (world: Own<World>, at: Micros, id: RecordId, event: Event) => void;

/** Updates `world` to the state after `record`. Throws if a record is skipped or folded twice. */
export function foldRecord(world: Own<World>, record: JournalRecord): void {
  // Untranslated: this reports a bug in Loom.
  if (record.n !== world.records)
    throw new AssertionFailed(`record ${record.n} is folded where ${world.records} is due`);
  const { at, id, event } = record;
  finishSeconds(world, at);
  world.at = at;
  world.records += 1;
  if (event.type !== 'network/sent' && event.type !== 'network/delivered') world.changes += 1;
  if (event.type === 'command/given') foldCommand(world, record, event);
  else BY_TYPE.get(event.type)?.(world, at, id, event);
}

function foldCommand(
  world: Own<World>,
  { n, at, mark }: JournalRecord,
  event: EventOf<'command/given'>,
): void {
  const { command, op } = event;
  logCommand(world, event, mark);
  foldDeed(world, { at, record: n, command, op }, mark);
  if (mark?.isOpening || isSetup({ mark })) noteSetup(world, at, command, mark);
  else noteCommand(world, at, command);
  foldUndo(world, command);
  markFault(world, at, command, mark);
  noteRepair(world, at, command);
  foldRules(world, command);
  foldHolds(world, command);
  // PD may reject new labels for a store, so the store changes zones only on `pd/store-changed`.
  if (command.type !== 'pd') foldGeography(world, geographyAfter(world.geography, command));
  if (mark !== undefined && command.type === 'request' && op !== null)
    foldMarked(world, op, command.request, mark);
}

const inNode: Fold<Exclude<EventOf<`node/${string}`>, EventOf<'node/rule-asked'>>> = (
  world,
  at,
  _id,
  event,
) => foldNode(world, at, event);

/** Handles the events in which a node dies and loses its in-memory state. */
const inLostNode: Fold<EventOf<'node/killed' | 'node/destroyed' | 'node/panicked'>> = (
  world,
  at,
  _id,
  event,
) => {
  const { type, node } = event;
  foldNode(world, at, event);
  foldDestroyLost(world, at, node);
  if (type === 'node/destroyed') {
    foldDestroyed(world, node);
    delete own(world, world, 'stored')[node];
  }
  foldAbandoned(world, at, node);
  foldProgramCut(world, at, node);
  foldQueue(world, at, node, 0);
  foldDemand(world, at);
  if (!isPdNode(node)) return;
  if (isPdGroup(world)) foldMemberLost(world, at, node);
  else if (type === 'node/killed') foldPdKilled(world, at);
};

const inDisk: Fold<EventOf<`disk/${string}`>> = (world, at, { node }, event) => {
  foldDisk(world, at, node, event);
  foldDestroyWrite(world, at, node, event);
  if (node === PD_NODE) foldPdDisk(world, event);
};

const inRaft: Fold<EventOf<`raft/${string}`>> = (world, at, { node }, event) =>
  foldRaft(world, at, node, event);

const inVote: Fold<EventOf<`raft/${string}`>> = (world, at, { node }, event) => {
  foldRaft(world, at, node, event);
  noteTie(world, at, node, event.region);
};

const inReplica: Fold<EventOf<`raftstore/${string}`>> = (world, at, { node }, event) =>
  foldRaftstore(world, at, node, event);

/** Handles the events that change a replica's state and may also affect a Region merge. */
const inMerge: Fold<EventOf<`raftstore/${string}`>> = (world, at, { node }, event) => {
  foldMerge(world, at, node, event);
  foldRaftstore(world, at, node, event);
};

const inRecovery: Fold<
  EventOf<`raftstore/${'region-recreated' | 'region-salvaged' | 'members-edited'}`>
> = (world, _at, { node }, event) => {
  foldLoss(world, node, event);
  if (event.type !== 'raftstore/members-edited') foldRecovered(world, node, event);
};

const inProgram: Fold<EventOf<`client/outside-${string}`>> = (world, at, { node }, event) =>
  foldProgram(world, at, node, event);

const inClient: Fold<ClientEvent> = (world, at, { node }, event) =>
  foldClient(world, at, node, event);

const inLoad: Fold<ClientEvent> = (world, at, { node }, event) => {
  foldClient(world, at, node, event);
  foldDemand(world, at);
};

const inProcessor: Fold<EventOf<`cpu/${string}`>> = (world, at, { node }, event) => {
  foldProcessor(world, at, node, event);
  foldQueued(world, event);
  followQueue(world, at, event);
};

const inTransaction: Fold<ClientEvent> = (world, at, { node }, event) =>
  foldTransactions(world, at, node, event);

const inKeys: Fold<EventOf<`${'mvcc' | 'txn'}/${string}`>> = (world, at, { node }, event) => {
  foldTxnKeys(world, at, node, event);
  foldVersions(world, at, node, event);
};

const inPd: Fold<EventOf<`pd/${string}`>> = (world, at, { node }, event) => {
  notePd(world, at, node, event);
  foldMergeOrder(world, at, event);
  foldPd(world, at, event);
  if (isPdGroup(world)) foldPdGroup(world, at, node, event);
  foldTimestamps(world, event);
};

/** The handler for each event type. The compiler requires every event type to be listed here or in ignored.ts. */
const FOLDS: {
  readonly [Type in Exclude<LoomEvent['type'], IgnoredEvent | 'command/given'>]: Fold<
    EventOf<Type>
  >;
} = {
  'world/started': (world, at, _id, event) => foldStarted(world, at, event),

  'network/sent': (world, at, id, event) => {
    foldNetwork(world, at, id, event);
    foldPendingCall(world, at, event);
    foldCall(world, at, event);
    countAnswer(world, event);
    followMessage(world, event);
  },
  'network/delivered': foldNetwork,
  'network/lost': foldNetwork,
  'network/duplicated': foldNetwork,
  'network/held': foldNetwork,
  'network/rescheduled': foldNetwork,
  'network/cut': foldNetwork,
  'network/healed': foldNetwork,
  'network/link-set': foldNetwork,

  'node/joined': inNode,
  'node/paused': inNode,
  'node/resumed': inNode,
  'node/clock-set': inNode,
  'node/booted': (world, at, _id, event) => {
    foldNode(world, at, event);
    if (isPdNode(event.node) && !isPdGroup(world)) foldPdDown(world);
  },
  'node/killed': inLostNode,
  'node/destroyed': inLostNode,
  'node/panicked': inLostNode,
  'node/rule-asked': (world, _at, _id, { said, tikvSays }) => {
    world.hasStrayed ||= said !== tikvSays;
  },
  'cpu/queued': inProcessor,
  'cpu/served': inProcessor,
  'cpu/dropped': inProcessor,
  'cpu/copied': inProcessor,
  'disk/write-started': inDisk,
  'disk/durable': inDisk,
  'disk/fault-set': inDisk,

  'raft/became-leader': (world, at, { node }, event) => {
    noteElection(world, at, node, event);
    foldRaft(world, at, node, event);
  },
  'raft/became-follower': inRaft,
  'raft/became-pre-candidate': inRaft,
  'raft/became-candidate': inVote,
  'raft/voted': (world, at, id, event) => {
    noteRefusedVote(world, at, id.node, event);
    inVote(world, at, id, event);
  },
  'raft/vote-received': inRaft,
  'raft/timeout-set': inRaft,
  'raft/transfer-started': inRaft,
  'raft/transfer-aborted': inRaft,
  'raft/progress-changed': inRaft,
  'raft/appended': (world, at, { node }, event) => {
    noteReceived(world, node, event);
    foldRaft(world, at, node, event);
  },
  'raft/truncated': (world, at, { node }, event) => {
    noteDiscarded(world, at, node, event);
    foldRaft(world, at, node, event);
  },
  'raft/snapshot-restored': (world, at, { node }, event) => {
    noteDiscarded(world, at, node, { region: event.region, from: 0 });
    noteReceived(world, node, event);
    foldRaft(world, at, node, event);
  },
  'raft/persisted': inRaft,
  'raft/committed': inRaft,
  'raft/conf-changed': inRaft,

  'raftstore/peer-created': inReplica,
  'raftstore/entries-taken': (world, at, { node }, event) => {
    foldRaftstore(world, at, node, event);
    countCopies(world, node, event);
  },
  'raftstore/hard-state-written': inReplica,
  'raftstore/persisted': inReplica,
  'raftstore/applied': (world, at, { node }, event) => {
    foldRaftstore(world, at, node, event);
    noteCaughtUp(world, at, node);
  },
  'raftstore/hibernated': inReplica,
  'raftstore/woken': inReplica,
  'raftstore/log-compacted': inReplica,
  'raftstore/region-changed': inReplica,
  'raftstore/split-asked': inReplica,
  'raftstore/lease-changed': inReplica,
  'raftstore/snapshot-receiving': inReplica,
  'raftstore/snapshot-broken': inReplica,
  'raftstore/snapshot-installing': inReplica,
  'raftstore/store-started': inMerge,
  'raftstore/peer-started': inMerge,
  'raftstore/admin-proposed': inMerge,
  'raftstore/merge-prepared': inMerge,
  'raftstore/merge-rolled-back': (world, at, id, event) => {
    noteMerge(world, at, event);
    inMerge(world, at, id, event);
  },
  'raftstore/region-merged': (world, at, id, event) => {
    noteMerge(world, at, event);
    inMerge(world, at, id, event);
    foldMergedVersions(world, id.node, event);
  },
  'raftstore/region-split': (world, at, { node }, event) => {
    noteSplit(world, at, event);
    foldRaftstore(world, at, node, event);
    foldSplitVersions(world, node, event);
  },
  'raftstore/peer-destroyed': (world, at, { node }, event) => {
    foldMerge(world, at, node, event);
    if (event.reason === 'outdated') foldOutdated(world, node, event.region);
    if (!isTakenOver(world, node, event.region)) foldRemoved(world, node, event.region);
    foldRaftstore(world, at, node, event);
  },
  'raftstore/snapshot-generated': (world, _at, { node }, event) =>
    foldGenerated(world, node, event),
  'raftstore/snapshot-installed': (world, at, { node }, event) => {
    foldRaftstore(world, at, node, event);
    foldRemoved(world, node, event.region, event.index);
    foldInstalled(world, node, event.to);
    noteCaughtUp(world, at, node);
  },
  'raftstore/proposed': (world, _at, _id, event) => {
    foldProposed(world, event);
    followProposal(world, event);
  },
  'raftstore/read-served': (world, _at, { node }, event) => foldServed(world, node, event),
  'raftstore/order-received': (world, _at, { node }, event) => foldOrder(world, node, event),
  'raftstore/admin-refused': (world, _at, { node }, event) => foldLateRefusal(world, node, event),
  'raftstore/leader-forced': (world, _at, { node }, event) => {
    foldLoss(world, node, event);
    foldForced(world, node, event.region);
  },
  'raftstore/region-recreated': inRecovery,
  'raftstore/region-salvaged': inRecovery,
  'raftstore/members-edited': inRecovery,
  'raftstore/safe-ts-changed': foldSafeTs,
  'resolved-ts/resolved': foldSafeTs,
  'resolved-ts/stalled': foldSafeTs,

  'client/outside-sent': inProgram,
  'client/outside-answered': inProgram,
  'client/outside-unanswered': inProgram,
  'client/region-cached': inClient,
  'client/region-invalidated': inClient,
  'client/load-started': inLoad,
  'client/load-ended': inLoad,
  'client/trap-set': inClient,
  'client/op-started': (world, at, { node }, event) => {
    foldClient(world, at, node, event);
    foldTransactions(world, at, node, event);
    foldTwins(world, event.request);
    countStart(world, event);
  },
  'client/stale-ts-chosen': inClient,
  'client/routed': inClient,
  'client/backed-off': (world, at, { node }, event) => {
    foldClient(world, at, node, event);
    foldPending(world, at, node, event);
    countRetry(world, event);
  },
  'client/txn-cleaning': (world, at, { node }, event) => foldPending(world, at, node, event),
  'client/op-ended': (world, at, { node }, event) => {
    foldClient(world, at, node, event);
    foldTransactions(world, at, node, event);
    foldSaved(world, event.op);
    countOperation(world, at, node, event);
    if (!isSetupOp(world, event.op)) noteClient(world, at, node, event);
    else if (event.outcome.status === 'ok') foldConverted(world, node);
  },
  'client/trap-met': (world, at, { node }, event) => {
    foldTransactions(world, at, node, event);
    noteClient(world, at, node, event);
    foldTrapMet(world, node);
    markFault(world, at, { type: 'kill', node });
  },
  'client/read-ts-chosen': (world, at, { node }, event) => {
    foldClient(world, at, node, event);
    foldTransactions(world, at, node, event);
  },
  'client/commit-held': inTransaction,
  'client/commit-continued': inTransaction,
  'client/txn-begun': inTransaction,
  'client/txn-buffered': inTransaction,
  'client/txn-locking': inTransaction,
  'client/txn-prewriting': inTransaction,
  'client/txn-fell-back': inTransaction,
  'client/txn-committing': inTransaction,
  'client/txn-ended': inTransaction,
  'client/lock-met': inTransaction,
  'client/lock-settled': (world, at, { node }, event) => {
    foldTransactions(world, at, node, event);
    foldPending(world, at, node, event);
    noteSettled(world, at, node, event);
  },

  'mvcc/lock-written': (world, at, id, event) => {
    inKeys(world, at, id, event);
    noteLocked(world, at, Number(event.startTs));
  },
  'mvcc/lock-removed': inKeys,
  'mvcc/write-written': inKeys,
  'mvcc/write-removed': inKeys,
  'mvcc/value-written': inKeys,
  'mvcc/value-removed': inKeys,
  'mvcc/range-deleted': inKeys,
  'raftstore/range-destroyed': (world, at, { node }, event) =>
    foldRangeDestroyed(world, at, node, event),
  'mvcc/key-read': inKeys,
  'txn/status-checked': inKeys,
  'txn/locks-resolved': inKeys,
  'txn/secondaries-checked': inKeys,
  'txn/lock-wait-started': (world, at, id, event) => {
    inKeys(world, at, id, event);
    foldLockQueued(world, at, event);
  },
  'txn/lock-wait-ended': inKeys,
  'txn/deadlock-found': inKeys,
  'txn/prewrite-rejected': (world, at, id, event) => {
    inKeys(world, at, id, event);
    noteRejectedPrewrite(world, at, id.node, event);
  },

  'pd/bootstrapped': inPd,
  'pd/store-changed': (world, at, id, event) => {
    inPd(world, at, id, event);
    foldGeography(world, withStore(world.geography, event.store));
  },
  'pd/store-measured': inPd,
  'pd/region-learned': inPd,
  'pd/region-measured': inPd,
  'pd/recovery-stage': inPd,
  'pd/regions-forgotten': inPd,
  'pd/regions-replaced': inPd,
  'pd/schedulers-changed': inPd,
  'pd/config-changed': inPd,
  'pd/command-refused': inPd,
  'pd/tso-bound-saved': inPd,
  'pd/tso-given': inPd,
  'pd/resolved-ts-reported': inPd,
  'pd/safe-point-moved': inPd,
  'pd/operator-created': inPd,
  'pd/operator-started': inPd,
  'pd/operator-step-finished': inPd,
  'pd/operator-ended': inPd,
  'pd/member-changed': inPd,
  'pd/lease-awaited': inPd,
  'pd/became-leader': inPd,
  'pd/stepped-down': inPd,
  'pd/state-loaded': inPd,
  'pd/region-answered': (world, at, _id, { to }) => foldLookup(world, at, to),
};

/**
 * `FOLDS` as a map, with `LOGGERS` added. The cast is needed because the compiler cannot tell that a handler looked up by an event's type
 * accepts that event.
 */
const BY_TYPE = new Map(Object.entries(FOLDS)) as Map<string, Fold<LoomEvent>>;

for (const [type, log] of Object.entries(LOGGERS) as [string, Logger<LoomEvent>][]) {
  const fold = BY_TYPE.get(type);
  BY_TYPE.set(type, (world, at, id, event) => {
    log(world, id.node, event);
    fold?.(world, at, id, event);
  });
}

/** Applies a command that changes a setting, switches a rule off or on, or replaces a rule with a student's version. */
function foldRules(world: Own<World>, command: Command): void {
  if (command.type === 'config-set')
    world.settings = { ...world.settings, [command.name]: command.value };
  if (command.type === 'write-rule') world.written = withWrittenRule(world.written, command);
  if (command.type !== 'mutate') return;
  const others = world.broken.filter((rule) => rule !== command.rule);
  world.broken = command.on ? [...others, command.rule] : others;
}
