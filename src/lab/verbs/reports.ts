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
export {
  configJson,
  placementRulesJson,
  regionLabelsJson,
  schedulerConfigJson,
  schedulersJson,
  storeLimitsJson,
} from '../pd-ctl/pd-config-json.ts';
export {
  hotJson,
  hotStoresJson,
  oneRegionJson,
  oneStoreJson,
  regionsJson,
  storesJson,
} from '../pd-ctl/pd-json.ts';
export {
  healthJson,
  leaderJson,
  leaderText,
  membersJson,
  membersText,
} from '../pd-ctl/pd-members.ts';
export {
  operatorHistoryJson,
  operatorStatusJson,
  operatorsJson,
} from '../pd-ctl/pd-operator-json.ts';
export {
  hotStoresText,
  hotText,
  isolationLevelText,
  locationLabelsText,
  operatorHistoryText,
  operatorText,
  operatorsText,
  placementRulesText,
  regionLabelsText,
  regionLines,
  regionText,
  schedulersText,
  settingsText,
  storeLimitsText,
  storeText,
  storesText,
  timestampText,
} from '../pd-ctl/pd-text.ts';
