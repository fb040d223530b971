// Adapts the Raft core to the API of the external conformance cases, without adding any logic.

import { bytesOf } from '../../base/bytes.ts';
import type { ConfChangeSingle } from '../../tikv/raft/conf-change.ts';
import { enterJoint, leaveJoint, simpleChange } from '../../tikv/raft/configuration.ts';
import { NO_LIMIT, type Entry } from '../../tikv/raft/entry.ts';
import type { ConfState, Message, MessageType } from '../../tikv/raft/message.ts';
import { Tracker } from '../../tikv/raft/tracker.ts';
import { BenchNode, message, snapshotAt } from '../harness/drivers/raft-network.ts';
import { WRITTEN } from './written-answers.ts';

export { committedIndex, groupCommittedIndex, voteResult } from '../../tikv/raft/quorum.ts';

interface NodeOptions {
  id: number;
  electionTick: number;
  heartbeatTick: number;
  voters: number[];
  learners: number[];
  index: number;
  content: string;
  maxInflight: number;
  preVote: boolean;
  checkQuorum: boolean;
  readOnly: 'safe' | 'lease-based';
  maxCommittedSizePerReady?: number;
}

const ETCD_NAMES: Record<MessageType, string> = {
  MsgHup: 'MsgHup',
  MsgBeat: 'MsgBeat',
  MsgPropose: 'MsgProp',
  MsgAppend: 'MsgApp',
  MsgAppendResponse: 'MsgAppResp',
  MsgRequestVote: 'MsgVote',
  MsgRequestVoteResponse: 'MsgVoteResp',
  MsgSnapshot: 'MsgSnap',
  MsgHeartbeat: 'MsgHeartbeat',
  MsgHeartbeatResponse: 'MsgHeartbeatResp',
  MsgUnreachable: 'MsgUnreachable',
  MsgSnapStatus: 'MsgSnapStatus',
  MsgCheckQuorum: 'MsgCheckQuorum',
  MsgTransferLeader: 'MsgTransferLeader',
  MsgTimeoutNow: 'MsgTimeoutNow',
  MsgReadIndex: 'MsgReadIndex',
  MsgReadIndexResp: 'MsgReadIndexResp',
  MsgRequestPreVote: 'MsgPreVote',
  MsgRequestPreVoteResponse: 'MsgPreVoteResp',
};

const entryTuple = ({ term, index, entryType }: Entry): [number, number, string] => [
  term,
  index,
  entryType,
];

export function createCluster() {
  return {
    addNode,
    view: (m: Message) => ({
      type: ETCD_NAMES[m.msgType],
      from: m.from,
      to: m.to,
      term: m.term,
      logTerm: m.logTerm,
      index: m.index,
      commit: m.commit,
      reject: m.reject === true,
      entries: m.entries.map(entryTuple),
    }),
  };
}

const TRANSITIONS = { auto: 'Auto', implicit: 'Implicit', explicit: 'Explicit' } as const;

interface ConfChangeRequest {
  readonly v1: boolean;
  readonly transition: keyof typeof TRANSITIONS;
  readonly changes: readonly ConfChangeSingle[];
}

/** Creates a node that starts either empty or from a snapshot at `index`. */
function addNode({
  id,
  voters,
  learners,
  index,
  content,
  maxInflight,
  readOnly,
  ...o
}: NodeOptions) {
  const snapshot = { ...snapshotAt(index, 1, voters, { learners }), data: bytesOf(content) };
  const node = new BenchNode(id, {
    ...o,
    broken: WRITTEN,
    ...(index === 0 ? { voters, learners } : { snapshot }),
    term: 0,
    commit: index,
    maxInflightMsgs: maxInflight,
    readOnlyOption: readOnly === 'safe' ? 'Safe' : 'LeaseBased',
    maxCommittedSizePerReady: o.maxCommittedSizePerReady ?? NO_LIMIT,
  });
  const { raw, store } = node;
  return {
    id,
    campaign: () => raw.campaign(),
    tick: () => raw.tick(),
    propose: (text: string) => raw.propose('', bytesOf(text)),
    proposeConfChange({ v1, transition, changes }: ConfChangeRequest) {
      const [first] = changes;
      const isSimple = v1 && first !== undefined;
      const change = isSimple ? { v1: first } : { transition: TRANSITIONS[transition], changes };
      raw.proposeConfChange('', change);
    },
    transferLeader: (to: number) => raw.transferLeader(to),
    reportUnreachable: (peer: number) => raw.reportUnreachable(peer),
    setRandomizedElectionTimeout: (ticks: number) => raw.setRandomizedElectionTimeout(ticks),
    step: (given: Message) => raw.step(given),
    hasReady: () => raw.hasReady(),
    processReady: () => node.handleOne(),
    snapshotMessage: (to: number) =>
      message('MsgSnapshot', { from: id, to, term: node.term, snapshot: store.snapshot(0, to) }),
    compact: (upTo: number) => store.compact(upTo + 1),
    state() {
      const { hs, ss, applied, confState } = raw.status();
      const first = store.firstIndex();
      const last = store.lastIndex();
      return {
        id,
        state: `State${ss.raftState}`,
        term: hs.term,
        vote: hs.vote,
        lead: ss.leaderId,
        commit: hs.commit,
        applied,
        config: configText(confState),
        log: last < first ? [] : store.entries(first, last + 1).map(entryTuple),
      };
    },
  };
}

function configText(c: ConfState): string {
  const list = (ids: readonly number[]) => `(${ids.join(' ')})`;
  let text = `voters=${list(c.voters)}`;
  if (c.votersOutgoing.length > 0) text += `&&${list(c.votersOutgoing)}`;
  if (c.learners.length > 0) text += ` learners=${list(c.learners)}`;
  if (c.learnersNext.length > 0) text += ` learners_next=${list(c.learnersNext)}`;
  return c.autoLeave ? `${text} autoleave` : text;
}

/** Creates a membership changer with an empty configuration. */
export function createChanger() {
  const tracker = new Tracker(1);
  return {
    simple: (changes: readonly ConfChangeSingle[], lastIndex: number) =>
      tracker.apply(simpleChange(tracker.members, changes), lastIndex),
    enterJoint: (autoLeave: boolean, changes: readonly ConfChangeSingle[], lastIndex: number) =>
      tracker.apply(enterJoint(tracker.members, changes, autoLeave), lastIndex),
    leaveJoint: (lastIndex: number) => tracker.apply(leaveJoint(tracker.members), lastIndex),
    state() {
      const peers = tracker.peers.map(({ id, state, matched, nextIdx }) => [
        id,
        { state, match: matched, next: nextIdx, learner: tracker.isLearner(id) },
      ]);
      return { ...tracker.confState(), progress: Object.fromEntries(peers) };
    },
  };
}
