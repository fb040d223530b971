// Re-exports the code that formats the answers to console queries. It is loaded on the first query, because lessons and
// embeds only issue commands.

export { stepsTable } from '../../projections/pictures/steps/steps-table.ts';
export { stepsText } from '../../projections/pictures/steps/steps-text.ts';
export {
  locksText,
  mvccText,
  snapshotText,
  transactionsText,
} from '../../projections/topics/clients/versions-text.ts';
export { CALL_EVENTS } from '../../projections/topics/programs/program-calls.ts';
export { callsText } from '../../projections/topics/programs/program-words.ts';
export {
  operationHistoryText,
  raftLogText,
  raftRegionText,
} from '../../projections/topics/raft/raft-text.ts';
export { rulesText } from '../../projections/topics/rules/rules-text.ts';
export * from '../pd-ctl/pd-config-json.ts';
export * from '../pd-ctl/pd-json.ts';
export * from '../pd-ctl/pd-members.ts';
export * from '../pd-ctl/pd-operator-json.ts';
export * from '../pd-ctl/pd-text.ts';
