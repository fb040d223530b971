// The named guards of stale reads. Together they keep one promise: a replica has every commit at or below its safe-ts,
// now and later. Each can be switched off by its name.

export const SAFE_TS_RULES = [
  // A leader follows these when it resolves a timestamp.
  'resolved-ts/raise-max-ts',
  'resolved-ts/count-memory-locks',
  'resolved-ts/confirm-leader',
  'resolved-ts/scan-before-resolving',
  'resolved-ts/stop-at-locks',
  'resolved-ts/freeze-source',
  // Every replica follows these.
  'resolved-ts/wait-for-index',
  'resolved-ts/merge-takes-minimum',
  'resolved-ts/pause-for-snapshot',
  'resolved-ts/forget-lost-indexes',
  'resolved-ts/read-within-safe-ts',
] as const;

export type SafeTsRule = (typeof SAFE_TS_RULES)[number];

export const obeys = (rule: SafeTsRule, broken: { readonly rules: readonly string[] }): boolean =>
  !broken.rules.includes(rule);
