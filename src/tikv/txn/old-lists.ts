// The mutations of the transaction layer, by name.

/** Which rule of this chapter a mutation breaks. */
export const TXN_MUTATIONS: Readonly<Record<string, string>> = {
  'mut:M19': 'txn/write-conflict',
  'mut:M20': 'mvcc/lock-blocks-read',
  'mut:M21': 'txn/primary-first',
  'mut:M22': 'txn/commit-ts-after-prewrite',
  'mut:M23': 'txn/primary-decides',
  'mut:M24': 'txn/resolved-before-gc',
  'mut:M25': 'txn/own-lock-stands',
  'mut:M26': 'txn/rollback-leaves-mark',
  'mut:M27': 'txn/min-commit-ts-above-reads',
  'mut:M28': 'txn/safe-point-behind-readers',
};
