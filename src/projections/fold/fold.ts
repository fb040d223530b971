// One record more: the world as it is after it. Only records change a world, in journal order, each once.

import { remembering } from '../../base/remember.ts';
import { AssertionFailed } from '../../base/assert.ts';
import type { OutsideEvent } from '../../tikv/client/outside.ts';
import { isPdNode, PD_NODE, type Micros } from '../../tikv/ids.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord, LoomEvent, RecordId } from '../../sim/record.ts';
import { foldCall, foldClient, foldLookup, foldServed } from './fold-clients.ts';
import {
  foldDestroyed,
  foldInstalled,
  foldMergedVersions,
  foldRemoved,
  foldSplitVersions,
  foldTimestamps,
  foldVersions,
} from './fold-mvcc.ts';
import { foldAbandoned, foldTransactions, foldTxnKeys } from './fold-transactions.ts';
import {
  noteClient,
  noteCommand,
  noteElection,
  noteMerge,
  notePd,
  noteSplit,
} from './fold-history.ts';
import { foldMerge, foldMergeOrder, isTakenOver } from './fold-merge.ts';
import { foldHolds, foldNetwork } from './fold-network.ts';
import {
  foldLateRefusal,
  foldOrder,
  foldPd,
  foldPdDisk,
  foldPdDown,
  foldPdKilled,
} from './fold-pd.ts';
import { foldMemberLost, foldPdGroup } from './fold-pd-group.ts';
import { isPdGroup } from '../facts/pd-group.ts';
import { foldDisk, foldNode, foldStarted } from './fold-nodes.ts';
import { foldProgram, foldProgramCut } from './fold-program.ts';
import { foldRaft, foldRaftstore } from './fold-raft.ts';
import { foldForced, foldLoss, foldOutdated } from './fold-recovery.ts';
import { markFault } from './fold-timeline.ts';
import type { Own } from '../state/copy-on-write.ts';
import { foldTrapMet, foldUndo } from './undo.ts';
import type { World } from '../state/world.ts';
import { withWrittenRule } from '../../tikv/written-rules.ts';

type ChapterOf<Type> = Type extends `${infer Chapter}/${string}` ? Chapter : never;
type Chapter = ChapterOf<LoomEvent['type']>;
type OfChapter<Name extends Chapter> = Extract<LoomEvent, { type: `${Name}/${string}` }>;
type Fold<Event> = (world: Own<World>, at: Micros, id: RecordId, event: Event) => void;

/** Changes `world` into what is true after `record`. Throws where a record is left out or folded twice. */
export function foldRecord(world: Own<World>, record: JournalRecord): void {
  if (record.n !== world.records)
    throw new AssertionFailed(`record ${record.n} is folded where ${world.records} is due`);
  const { at, id, event } = record;
  world.at = at;
  world.records += 1;
  if (event.type !== 'network/sent' && event.type !== 'network/delivered') world.changes += 1;
  foldOf(event.type)(world, at, id, event);
}

/** By the word before the slash. */
const FOLDS: { readonly [Name in Chapter]: Fold<OfChapter<Name>> } = {
  network(world, at, id, event) {
    foldNetwork(world, at, id, event);
    if (event.type === 'network/sent') foldCall(world, event);
  },
  raft(world, at, { node }, event) {
    if (event.type === 'raft/became-leader') noteElection(world, at, node, event);
    foldRaft(world, at, node, event);
  },
  raftstore(world, at, { node }, event) {
    if (event.type === 'raftstore/region-split') noteSplit(world, at, event);
    const { type } = event;
    if (type === 'raftstore/region-merged' || type === 'raftstore/merge-rolled-back')
      noteMerge(world, at, event);
    foldMerge(world, at, node, event);
    if ('described' in event) foldLoss(world, node, event);
    if (event.type === 'raftstore/leader-forced') foldForced(world, node, event.region);
    if (type === 'raftstore/peer-destroyed' && event.reason === 'outdated')
      foldOutdated(world, node, event.region);
    foldRaftstore(world, at, node, event);
    if (type === 'raftstore/read-served') foldServed(world, node, event);
    if (type === 'raftstore/snapshot-installed') foldInstalled(world, node, event.to);
    if (type === 'raftstore/peer-destroyed' && !isTakenOver(world, node, event.region))
      foldRemoved(world, node, event.region);
    if (type === 'raftstore/region-merged') foldMergedVersions(world, node, event);
    if (type === 'raftstore/region-split') foldSplitVersions(world, node, event);
    if (type === 'raftstore/order-received') foldOrder(world, node, event);
    if (type === 'raftstore/admin-refused') foldLateRefusal(world, node, event);
  },
  disk(world, at, { node }, event) {
    foldDisk(world, at, node, event);
    if (node === PD_NODE) foldPdDisk(world, event);
  },
  client(world, at, { node }, event) {
    if (isOutside(event)) return foldProgram(world, at, node, event);
    foldClient(world, at, node, event);
    foldTransactions(world, at, node, event);
    noteClient(world, at, node, event);
    if (event.type !== 'client/trap-met') return;
    foldTrapMet(world, node);
    markFault(world, at, { type: 'kill', node });
  },
  mvcc: foldKeys,
  txn: foldKeys,
  node(world, at, _id, event) {
    if (event.type === 'node/rule-asked') {
      world.hasStrayed ||= event.said !== event.tikvSays;
      return;
    }
    foldNode(world, at, event);
    if (event.type === 'node/destroyed') foldDestroyed(world, event.node);
    if (LOSSES.includes(event.type)) {
      foldAbandoned(world, at, event.node);
      foldProgramCut(world, at, event.node);
    }
    if (!isPdNode(event.node)) return;
    if (isPdGroup(world)) {
      if (LOSSES.includes(event.type)) foldMemberLost(world, at, event.node);
    } else if (event.type === 'node/killed') foldPdKilled(world, at);
    else if (event.type === 'node/booted') foldPdDown(world);
  },
  pd(world, at, { node }, event) {
    notePd(world, at, node, event);
    foldMergeOrder(world, at, event);
    foldPd(world, at, event);
    if (isPdGroup(world)) foldPdGroup(world, at, node, event);
    foldTimestamps(world, event);
    if (event.type === 'pd/region-answered') foldLookup(world, at, event.to);
  },
  command(world, at, _id, { command }) {
    noteCommand(world, at, command);
    foldUndo(world, command);
    markFault(world, at, command);
    foldRules(world, command);
    foldHolds(world, command);
  },
  world: (world, at, _id, event) => foldStarted(world, at, event),
};

const foldOf = remembering((type) => FOLDS[type.split('/')[0] as Chapter] as Fold<LoomEvent>);

function foldKeys(world: World, at: Micros, id: RecordId, event: OfChapter<'mvcc' | 'txn'>): void {
  foldTxnKeys(world, at, event);
  foldVersions(world, at, id.node, event);
}

const isOutside = (event: OfChapter<'client'>): event is OutsideEvent =>
  event.type.startsWith('client/outside-');

/** A node's memory is gone. */
const LOSSES: readonly string[] = ['node/killed', 'node/destroyed', 'node/panicked'];

/** Rules that are broken, settings that are changed. */
function foldRules(world: Own<World>, command: Command): void {
  if (command.type === 'config-set')
    world.settings = { ...world.settings, [command.name]: command.value };
  if (command.type === 'write-rule') world.written = withWrittenRule(world.written, command);
  if (command.type !== 'mutate') return;
  const others = world.broken.filter((rule) => rule !== command.rule);
  world.broken = command.on ? [...others, command.rule] : others;
}
