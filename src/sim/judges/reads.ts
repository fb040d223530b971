// Checks invariant R15: a read must see everything that was committed before it began.

import { phrase } from '../../base/phrase.ts';
import { outsideCall } from '../../tikv/client/outside.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import type { NodeMessage } from '../../tikv/node/message.ts';
import { isBlindWrite } from '../../tikv/raftstore/message.ts';
import type { RecordId } from '../record-id.ts';
import type { JournalRecord } from '../record.ts';
import type { RegionPast } from './raft-past.ts';
import { nodeLabel, judgeOf, type Finding, type Judge, evictOldest } from './judge.ts';
import {
  checkAnswer,
  exemptLoss,
  newRegisters,
  noteCall,
  noteFailure,
  type Registers,
} from './wire-registers.ts';

/** The Region's highest commit index when a read began. */
interface ReadStart {
  readonly region: RegionId;
  readonly committed: number;
  readonly committedBy: RecordId | null;
  readonly at: Micros;
  readonly by: RecordId;
}

/** The maximum number of pending reads to track, since responses may be lost. The oldest is evicted first. */
const PENDING_READS_MAX = 10_000;

/**
 * Checks that each ReadIndex round, and each client read, reflects all entries committed before it began. If external
 * programs are connected, the values in raw responses are checked too.
 */
export function readIndex(): Judge {
  const rounds = new Map<string, ReadStart>();
  const calls = new Map<string, ReadStart>();
  const memory = { rounds, calls, registers: null as Registers | null };
  return judgeOf({
    id: 'inv:R15',
    name: 'read-index',
    reads: [
      'raft/read-index-requested',
      'raft/read-index-confirmed',
      'raft/read-index-dropped',
      'network/sent',
      'raftstore/read-served',
      'world/started',
      'raftstore/leader-forced',
      'raftstore/region-recreated',
      'raftstore/region-salvaged',
      'client/outside-unanswered',
    ],
    skipsReplication: true,
    memory,
    forget(_, losses) {
      const { registers } = memory;
      if (registers !== null) for (const loss of losses) exemptLoss(registers, loss);
    },
    find(record, past) {
      const { event } = record;
      const { node } = record.id;
      const { registers } = memory;
      switch (event.type) {
        case 'world/started':
          if (event.cluster.program !== undefined) memory.registers = newRegisters();
          return null;
        case 'raftstore/leader-forced':
        case 'raftstore/region-recreated':
        case 'raftstore/region-salvaged':
          // Stop tracking the Region's pending reads, because they may legitimately miss entries that the recovery loses.
          for (const pending of [rounds, calls])
            for (const [key, { region }] of pending)
              if (region === event.region) pending.delete(key);
          return null;
        case 'client/outside-unanswered':
          if (registers !== null && event.why === 'unreachable')
            noteFailure(registers, `${node} ${outsideCall(event.op)}`);
          return null;
        case 'raft/read-index-requested': {
          const round = `${node} ${event.from} ${event.ctx}`;
          // A replica retries if it gets no response. Track only its first request, which the leader may already have.
          if (!rounds.has(round)) track(rounds, round, record, past.region(event.region));
          return null;
        }
        case 'network/sent': {
          const { message, to } = event;
          if (isCall(message))
            track(calls, `${node} ${message.id}`, record, past.region(message.context.regionId));
          else if (calls.size > 0 && isAnswer(message)) calls.delete(`${to} ${message.id}`);
          return registers === null ? null : checkWire(registers, record, event);
        }
        case 'raft/read-index-dropped':
          rounds.delete(`${node} ${event.from} ${event.ctx}`);
          return null;
        case 'raft/read-index-confirmed': {
          const start = takeStart(rounds, `${node} ${event.from} ${event.ctx}`);
          return staleReadFinding(start, { node, region: event.region, index: event.index });
        }
        case 'raftstore/read-served': {
          const { region, readIndex: index } = event;
          const start = takeStart(calls, `${event.client} ${event.request}`);
          const applied = past.peer(region, node)?.applied ?? index;
          if (applied < index)
            return {
              says: phrase(
                '{store} answered a read as of entry {index}, but has applied only up to entry {applied}.',
                { store: nodeLabel(node), index, applied },
              ),
              facts: { node, region, index, applied },
              witnesses: [start?.by],
            };
          // Exempt stale reads, which lag on purpose, and lease reads, which miss only entries that no client knows of.
          return event.path === 'local' || event.path === 'stale'
            ? null
            : staleReadFinding(start, { node, region, index });
        }
      }
    },
  });
}

function checkWire(
  registers: Registers,
  record: JournalRecord,
  { to, message }: { readonly to: string; readonly message: NodeMessage },
): Finding | null {
  if (message.type === 'kv-request') noteCall(registers, record, message);
  return message.type === 'kv-response' ? checkAnswer(registers, record, { to, ...message }) : null;
}

type Call = Extract<NodeMessage, { type: 'kv-request' | 'txn-request' }>;
type Answer = Extract<NodeMessage, { type: 'kv-response' | 'txn-response' }>;

const isCall = (message: NodeMessage): message is Call =>
  message.type === 'txn-request' ||
  (message.type === 'kv-request' && !isBlindWrite(message.request));

const isAnswer = (message: NodeMessage): message is Answer =>
  message.type === 'kv-response' || message.type === 'txn-response';

function track(
  map: Map<string, ReadStart>,
  key: string,
  { at, id }: JournalRecord,
  region?: RegionPast,
): void {
  if (region === undefined) return;
  const { committed } = region;
  const committedBy = committed.at(committed.last)?.by ?? null;
  map.set(key, { region: region.id, committed: committed.last, committedBy, at, by: id });
  evictOldest(map, PENDING_READS_MAX);
}

function takeStart(map: Map<string, ReadStart>, key: string): ReadStart | undefined {
  const start = map.get(key);
  map.delete(key);
  return start;
}

function staleReadFinding(
  start: ReadStart | undefined,
  { node, region, index }: { node: string; region: number; index: number },
): Finding | null {
  if (start === undefined || index >= start.committed) return null;
  return {
    says: phrase(
      '{store} answered a read as of entry {index}, but entry {committed} was already committed when the read began.',
      { store: nodeLabel(node), index, committed: start.committed },
    ),
    facts: { node, region, index, committed: start.committed, askedAt: start.at },
    witnesses: [start.by, start.committedBy],
  };
}
