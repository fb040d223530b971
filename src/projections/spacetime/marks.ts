// The events that get a mark on a lane of the space-time diagram, each with a shape and a few words.

import type { LoomEvent } from '../../sim/record.ts';
import { duration, shown } from '../state/format.ts';
import { requestWords } from '../words/request-words.ts';

export type Shape =
  | 'step'
  | 'timer'
  | 'election'
  | 'leader'
  | 'disk'
  | 'commit'
  | 'wait'
  | 'fault'
  | 'repair';

export type Sign = readonly [shape: Shape, label: string];

type Signs = {
  readonly [Type in LoomEvent['type']]?: (event: Extract<LoomEvent, { type: Type }>) => Sign | null;
};

const KILLED = { command: 'killed', 'power-cut': 'loses power', crash: 'crashes' } as const;

const SIGNS: Signs = {
  'node/killed': ({ why }) => ['fault', KILLED[why]],
  'node/panicked': () => ['fault', 'stops with an error'],
  'node/destroyed': () => ['fault', 'destroyed'],
  'node/paused': () => ['fault', 'paused'],
  'node/resumed': () => ['repair', 'resumes'],
  'node/booted': ({ incarnation }) => ['repair', incarnation > 1 ? 'restarts' : 'starts'],
  'raft/became-pre-candidate': () => ['timer', 'pre-candidate'],
  'raft/became-candidate': ({ term }) => ['election', `candidate, term ${term}`],
  'raft/became-leader': ({ term }) => ['leader', `leads term ${term}`],
  'raft/truncated': ({ from }) => ['wait', `drops entries from ${from}`],
  'raft/committed': ({ index, by }) => (by === 'quorum' ? ['commit', `${index} committed`] : null),
  'raftstore/persisted': ({ index }) => ['disk', `${index} on disk`],
  'raftstore/read-served': ({ path }) => ['step', path === 'local' ? 'lease read' : 'reads'],
  'raftstore/region-split': () => ['step', 'splits'],
  'raftstore/merge-prepared': () => ['step', 'freezes'],
  'raftstore/region-merged': () => ['step', 'merges'],
  'raftstore/merge-rolled-back': () => ['step', 'rolls back'],
  'raftstore/snapshot-installed': () => ['disk', 'snapshot installed'],
  'txn/lock-wait-started': ({ key }) => ['wait', `waits for ${shown(key)}`],
  'txn/deadlock-found': () => ['fault', 'deadlock'],
  'pd/lease-awaited': () => ['wait', 'waits out the lease'],
  'pd/became-leader': ({ term }) => ['leader', `leads PD, term ${term}`],
  'pd/stepped-down': () => ['step', 'steps down'],
  'pd/operator-created': ({ operator }) => ['step', operator.desc],
  'client/op-started': ({ request }) => ['step', requestWords(request)],
  'client/backed-off': ({ waitMs }) => ['wait', `backs off ${duration(waitMs * 1000)}`],
  'client/lock-met': ({ key }) => ['wait', `${shown(key)} is locked`],
  'client/op-ended': ({ outcome: { status } }) =>
    status === 'ok' ? ['commit', 'done'] : ['fault', status],
};

export function signOf(event: LoomEvent): Sign | null {
  // An entry fits its own event, which the compiler cannot see in a lookup.
  const sign = SIGNS[event.type] as ((event: LoomEvent) => Sign | null) | undefined;
  return sign?.(event) ?? null;
}
