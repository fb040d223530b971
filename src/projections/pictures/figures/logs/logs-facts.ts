// Computes the Logs figure's data: a row per replica, a column per recent entry, and the entry to summarize.

import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../../tikv/raftstore/bootstrap.ts';
import { canTalk, hasCuts } from '../../../topics/cluster/reach.ts';
import { canDecide, isAlive, leaderOf, membersIn } from '../../../topics/cluster/selectors.ts';
import { detailedStatusOf, type DetailedStatus } from '../../../topics/raft/replica-status.ts';
import { majoritiesOf, votersIn } from '../../../state/membership.ts';
import { linkKey, type World } from '../../../state/world.ts';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { dataOf, type StoreData } from '../kit/store-data.ts';
import { clientWritesOf, type ClientWrite } from './client-writes.ts';
import {
  commitIn,
  entryOutcomeOf,
  outcomesAt,
  regionLogsOf,
  lostWriteIn,
  type EntryOutcome,
  type RegionLogs,
} from './entry-outcome.ts';
import { logColumnsOf, type LogsColumn } from './logs-columns.ts';
import { forecastsOf, type VoteForecast } from './next-winners.ts';
import { isSameEntry, isWrite, logsOf, type ReplicaLog } from './replica-logs.ts';
import { readOf, regionOfRead, type NewestRead } from './newest-read.ts';
import type { MapKey } from '../../../topics/pd/ordered-map.ts';

export interface LogsRow {
  readonly store: NodeId;
  /**
   * Cut links separate a `cut-off-leader` from a majority. A `cut-off` follower has lost a leader that has a majority,
   * or is without a majority like its leader. `slow-link` describes the link from the leader.
   */
  readonly status: DetailedStatus | 'destroyed' | 'cut-off' | 'cut-off-leader' | 'slow-link';
  /** The Region's other stores that cut links keep this one from talking to. */
  readonly cutFrom: readonly NodeId[];
  readonly first: number;
  readonly last: number;
  readonly isFromSnapshot: boolean;
  /** Set if the leader has compacted the entry that this replica needs next. */
  readonly snapshot: 'needed' | 'coming' | null;
}

export interface MarkedLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly isCut: boolean;
  readonly latency: Micros;
}

export interface LogsFacts {
  readonly rows: readonly LogsRow[];
  readonly columns: readonly LogsColumn[];
  /** The columns to use instead of `columns` when only three fit. */
  readonly fewColumns: readonly LogsColumn[];
  readonly leader: NodeId | null;
  readonly commit: number;
  readonly voters: number;
  readonly needed: number;
  /** The entry that the summary line describes: a lost write, else the highlighted entry, else the newest write. */
  readonly subject: EntryOutcome | null;
  /** How each voter would do as a candidate in the next election. */
  readonly forecasts: readonly VoteForecast[];
  /** The terms that get a color, oldest first. */
  readonly terms: readonly number[];
  /** The clients' writes, or null unless the `client` option is on. */
  readonly writes: readonly ClientWrite[] | null;
  /** The newest read, or null unless the `read` option is on. */
  readonly read: NewestRead | null;
  /** Each store's value for the key being read or, with the `data` option, for the key that `subject` writes. */
  readonly data: StoreData | null;
  /** The link that the lesson highlights, if any. */
  readonly link: MarkedLink | null;
  /** Whether the number of disks is shown below each column. */
  readonly showsCounts: boolean;
  readonly showsCommit: boolean;
  readonly showsWinners: boolean;
  readonly stressesTerms: boolean;
}

const START = RAFT_INIT_LOG_INDEX + 1;
const COLUMNS = 5;
const FEW_COLUMNS = 3;
const TERM_COLORS = 3;
/** A link with at least this latency is slow enough to explain why a follower is behind. */
const SLOW: Micros = 300_000;

function statusOf(
  { world, region }: RegionLogs,
  log: ReplicaLog,
  leader: NodeId | null,
): LogsRow['status'] {
  if (log.isDestroyed) return 'destroyed';
  const status = detailedStatusOf(world, log.replica);
  // Only links count here, because a store whose peers are down is not cut off from them.
  const isCutOff = (store: NodeId): boolean =>
    hasCuts(world) && !canDecide(world, region, (voter) => canTalk(world, store, voter));
  if (status === 'leader' && isCutOff(log.store)) return 'cut-off-leader';
  if (status !== 'follower' || leader === null) return status;
  const link = world.links[linkKey(leader, log.store)];
  // If the leader is the one without a majority, losing it does not make a follower cut off.
  if (isCutOff(leader) ? isCutOff(log.store) : link?.cut) return 'cut-off';
  return link !== undefined && !link.cut && link.latency >= SLOW ? 'slow-link' : status;
}

function rowOf(group: RegionLogs, log: ReplicaLog, leader: NodeId | null): LogsRow {
  const { world, region, logs } = group;
  const { store, first, last, isFromSnapshot, replica } = log;
  const leaderFirst = logs.find((each) => each.store === leader)?.first ?? 0;
  const isSent =
    (isAlive(world, store) && (replica.arriving !== null || replica.installing !== null)) ||
    world.flights.some(
      (flight) =>
        flight.kind === 'snapshot' &&
        flight.region === region &&
        flight.to === store &&
        flight.doomed === null,
    );
  const isBehind = !log.isDestroyed && last + 1 < leaderFirst;
  const transfer = isSent ? 'coming' : 'needed';
  const snapshot = isBehind ? transfer : null;
  const cutFrom = logs.map((each) => each.store).filter((other) => !canTalk(world, store, other));
  return {
    store,
    status: statusOf(group, log, leader),
    cutFrom,
    first,
    last,
    isFromSnapshot,
    snapshot,
  };
}

function markedLink(world: World, highlight: readonly string[]): MarkedLink | null {
  const [, from = '', to = ''] =
    highlight.map((ref) => /^link:(s\d+)-(s\d+)$/.exec(ref)).find(Boolean) ?? [];
  const link = world.links[linkKey(from, to)];
  return link === undefined ? null : { from, to, isCut: link.cut, latency: link.latency };
}

/** Picks the entry to describe at `index`. If two entries compete for it, prefer the one that a client wrote. */
function subjectAt(
  group: RegionLogs,
  index: number,
  writes: readonly ClientWrite[],
): EntryOutcome | null {
  const outcomes = outcomesAt(group, index);
  const sent = writes.find(({ entry }) => entry.index === index);
  const write = outcomes.find(({ entry }) => isWrite(entry));
  return write ?? (sent && entryOutcomeOf(group, sent.entry)) ?? outcomes[0] ?? null;
}

function newestWrite(
  group: RegionLogs,
  end: number,
  writes: readonly ClientWrite[],
): EntryOutcome | null {
  for (let index = end; index > end - COLUMNS; index--) {
    const outcome = subjectAt(group, index, writes);
    if (outcome !== null && isWrite(outcome.entry)) return outcome;
  }
  return subjectAt(group, end, writes);
}

/** Picks the terms that get a color. If there are too many, terms whose entries were all replaced are dropped first. */
function termsIn(columns: readonly LogsColumn[]): number[] {
  const shown = columns.flatMap(({ cells, outcome }) =>
    cells.flatMap((cell) => {
      if (cell === null || cell.kind === 'compacted') return [];
      if (cell.kind === 'several')
        return cell.term === null ? [] : { term: cell.term, isCurrent: true };
      const isCurrent = outcome?.kind !== 'committed' || isSameEntry(cell.entry, outcome.entry);
      return { term: cell.entry.term, isCurrent };
    }),
  );
  const ranked = shown.toSorted(
    (a, b) => Number(b.isCurrent) - Number(a.isCurrent) || b.term - a.term,
  );
  return [...new Set(ranked.map(({ term }) => term))]
    .slice(0, TERM_COLORS)
    .toSorted((a, b) => a - b);
}

const keyOf = (outcome: EntryOutcome | null): MapKey | null =>
  outcome?.entry.content.type === 'put'
    ? { space: outcome.entry.space, key: outcome.entry.content.key }
    : null;

function singleLog(logs: readonly ReplicaLog[], highlight: readonly string[]): ReplicaLog[] {
  const marked = logs.filter(({ store }) => highlight.includes(`store:${store}`));
  return [...marked, ...logs].slice(0, 1);
}

export function logsFacts(run: FigureRun, options: FigureOptions): LogsFacts {
  const { world } = run;
  const { show, highlight } = options;
  const showsRead = show.includes('read');
  const region = (showsRead ? regionOfRead(world) : null) ?? options.region;
  const group = regionLogsOf(world, region, logsOf(run, region, START));
  const leader = leaderOf(world, region)?.store ?? null;
  const writes = show.includes('client') && !showsRead ? clientWritesOf(run, region) : null;
  const lost = lostWriteIn(group);
  const end = Math.max(
    0,
    ...group.logs.map(({ replica }) => replica.log.lastIndex),
    ...(writes ?? []).map(({ entry }) => entry.index),
  );
  const markedIndex = highlight
    .map((ref) => /^entry:(?:s\d+\/)?(\d+)$/.exec(ref)?.[1])
    .find(Boolean);
  const subject =
    lost ??
    (markedIndex === undefined ? null : subjectAt(group, Number(markedIndex), writes ?? [])) ??
    newestWrite(group, end, writes ?? []);
  const columnOptions = {
    start: START,
    end,
    focus: markedIndex === undefined ? (lost?.entry.index ?? null) : Number(markedIndex),
    lost: lost?.entry ?? null,
  };
  const showsWinners = show.includes('winners');
  const stressesTerms = show.includes('terms');
  const showsOneLog = show.includes('one-log');
  const logs = showsOneLog ? singleLog(group.logs, highlight) : group.logs;
  const read = showsRead ? readOf(world, logs) : null;
  const replicas = logs.map(({ replica }) => replica);
  const data =
    read ??
    (show.includes('data')
      ? dataOf(world, replicas, keyOf(subject) ?? keyOf(newestWrite(group, end, [])))
      : null);
  const fewColumns = logColumnsOf(group, logs, columnOptions, FEW_COLUMNS);
  const columns =
    showsWinners || stressesTerms || data !== null
      ? fewColumns
      : logColumnsOf(group, logs, columnOptions, COLUMNS);
  const members = membersIn(world, region);
  return {
    rows: logs.map((log) => rowOf(group, log, leader)),
    columns,
    fewColumns,
    leader,
    commit: commitIn(group),
    voters: votersIn(members).length,
    needed: Math.max(...majoritiesOf(members).map(({ needed }) => needed)),
    subject,
    forecasts: forecastsOf(group, subject),
    terms: termsIn(columns),
    writes,
    read,
    data,
    showsCounts: !showsRead && !showsOneLog,
    link: markedLink(world, highlight),
    // Hide the shared commit marker when showing a read, because a read depends on each store's own commit index.
    showsCommit: !show.includes('no-commit') && !showsRead,
    showsWinners,
    stressesTerms,
  };
}

/** Returns the stores that could win the next election even though their logs lack the entry being described. */
export const rivalsIn = ({ subject, forecasts }: LogsFacts): NodeId[] =>
  subject === null || ['lost', 'replaced', 'gone'].includes(subject.kind)
    ? []
    : forecasts.filter(({ wins, hasEntry }) => wins && !hasEntry).map(({ store }) => store);
