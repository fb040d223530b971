// The part of the worker's code that is loaded shortly after startup, such as the invariant checks, links and the
// recovery of lost databases. The cluster on the first screen can start without it. Any other cluster waits for it.
//
// Conditions, refusals, commands to PD and calls about histories need this file too, and later calls wait behind them.

export * from '../../lab/core/deferred-parts.ts';
export { ProgramCalls } from '../../lab/client/program-calls.ts';
export { ClusterHistories } from './cluster-histories.ts';
export { linkToNow, linkToPast } from '../../lab/core/create-link.ts';
export { readLink } from '../../lab/recording/moment-link.ts';
export { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
export { divergenceOf } from '../../lab/recording/divergence.ts';
export { startFromDisks, withoutRecording } from './from-disks.ts';
export { storeAgain } from './store-again.ts';
export { startRecording } from './start-recording.ts';
export { disksOf, isUnchangedSinceParked, restartCluster } from './restart-cluster.ts';
export { availableData, lostDisksOf, withRecoveredPd } from '../storage/lost-disks.ts';
