// The steps of a commit at which it can be held, or its client killed.
// (client-go has failpoints there: txnkv/transaction/2pc.go)

/** In their order. A transaction that lies in one Region has nothing between its locks, and no secondary commit. */
export const COMMIT_STEPS = [
  /** Nothing is sent yet. */
  'before-locks',
  /** The primary's Region has locked its keys. The others never get their prewrites. */
  'between-locks',
  /** Every key is locked. Only a commit in two phases has this step. */
  'before-primary-commit',
  /** The transaction is committed, and the answer that says so reaches nobody. */
  'before-answer',
  /** The caller has learned of the commit. The remaining locks stay. */
  'before-secondary-commit',
] as const;

export type CommitStep = (typeof COMMIT_STEPS)[number];
