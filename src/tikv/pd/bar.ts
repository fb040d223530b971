// The results of PD's filters. A filter is a pure function that returns the reason why a move is barred, or null, so that
// `why` can run the same filters as PD. (PD: pkg/schedule/filter/status.go)

export type Bar =
  /** The store is deleted, or its heartbeats do not arrive. */
  | 'absent'
  /** The store has not reported its figures yet. */
  | 'unmeasured'
  | 'full'
  /** The store limit has no token left. */
  | 'limit'
  /** The store sends or receives too many snapshots. */
  | 'copying'
  /** Too many replicas on the store lag behind. */
  | 'backlog'
  | 'evicted'
  | 'granted'
  /** The store already has a replica of the Region. */
  | 'holds'
  | 'learner'
  /** A replica lacks a part of the log, or does not answer its leader. */
  | 'unwell'
  /** The store's labels do not meet the placement rule. */
  | 'labels'
  /** The store shares its place with another replica at the isolation level. */
  | 'isolation'
  /** The store is nearer to the other replicas than the one that it would replace. */
  | 'nearer'
  /** Another store is farther from the other replicas. */
  | 'second-best'
  /** The Region's replicas do not match its placement rules. */
  | 'misplaced'
  | 'hot'
  | 'pinned';
