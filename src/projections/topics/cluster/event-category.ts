// Defines the categories of events that the timeline can stop at, such as elections, commits and faults. Each is defined
// twice: as a predicate for searching backward, and in Loom's expression language for running forward.
// Untranslated file: its texts are expressions.

import type { EventOfType, LoomEvent } from '../../../sim/record.ts';

export type EventCategory =
  | 'election'
  | 'commit'
  | 'transaction'
  | 'fault'
  | 'refusal'
  | 'answer'
  | 'region';

interface Source {
  readonly type: LoomEvent['type'];
  /** A predicate on the event `e` in Loom's expression language, or null to match every event of this type. */
  readonly when: string | null;
  /** The same predicate as a function. */
  readonly holds: (event: LoomEvent) => boolean;
}

const ofTypes = (...types: LoomEvent['type'][]): Source[] =>
  types.map((type) => ({ type, when: null, holds: () => true }));

function matching<Type extends LoomEvent['type']>(
  type: Type,
  when: string,
  holds: (event: EventOfType<Type>) => boolean,
): Source {
  return { type, when, holds: (event) => holds(event as EventOfType<Type>) };
}

interface CategoryInfo {
  readonly id: EventCategory;
  readonly sources: readonly Source[];
}

export const EVENT_CATEGORIES: readonly CategoryInfo[] = [
  { id: 'election', sources: ofTypes('raft/became-candidate', 'raft/became-leader') },
  {
    id: 'commit',
    sources: [matching('raft/committed', 'e.by == "quorum"', (event) => event.by === 'quorum')],
  },
  {
    id: 'transaction',
    sources: ofTypes(
      'client/txn-begun',
      'client/txn-prewriting',
      'txn/prewritten',
      'client/txn-committing',
      'client/commit-held',
      'txn/committed',
      'txn/rolled-back',
      'client/txn-ended',
    ),
  },
  {
    id: 'fault',
    sources: [
      matching(
        'command/given',
        'e.command.type != "request"',
        (event) => event.command.type !== 'request',
      ),
      ...ofTypes('node/killed', 'node/panicked', 'node/destroyed'),
    ],
  },
  {
    id: 'refusal',
    sources: [
      matching('raft/voted', 'e.granted == false', (event) => !event.granted),
      ...ofTypes(
        'raft/append-rejected',
        'raft/commit-held',
        'raftstore/request-refused',
        'raftstore/admin-refused',
        'txn/prewrite-rejected',
        'txn/commit-rejected',
        'txn/read-rejected',
        'txn/lock-rejected',
      ),
    ],
  },
  { id: 'answer', sources: ofTypes('client/op-ended') },
  {
    id: 'region',
    sources: ofTypes(
      'raftstore/region-changed',
      'raftstore/region-split',
      'raftstore/merge-prepared',
      'raftstore/region-merged',
      'raftstore/merge-rolled-back',
      'raft/conf-changed',
    ),
  },
];

const BY_TYPE = new Map(
  EVENT_CATEGORIES.flatMap(({ id, sources }) =>
    sources.map((source) => [source.type, { id, source }] as const),
  ),
);

/** Returns an event's category, or null if it has none. */
export function categoryOf(event: LoomEvent): EventCategory | null {
  const found = BY_TYPE.get(event.type);
  return found?.source.holds(event) === true ? found.id : null;
}

/** Builds an expression that becomes true once an event of one of these categories occurs at record `from` or later. */
export function expressionFor(kinds: readonly EventCategory[], from: number): string {
  return EVENT_CATEGORIES.filter(({ id }) => kinds.includes(id))
    .flatMap(({ sources }) => sources)
    .map(({ type, when }) => {
      const predicate = when === null ? '' : `, e => ${when}`;
      return `last("${type}"${predicate}).n >= ${from}`;
    })
    .join(' || ');
}
