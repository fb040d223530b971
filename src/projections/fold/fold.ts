// Applies (folds) one journal record to a `World`, the cluster state that the page displays. A world changes only
// through records, each applied once and in journal order. The handlers store facts, never text for the reader.

import { AssertionFailed } from '../../base/assert.ts';
import { isSetup } from '../../sim/mark.ts';
import type { ClientEvent } from '../../tikv/client/event.ts';
import { isPdNode, PD_NODE, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { Command } from '../../sim/command.ts';
import type { EventOfType, JournalRecord, LoomEvent } from '../../sim/record.ts';
import { foldHidden } from './fold-hidden.ts';
import { isSetupOp } from '../state/samples.ts';
import { foldPlainWrite, foldCall, foldClient, foldLookup, foldServed } from './fold-clients.ts';
import { foldUserCommand, foldProposed, foldQueued, foldSaved } from './fold-user-commands.ts';
import { foldDestroyLost, foldDestroyWrite, foldRangeDestroyed } from './fold-destroyed-ranges.ts';
import {
  foldDestroyed,
  foldMergedVersions,
  foldRangeGone,
  foldRemoved,
  foldSplitVersions,
  foldTimestamps,
  foldVersions,
} from './fold-mvcc.ts';
import {
  foldConverted,
  foldKindWritten,
  foldMarked,
  foldSampleUse,
  foldRawDuplicates,
} from './fold-samples.ts';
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
import { holdsAfter } from '../topics/network/holds.ts';
import { foldGeography, foldNetwork, foldSend } from './fold-network.ts';
import {
  foldLateRefusal,
  foldRefusedSplit,
  foldOrder,
  foldPd,
  foldPdDisk,
  foldPdDown,
  foldPdKilled,
  foldTransferWon,
} from './fold-pd.ts';
import { foldMemberLost, foldPdGroup } from './fold-pd-group.ts';
import { isPdGroup } from '../topics/cluster/pd-group.ts';
import { foldDisk, foldNode, foldStarted } from './fold-nodes.ts';
import { foldLockQueued, foldPending, foldPendingCall } from './fold-pending.ts';
import { foldProgram, foldProgramCut } from './fold-program.ts';
import { markLeaderMove } from './fold-moves.ts';
import { foldRaft, foldRaftstore, foldVoteRequest } from './fold-raft.ts';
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
import { own, type Writable } from '../state/copy-on-write.ts';
import { foldTrapMet, foldUndo } from './undo.ts';
import type { World } from '../state/world.ts';
import { withWrittenRule } from '../../tikv/rules/written-rules.ts';
import { foldTuning } from './fold-tuning.ts';
import { geographyAfter } from '../../sim/cluster-after.ts';
import { withStore } from '../../sim/geography.ts';
import {
  noteCaughtUp,
  noteSnapshotNeed,
  noteDiscarded,
  noteLocked,
  noteReceived,
  noteRefusedVote,
  noteRejectedPrewrite,
  noteRepair,
  noteSettled,
  noteTie,
} from './fold-turning-points.ts';

type Fold<Event> = (world: Writable<World>, at: Micros, node: NodeId, event: Event) => void;

/** Updates `world` to the state after `record`. Throws if a record is skipped or applied twice. */
export function foldRecord(world: Writable<World>, record: JournalRecord): void {
  // Untranslated: this reports a bug in Loom.
  if (record.n !== world.records)
    throw new AssertionFailed(`record ${record.n} is folded where ${world.records} is due`);
  const { at, id, event } = record;
  finishSeconds(world, at);
  world.at = at;
  world.records += 1;
  if (event.type !== 'network/sent' && event.type !== 'network/delivered') world.changes += 1;
  if (event.type === 'command/given') foldCommand(world, record, event);
  else if (event.type === 'network/sent') foldSent(world, record, event);
  else BY_TYPE.get(event.type)?.(world, at, id.node, event);
}

function foldCommand(
  world: Writable<World>,
  { n, at, mark }: JournalRecord,
  event: EventOfType<'command/given'>,
): void {
  const { command, op } = event;
  logCommand(world, event, mark);
  foldUserCommand(world, { at, record: n, command, op }, mark);
  foldHidden(world, at, command, mark);
  if (mark?.isOpening || isSetup({ mark })) noteSetup(world, at, command, mark);
  else noteCommand(world, at, command);
  foldUndo(world, command);
  markFault(world, at, command, mark);
  noteRepair(world, at, command);
  foldRules(world, command);
  if (command.type === 'tune') foldTuning(world, at, command);
  world.holds = holdsAfter(world.holds, command);
  // Skip PD commands, because PD may reject a store's new labels. The store changes zones only on `pd/store-changed`.
  if (command.type !== 'pd') foldGeography(world, geographyAfter(world.geography, command));
  if (command.type === 'request') foldSampleUse(world, command.request, mark);
  if (mark !== undefined && command.type === 'request' && op !== null)
    foldMarked(world, op, command.request, mark);
}

function foldSent(
  world: World,
  { at, id }: JournalRecord,
  event: EventOfType<'network/sent'>,
): void {
  foldSend(world, at, id, event);
  foldVoteRequest(world, event);
  foldPendingCall(world, at, event);
  foldCall(world, at, event);
  countAnswer(world, event);
  followMessage(world, event);
}

type NodeLoss = EventOfType<'node/killed' | 'node/destroyed' | 'node/panicked'>;

/** Handles the events in which a node dies and loses its in-memory state. */
const onNodeLost: Fold<NodeLoss> = (world, at, _node, event) => {
  const { type, node } = event;
  foldNode(world, at, node, event);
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

const onDisk: Fold<EventOfType<`disk/${string}`>> = (world, at, node, event) => {
  foldDisk(world, at, node, event);
  foldDestroyWrite(world, at, node, event);
  if (node === PD_NODE) foldPdDisk(world, event);
};

const onVote: Fold<EventOfType<`raft/${string}`>> = (world, at, node, event) => {
  foldRaft(world, at, node, event);
  noteTie(world, at, node, event.region);
};

/** Handles the events that change a replica's state and may also affect a Region merge. */
const onMerge: Fold<EventOfType<`raftstore/${string}`>> = (world, at, node, event) => {
  foldMerge(world, at, node, event);
  foldRaftstore(world, at, node, event);
};

const onRecovery: Fold<
  EventOfType<`raftstore/${'region-recreated' | 'region-salvaged' | 'members-edited'}`>
> = (world, _at, node, event) => {
  foldLoss(world, node, event);
  if (event.type !== 'raftstore/members-edited') foldRecovered(world, node, event);
};

const onLoad: Fold<ClientEvent> = (world, at, node, event) => {
  foldClient(world, at, node, event);
  foldDemand(world, at);
};

const onCpu: Fold<EventOfType<`cpu/${string}`>> = (world, at, node, event) => {
  foldProcessor(world, at, node, event);
  foldQueued(world, event);
  followQueue(world, at, event);
};

const onPd: Fold<EventOfType<`pd/${string}`>> = (world, at, node, event) => {
  notePd(world, at, node, event);
  foldMergeOrder(world, at, event);
  foldPd(world, at, event);
  if (isPdGroup(world)) foldPdGroup(world, at, node, event);
  foldTimestamps(world, event);
};

/** The handler for each event type. The compiler requires every event type to be listed here or in ignored.ts. */
const FOLDS: {
  readonly [
    Type in Exclude<LoomEvent['type'], IgnoredEvent | 'command/given' | 'network/sent'>
  ]: Fold<EventOfType<Type>>;
} = {
  'world/started': (world, at, _node, event) => foldStarted(world, at, event),

  'network/delivered': foldNetwork,
  'network/lost': foldNetwork,
  'network/duplicated': foldNetwork,
  'network/held': foldNetwork,
  'network/rescheduled': foldNetwork,
  'network/cut': foldNetwork,
  'network/healed': foldNetwork,
  'network/link-set': foldNetwork,

  'node/joined': foldNode,
  'node/paused': foldNode,
  'node/resumed': foldNode,
  'node/clock-set': foldNode,
  'node/booted': (world, at, node, event) => {
    foldNode(world, at, node, event);
    if (isPdNode(event.node) && !isPdGroup(world)) foldPdDown(world);
  },
  'node/killed': onNodeLost,
  'node/destroyed': onNodeLost,
  'node/panicked': onNodeLost,
  'node/rule-asked': (world, _at, _node, { said, tikvSays }) => {
    world.hasStrayed ||= said !== tikvSays;
  },
  'cpu/queued': onCpu,
  'cpu/served': onCpu,
  'cpu/dropped': onCpu,
  'cpu/copied': onCpu,
  'disk/write-started': onDisk,
  'disk/durable': onDisk,
  'disk/fault-set': onDisk,

  'raft/became-leader': (world, at, node, event) => {
    noteElection(world, at, node, event);
    markLeaderMove(world, at, event.region, node);
    foldTransferWon(world, node, event.region);
    foldRaft(world, at, node, event);
  },
  'raft/became-follower': foldRaft,
  'raft/became-pre-candidate': foldRaft,
  'raft/became-candidate': onVote,
  'raft/voted': (world, at, node, event) => {
    noteRefusedVote(world, at, node, event);
    onVote(world, at, node, event);
  },
  'raft/vote-received': foldRaft,
  'raft/timeout-set': foldRaft,
  'raft/transfer-started': foldRaft,
  'raft/transfer-aborted': foldRaft,
  'raft/progress-changed': foldRaft,
  'raft/appended': (world, at, node, event) => {
    noteReceived(world, node, event);
    foldRaft(world, at, node, event);
  },
  'raft/truncated': (world, at, node, event) => {
    noteDiscarded(world, at, node, event);
    foldRaft(world, at, node, event);
  },
  'raft/snapshot-sent': (world, _at, node, event) => noteSnapshotNeed(world, node, event),
  'raft/snapshot-postponed': (world, _at, node, event) => {
    if (event.reason === 'not-ready') noteSnapshotNeed(world, node, event);
  },
  'raft/snapshot-restored': (world, at, node, event) => {
    noteDiscarded(world, at, node, { region: event.region, from: 0 });
    noteReceived(world, node, event);
    foldRaft(world, at, node, event);
  },
  'raft/persisted': foldRaft,
  'raft/committed': foldRaft,
  'raft/conf-changed': foldRaft,

  'raftstore/peer-created': foldRaftstore,
  'raftstore/entries-taken': (world, at, node, event) => {
    foldRaftstore(world, at, node, event);
    countCopies(world, node, event);
  },
  'raftstore/hard-state-written': foldRaftstore,
  'raftstore/persisted': foldRaftstore,
  'raftstore/applied': (world, at, node, event) => {
    foldRaftstore(world, at, node, event);
    noteCaughtUp(world, at, node);
  },
  'raftstore/hibernated': foldRaftstore,
  'raftstore/woken': foldRaftstore,
  'raftstore/log-compacted': foldRaftstore,
  'raftstore/region-changed': foldRaftstore,
  'raftstore/split-asked': foldRaftstore,
  'raftstore/lease-changed': foldRaftstore,
  'raftstore/snapshot-receiving': foldRaftstore,
  'raftstore/snapshot-broken': foldRaftstore,
  'raftstore/snapshot-installing': foldRaftstore,
  'raftstore/store-started': onMerge,
  'raftstore/peer-started': onMerge,
  'raftstore/admin-proposed': onMerge,
  'raftstore/merge-prepared': onMerge,
  'raftstore/merge-rolled-back': (world, at, node, event) => {
    noteMerge(world, at, event);
    onMerge(world, at, node, event);
  },
  'raftstore/region-merged': (world, at, node, event) => {
    noteMerge(world, at, event);
    onMerge(world, at, node, event);
    foldMergedVersions(world, node, event);
  },
  'raftstore/region-split': (world, at, node, event) => {
    noteSplit(world, at, event);
    foldRaftstore(world, at, node, event);
    foldSplitVersions(world, node, event);
  },
  'raftstore/peer-destroyed': (world, at, node, event) => {
    foldMerge(world, at, node, event);
    if (event.reason === 'outdated') foldOutdated(world, node, event.region);
    if (!isTakenOver(world, node, event.region)) foldRemoved(world, node, event.region);
    foldRaftstore(world, at, node, event);
  },
  'raftstore/snapshot-generated': (world, _at, node, event) => foldGenerated(world, node, event),
  'raftstore/snapshot-installed': (world, at, node, event) => {
    foldRaftstore(world, at, node, event);
    foldRemoved(world, node, event.region, event.index);
    foldInstalled(world, node, event.to);
    noteCaughtUp(world, at, node);
  },
  'raftstore/proposed': (world, _at, _node, event) => {
    foldProposed(world, event);
    followProposal(world, event);
  },
  'raftstore/read-served': (world, _at, node, event) => foldServed(world, node, event),
  'raftstore/order-received': (world, _at, node, event) => foldOrder(world, node, event),
  'raftstore/admin-refused': (world, at, node, event) => {
    foldLateRefusal(world, node, event);
    foldRefusedSplit(world, at, event);
  },
  'raftstore/leader-forced': (world, _at, node, event) => {
    foldLoss(world, node, event);
    foldForced(world, node, event.region);
  },
  'raftstore/region-recreated': onRecovery,
  'raftstore/region-salvaged': onRecovery,
  'raftstore/members-edited': onRecovery,
  'raftstore/safe-ts-changed': foldSafeTs,
  'resolved-ts/resolved': foldSafeTs,
  'resolved-ts/stalled': foldSafeTs,

  'client/outside-sent': foldProgram,
  'client/outside-answered': foldProgram,
  'client/outside-unanswered': foldProgram,
  'client/region-cached': foldClient,
  'client/region-invalidated': foldClient,
  'client/load-started': onLoad,
  'client/load-ended': onLoad,
  'client/trap-set': foldClient,
  'client/op-started': (world, at, node, event) => {
    foldClient(world, at, node, event);
    foldTransactions(world, at, node, event);
    foldRawDuplicates(world, event.request);
    foldKindWritten(world, event.request);
    countStart(world, event);
  },
  'client/stale-ts-chosen': foldClient,
  'client/routed': foldClient,
  'client/backed-off': (world, at, node, event) => {
    foldClient(world, at, node, event);
    foldPending(world, at, node, event);
    countRetry(world, event);
  },
  'client/txn-cleaning': foldPending,
  'client/op-ended': (world, at, node, event) => {
    foldClient(world, at, node, event);
    foldTransactions(world, at, node, event);
    foldSaved(world, event.op);
    countOperation(world, at, node, event);
    if (!isSetupOp(world, event.op)) noteClient(world, at, node, event);
    else if (event.outcome.status === 'ok') foldConverted(world, node);
  },
  'client/trap-met': (world, at, node, event) => {
    foldTransactions(world, at, node, event);
    noteClient(world, at, node, event);
    foldTrapMet(world, node);
    markFault(world, at, { type: 'kill', node });
  },
  'client/read-ts-chosen': (world, at, node, event) => {
    foldClient(world, at, node, event);
    foldTransactions(world, at, node, event);
  },
  'client/autocommit-begun': foldPlainWrite,
  'client/commit-held': foldTransactions,
  'client/commit-continued': foldTransactions,
  'client/txn-begun': foldTransactions,
  'client/txn-buffered': foldTransactions,
  'client/txn-locking': foldTransactions,
  'client/txn-prewriting': foldTransactions,
  'client/txn-fell-back': foldTransactions,
  'client/txn-committing': foldTransactions,
  'client/txn-ended': foldTransactions,
  'client/lock-met': foldTransactions,
  'client/lock-settled': (world, at, node, event) => {
    foldTransactions(world, at, node, event);
    foldPending(world, at, node, event);
    noteSettled(world, at, node, event);
  },

  'mvcc/lock-written': (world, at, node, event) => {
    foldTxnKeys(world, at, node, event);
    foldVersions(world, at, node, event);
    noteLocked(world, at, Number(event.startTs));
  },
  'mvcc/lock-removed': foldVersions,
  'mvcc/write-written': (world, at, node, event) => {
    foldTxnKeys(world, at, node, event);
    foldVersions(world, at, node, event);
  },
  'mvcc/write-removed': foldVersions,
  'mvcc/value-written': foldVersions,
  'mvcc/value-removed': foldVersions,
  'mvcc/range-deleted': foldRangeGone,
  'raftstore/range-destroyed': foldRangeDestroyed,
  'mvcc/key-read': foldTxnKeys,
  'txn/status-checked': foldTxnKeys,
  'txn/locks-resolved': foldTxnKeys,
  'txn/secondaries-checked': foldTxnKeys,
  'txn/lock-wait-started': (world, at, node, event) => {
    foldTxnKeys(world, at, node, event);
    foldLockQueued(world, at, event);
  },
  'txn/lock-wait-ended': foldTxnKeys,
  'txn/deadlock-found': foldTxnKeys,
  'txn/prewrite-rejected': (world, at, node, event) => {
    foldTxnKeys(world, at, node, event);
    noteRejectedPrewrite(world, at, node, event);
  },

  'pd/bootstrapped': onPd,
  'pd/store-changed': (world, at, node, event) => {
    onPd(world, at, node, event);
    foldGeography(world, withStore(world.geography, event.store));
  },
  'pd/store-measured': onPd,
  'pd/region-learned': onPd,
  'pd/region-measured': onPd,
  'pd/recovery-stage': onPd,
  'pd/regions-forgotten': onPd,
  'pd/regions-replaced': onPd,
  'pd/schedulers-changed': onPd,
  'pd/config-changed': onPd,
  'pd/command-refused': onPd,
  'pd/tso-bound-saved': onPd,
  'pd/tso-given': onPd,
  'pd/resolved-ts-reported': onPd,
  'pd/safe-point-moved': onPd,
  'pd/operator-created': onPd,
  'pd/operator-started': onPd,
  'pd/operator-step-finished': onPd,
  'pd/operator-ended': onPd,
  'pd/member-changed': onPd,
  'pd/lease-awaited': onPd,
  'pd/became-leader': onPd,
  'pd/stepped-down': onPd,
  'pd/state-loaded': onPd,
  'pd/region-answered': (world, at, _node, { to }) => foldLookup(world, at, to),
};

/** `FOLDS` as a map, plus `LOGGERS`. The compiler cannot tell that each handler accepts its event, hence the cast. */
const BY_TYPE = new Map(Object.entries(FOLDS)) as Map<string, Fold<LoomEvent>>;

for (const [type, log] of Object.entries(LOGGERS) as [string, Logger<LoomEvent>][]) {
  const fold = BY_TYPE.get(type);
  BY_TYPE.set(type, (world, at, node, event) => {
    log(world, node, event);
    fold?.(world, at, node, event);
  });
}

/** Applies a command that changes a setting, switches a rule off or on, or replaces a rule with a student's version. */
function foldRules(world: Writable<World>, command: Command): void {
  if (command.type === 'config-set')
    world.settings = { ...world.settings, [command.name]: command.value };
  if (command.type === 'write-rule') world.written = withWrittenRule(world.written, command);
  if (command.type !== 'mutate') return;
  const others = world.broken.filter((rule) => rule !== command.rule);
  world.broken = command.on ? [...others, command.rule] : others;
}
