// Generates the manual's tables of limits, from the constants that enforce them.

import { BUDGET } from '../../base/expression-interpreter.ts';
import { MAX_EXPRESSION_LENGTH as CONDITION_MAX } from '../../base/expression-parser.ts';
import { RECORDS_KEPT } from '../../browser/protocol/session-types.ts';
import * as experiment from '../../experiments/limits.ts';
import { SCAN_LIMIT_MAX } from '../../lab/verbs/clients.ts';
import { KEPT_BY_TYPE } from '../../lab/conditions/journal-tail.ts';
import { LINE_LENGTH_MAX as LINE_MAX } from '../../lab/console/console.ts';
import { RECORDING_SIZE_MAX } from '../../lab/recording/gate.ts';
import { LONGEST_RULE } from '../../base/flat-rule.ts';
import * as input from '../../lab/recording/limits.ts';
import { LINK_LENGTH_MAX } from '../../lab/recording/link-body.ts';
import { SHARED_LINK_MAX as MOMENT_LINK_MAX } from '../../lab/recording/moment-link.ts';
import { LINES_MAX } from '../../lab/script-runs/script.ts';
import * as schedule from '../../schedules/notation/schedule.ts';
import { FIXES_MAX, PUZZLE_ORDERS_MAX } from '../../puzzles/puzzle.ts';
import { LONGEST_WAIT } from '../../scenes/scene-format.ts';
import { KEYS_MAX, SCAN_PAIRS_MAX, WITHIN_MAX } from '../../lab/syntax/argument-limits.ts';
import { ENDED_KEPT } from '../../projections/state/clients.ts';
import {
  COLLECTED_KEPT,
  KEYS_KEPT,
  TRANSACTIONS_KEPT,
  VERSIONS_KEPT,
} from '../../projections/state/mvcc.ts';
import { TASKS_MAX } from '../../grading/assignment.ts';
import { RUN_DURATION_MAX as GRADED_MAX } from '../../grading/grade.ts';
import { NAME_MAX } from '../../grading/hand-in.ts';
import { TRIAL_KEYS_MAX, TRIAL_REGIONS_MAX } from '../../scenes/range-or-hash.ts';
import { FILE_LINK_LENGTH_MAX as SCENE_LINK_MAX } from '../../scenes/format-link.ts';
import { LONGEST_SAY, STEPS_MAX } from '../../scenes/scene-reader.ts';
import { YAML_LENGTH_MAX as SCENE_TEXT_MAX } from '../../scenes/yaml-text.ts';
import { SCRIPT_TIME_MAX } from '../../scenes/script-recording.ts';
import * as cluster from '../../sim/cluster-config.ts';
import { SEED_MAX, TIME_MAX } from '../../sim/recording.ts';
import { REGIONS_MAX } from '../../tikv/pd/region-limit.ts';
import * as playground from '../playground/limits.ts';
import { LIST_ITEMS_MAX } from '../playground/wire/codec.ts';
import { blocks, bytesText, countText, durationText, table, type ManualParts } from './markup.ts';

const characters = (count: number): string => `${countText(count)} characters`;
/** Formats a duration in minutes, the largest unit that the console accepts. */
const minutes = (micros: number): string => `${micros / 60_000_000} min`;

/** Maps each limit's description to its value: a number for a plain count, or else formatted text. */
type Limits = Readonly<Record<string, string | number>>;

const LIMITS: Readonly<Record<string, Limits>> = {
  Clusters: {
    'Stores at the start': cluster.STORES_AT_START,
    'Stores at a time, with those that joined': cluster.STORES_AT_ONCE,
    'Highest store number': cluster.STORE_NUMBER_MAX,
    Clients: cluster.CLIENTS_MAX,
    'Regions. At the limit, splits stop but writes continue': REGIONS_MAX,
    'Virtual time': `${TIME_MAX / 86_400_000_000} days`,
    Seed: SEED_MAX,
    'All recorded commands of a cluster, as JSON': characters(RECORDING_SIZE_MAX),
    'Histories of a cluster, including undone ones': input.HISTORIES_MAX,
    'The name of a history. Longer ones are cut': characters(input.HISTORY_NAME_MAX),
  },
  'Commands and conditions': {
    'A key, as in TiKV. A raw batch put does not check it': `${countText(input.KEY_BYTES_MAX)} bytes`,
    'Keys in one request': KEYS_MAX,
    'Pairs in one scan of the console': SCAN_LIMIT_MAX,
    'Pairs in one scan of the client library': SCAN_PAIRS_MAX,
    'A console line': characters(LINE_MAX),
    'One wait': `One day, which you write as ${WITHIN_MAX / 60_000_000}m`,
    'A condition': characters(CONDITION_MAX),
    'A rule that you write': characters(LONGEST_RULE),
    'Steps to evaluate a condition once': BUDGET,
  },
  Experiments: {
    Runs: experiment.RUNS_MAX,
    'Values on the x axis': experiment.COLUMNS_MAX,
    Series: experiment.SERIES_MAX,
    Measures: experiment.MEASURES_MAX,
    'Virtual seconds of one run': experiment.RUN_SECONDS_MAX,
    'Virtual seconds of the fixed waits in all runs': experiment.TOTAL_SECONDS_MAX,
    'Records of one run': experiment.RUN_RECORDS_MAX,
    'Lines that the lists in one line give': experiment.EXPANDED_LINES_MAX,
  },
  Schedules: {
    'Transactions in a schedule that runs': schedule.TRANSACTIONS_MAX,
    'Keys in a schedule that runs': schedule.KEYS_MAX,
    'Steps in a schedule that runs, without commits': schedule.STEPS_MAX,
    'Transactions in a schedule that is only answered on paper': schedule.PAPER_TRANSACTIONS_MAX,
    'Steps in such a schedule, without commits': schedule.PAPER_STEPS_MAX,
    'A key, a value or an expression in a schedule': characters(schedule.PIECE_MAX),
    'A schedule’s text': characters(schedule.TEXT_MAX),
    'Orders of a puzzle': PUZZLE_ORDERS_MAX,
    'Combinations of a puzzle’s allowed changes': FIXES_MAX,
  },
  'Files and links': {
    'A file': bytesText(input.FILE_BYTES_MAX),
    'What a zip archive unpacks to, with the archives in it': bytesText(input.FILE_BYTES_MAX),
    'Files and folders in a zip archive': input.ARCHIVE_FILES_MAX,
    'Archives and mails inside each other': input.NESTING_MAX,
    'Lines in a script': LINES_MAX,
    'Virtual time of a script that the page opens': minutes(SCRIPT_TIME_MAX),
    'A link to a moment that Loom makes': characters(MOMENT_LINK_MAX),
    'A link with a lesson or an assignment that Loom makes': characters(SCENE_LINK_MAX),
    'A link that Loom opens, after its `#m=` or other mark': characters(LINK_LENGTH_MAX),
  },
  'The playground': {
    'A request, alone or in a batch': bytesText(playground.REQUEST_BYTES_MAX),
    'One write as a Raft entry, which adds some bytes to each key and value': bytesText(
      playground.ENTRY_BYTES_MAX,
    ),
    'A gRPC message with a batch of requests': bytesText(playground.MESSAGE_BYTES_MAX),
    'Keys in a request, or requests in a batch': LIST_ITEMS_MAX,
    'Reads and writes under way. More are refused as busy': playground.IN_FLIGHT_MAX,
    'Their size': bytesText(playground.IN_FLIGHT_BYTES_MAX),
    'Connections to one port': playground.CONNECTIONS_MAX,
    'Data on one store. Then writes are refused, but deletes work': bytesText(
      playground.STORED_BYTES_MAX,
    ),
    'Regions that one call looks up': playground.LOOKUPS_MAX,
    'Ranges in one `RawBatchScan` or `RawChecksum`': playground.RANGES_MAX,
    'Service safe points': playground.SERVICES_MAX,
    'How far a timestamp may be ahead of PD': `${playground.DRIFT_MS_MAX / 1000} s`,
    'The age of a version that can be read, by default': durationText(playground.GC_LIFE_TIME_MS),
    'Commands of one segment, or half of a store’s data if that is more': bytesText(
      playground.SEGMENT_BYTES_MAX,
    ),
    'Records of one segment': playground.SEGMENT_RECORDS_MAX,
    'Both, while a large transaction commits': `${playground.SEGMENT_STRETCH_MAX} times as many`,
    'Commands of one segment, as a recording writes them': characters(
      playground.SEGMENT_CHARACTERS_MAX,
    ),
    'Lag behind the wall clock. Then the cluster skips ahead': durationText(playground.LAG_MS_MAX),
    'Earlier segments in memory': playground.SEGMENTS_KEPT,
  },
  Lessons: {
    'An assignment file': bytesText(input.SCENE_BYTES_MAX),
    'The YAML text of a scene': characters(SCENE_TEXT_MAX),
    'Steps in a scene': STEPS_MAX,
    'The text of a step': characters(LONGEST_SAY),
    'Regions in the picture `range-or-hash`': TRIAL_REGIONS_MAX,
    'Keys in the picture `range-or-hash`': TRIAL_KEYS_MAX,
    'One wait in a scene': minutes(LONGEST_WAIT),
    'Virtual time of a graded attempt': minutes(GRADED_MAX),
    'A name in a hand-in. Longer ones are cut': characters(NAME_MAX),
    'Tasks in an assignment': TASKS_MAX,
    'Your own lessons in one browser': input.OWN_LESSONS_MAX,
  },
};

const KEPT: Limits = {
  'Events that the page can go back through': RECORDS_KEPT,
  'Events that conditions can search': KEPT_BY_TYPE,
  'Finished operations of each client': ENDED_KEPT,
  Transactions: TRANSACTIONS_KEPT,
  'Keys whose versions are shown': KEYS_KEPT,
  'Keys that are shown of a program’s transaction': KEYS_KEPT,
  'Versions of each key': VERSIONS_KEPT,
  'Removed versions of each key': COLLECTED_KEPT,
};

const rowsOf = (limits: Limits): string[][] =>
  Object.entries(limits).map(([what, max]) => [
    what,
    typeof max === 'number' ? countText(max) : max,
  ]);

export const limitParts = (): ManualParts => ({
  limits: blocks(
    ...Object.entries(LIMITS).flatMap(([title, limits]) => [
      `## ${title}`,
      table(['What', 'At most'], rowsOf(limits)),
    ]),
  ),
  kept: table(['What', 'Kept'], rowsOf(KEPT)),
});
