// The corrections that clients follow. Each has a name, so that it can be switched off to show what went wrong without it.

import { inForce } from '../editions.ts';
import type { Broken } from '../mvcc/rules.ts';

/** Does a client report an outcome only when none of its unanswered requests can contradict it? */
export const reportsCertainOutcome = (broken: Broken): boolean =>
  inForce('client/certain-outcome', broken);

/** Does a transaction, when it ends, release the locks that its unanswered requests may have taken? */
export const releasesUnansweredLocks = (broken: Broken): boolean =>
  inForce('client/release-unanswered-locks', broken);

/** Is an option of a request inside a transaction obeyed or refused, as it is outside? */
export const obeysOptionsInTxn = (broken: Broken): boolean =>
  inForce('client/options-in-transactions', broken);

/** Does a client wait for the answer to a lock request for longer than the store may let that request wait? */
export const outwaitsLockWait = (broken: Broken): boolean =>
  inForce('client/outwait-lock-wait', broken);

/** Is an async commit settled as committed if one of its keys has a commit record, although another has lost its lock? */
export const trustsCommitRecord = (broken: Broken): boolean =>
  inForce('client/commit-record-decides', broken);

/** Does every reader report to PD for as long as it reads, however many reports fail? */
export const keepsReporting = (broken: Broken): boolean => inForce('client/keep-reporting', broken);

/** Does a report name its reader, so that it cannot replace or withdraw that of the client's next transaction? */
export const withdrawsOwnReport = (broken: Broken): boolean =>
  inForce('client/withdraw-own-report', broken);

/** Does a stale or follower read go on to every replica that the client itself can reach? */
export const triesEveryReplica = (broken: Broken): boolean =>
  inForce('client/try-every-replica', broken);

/** Does a client ask the primary again if a lock contradicts the outcome that it remembers? */
export const rechecksOutcome = (broken: Broken): boolean =>
  inForce('client/recheck-outcome', broken);

/** Does an operation back off, and finally give up, if the same obstacle keeps coming back? */
export const boundsRetries = (broken: Broken): boolean => inForce('client/bound-retries', broken);

/** Does a client look for another leader when a store keeps leaving its raw writes unanswered? */
export const leavesSilentLeader = (broken: Broken): boolean =>
  inForce('client/leave-silent-leader', broken);
