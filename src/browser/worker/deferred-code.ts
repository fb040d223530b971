// The part of the simulation worker's code that loads shortly after startup, such as invariant checks, links and recovery
// of lost databases. Only the first screen's cluster can start without it. Conditions, error messages, PD commands and
// history calls wait for it too, and later calls queue behind them.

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
