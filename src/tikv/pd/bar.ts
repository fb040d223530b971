// The reasons why PD's scheduling filters can rule out a move. Each filter is a pure function that returns a `Bar` or
// null, so the “Why?” explanation can run the same filters as PD. (PD: pkg/schedule/filter/status.go)

export type Bar =
  /** The store has been deleted, or PD is not receiving its heartbeats. */
  | 'absent'
  /** The store has not reported its statistics yet. */
  | 'unmeasured'
  | 'full'
  /** The store has used up its rate limit (PD's store limit). */
  | 'limit'
  /** The store is sending or receiving too many snapshots. */
  | 'copying'
  /** Too many replicas on the store lag behind. */
  | 'backlog'
  | 'evicted'
  | 'granted'
  /** The store already has a replica of the Region. */
  | 'holds'
  | 'learner'
  /** A replica is lagging, or is not responding to its leader. */
  | 'unwell'
  /** The store's labels do not meet the placement rule. */
  | 'labels'
  /** The store has the same location as another replica at the isolation level, such as the same zone. */
  | 'isolation'
  /** The store is less isolated from the other replicas than the store that it would replace. */
  | 'nearer'
  /** Another store is better isolated from the other replicas. */
  | 'second-best'
  /** The Region's replicas do not match its placement rules. */
  | 'misplaced'
  | 'hot'
  | 'pinned';
