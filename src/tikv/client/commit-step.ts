// The steps at which a commit can be paused or its client killed. (client-go: failpoints in txnkv/transaction/2pc.go)

/** The steps in order. A single-Region transaction skips `between-locks` and `before-secondary-commit`. */
export const COMMIT_STEPS = [
  /** Nothing has been sent yet. */
  'before-locks',
  /** The keys in the primary's Region are locked, but the other Regions have not received their prewrites. */
  'between-locks',
  /** Every key is locked. Only a two-phase commit has this step. */
  'before-primary-commit',
  /** The transaction is committed, but the caller never gets the response. */
  'before-answer',
  /** The caller has been told of the commit, but the secondary keys are still locked. */
  'before-secondary-commit',
] as const;

export type CommitStep = (typeof COMMIT_STEPS)[number];
