// Computes the data for the Logs figure: a row for each replica, a column for each of the newest entries, and the entry
// that the figure is about.

import type { Bytes } from '../../../../base/bytes.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../../tikv/raftstore/bootstrap.ts';
import { isAlive, leaderOf, membersIn } from '../../../topics/cluster/questions.ts';
import { standingOf, type Standing } from '../../../topics/raft/replica-status.ts';
import { majoritiesOf, votersIn } from '../../../state/membership.ts';
import { linkKey, type World } from '../../../state/world.ts';
import type { FigureAsk } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { dataOf, type StoreData } from '../kit/store-data.ts';
import { clientWritesOf, type ClientWrite } from './client-writes.ts';
import { commitIn, fateOf, fatesAt, groupOf, lostWriteIn } from './entry-fate.ts';
import type { Fate, Group } from './entry-fate.ts';
import { columnsOf, type Column } from './logs-columns.ts';
import { prospectsOf, type Prospect } from './next-winners.ts';
import { isSame, isWrite, logsOf, type ReplicaLog } from './replica-logs.ts';
import { readOf, regionOfRead, type Read } from './newest-read.ts';

export interface Row {
  readonly store: NodeId;
  /** `cut-off` and `slow-link` describe the link from the leader. */
  readonly status: Standing | 'destroyed' | 'cut-off' | 'slow-link';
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
  readonly rows: readonly Row[];
  readonly columns: readonly Column[];
  /** The columns to use instead of `columns` when only three fit. */
  readonly fewColumns: readonly Column[];
  readonly leader: NodeId | null;
  readonly commit: number;
  readonly voters: number;
  readonly needed: number;
  /** The entry that the verdict is about: a lost write, or else the highlighted entry, or else the newest write. */
  readonly subject: Fate | null;
  readonly prospects: readonly Prospect[];
  /** The terms that get a color, oldest first. */
  readonly terms: readonly number[];
  /** The clients' writes, or null unless the part `client` is shown. */
  readonly writes: readonly ClientWrite[] | null;
  /** The newest read, or null unless the part `read` is shown. */
  readonly read: Read | null;
  /** Each row's value of the read's key or, with the part `data`, of the subject's key. */
  readonly data: StoreData | null;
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
const VIOLETS = 3;
/** A link with this latency is slow enough to explain why a follower is behind. */
const SLOW: Micros = 300_000;

function statusOf({ world }: Group, log: ReplicaLog, leader: NodeId | null): Row['status'] {
  if (log.isDestroyed) return 'destroyed';
  const standing = standingOf(world, log.replica);
  const link = leader === null ? undefined : world.links[linkKey(leader, log.store)];
  if (standing !== 'follower' || link === undefined) return standing;
  if (link.cut) return 'cut-off';
  return link.latency >= SLOW ? 'slow-link' : standing;
}

function rowOf(group: Group, log: ReplicaLog, leader: NodeId | null): Row {
  const { world, region, logs } = group;
  const { store, first, last, isFromSnapshot, replica } = log;
  const begins = logs.find((each) => each.store === leader)?.first ?? 0;
  const isSent =
    (isAlive(world, store) && (replica.arriving !== null || replica.installing !== null)) ||
    world.flights.some(
      (flight) =>
        flight.kind === 'snapshot' &&
        flight.region === region &&
        flight.to === store &&
        flight.doomed === null,
    );
  const isBehind = !log.isDestroyed && last + 1 < begins;
  const snapshot = isBehind ? (isSent ? 'coming' : 'needed') : null;
  return { store, status: statusOf(group, log, leader), first, last, isFromSnapshot, snapshot };
}

function markedLink(world: World, highlight: readonly string[]): MarkedLink | null {
  const [, from = '', to = ''] =
    highlight.map((ref) => /^link:(s\d+)-(s\d+)$/.exec(ref)).find(Boolean) ?? [];
  const link = world.links[linkKey(from, to)];
  return link === undefined ? null : { from, to, isCut: link.cut, latency: link.latency };
}

/** If two entries compete for an index, the student cares about the one that a client wrote. */
function subjectAt(group: Group, index: number, writes: readonly ClientWrite[]): Fate | null {
  const fates = fatesAt(group, index);
  const sent = writes.find(({ entry }) => entry.index === index);
  const write = fates.find(({ entry }) => isWrite(entry));
  return write ?? (sent && fateOf(group, sent.entry)) ?? fates[0] ?? null;
}

function newestWrite(group: Group, end: number, writes: readonly ClientWrite[]): Fate | null {
  for (let index = end; index > end - COLUMNS; index--) {
    const fate = subjectAt(group, index, writes);
    if (fate !== null && isWrite(fate.entry)) return fate;
  }
  return subjectAt(group, end, writes);
}

/** If there are more terms than colors, an entry that a committed one has replaced loses its color first. */
function termsIn(columns: readonly Column[]): number[] {
  const shown = columns.flatMap(({ cells, fate }) =>
    cells.flatMap((cell) => {
      if (cell === null || cell.kind === 'compacted') return [];
      if (cell.kind === 'several')
        return cell.term === null ? [] : { term: cell.term, counts: true };
      const counts = fate?.kind !== 'committed' || isSame(cell.entry, fate.entry);
      return { term: cell.entry.term, counts };
    }),
  );
  const ranked = shown.toSorted((a, b) => Number(b.counts) - Number(a.counts) || b.term - a.term);
  return [...new Set(ranked.map(({ term }) => term))].slice(0, VIOLETS).toSorted((a, b) => a - b);
}

const keyOf = (fate: Fate | null): Bytes | null =>
  fate?.entry.content.type === 'put' ? fate.entry.content.key : null;

function oneOf(logs: readonly ReplicaLog[], highlight: readonly string[]): ReplicaLog[] {
  const marked = logs.filter(({ store }) => highlight.includes(`store:${store}`));
  return [...marked, ...logs].slice(0, 1);
}

export function logsFacts(run: FigureRun, ask: FigureAsk): LogsFacts {
  const { world } = run;
  const { show, highlight } = ask;
  const showsRead = show.includes('read');
  const region = (showsRead ? regionOfRead(world) : null) ?? ask.region;
  const group = groupOf(world, region, logsOf(run, region, START));
  const leader = leaderOf(world, region)?.store ?? null;
  const writes = show.includes('client') && !showsRead ? clientWritesOf(run, region) : null;
  const lost = lostWriteIn(group);
  const end = Math.max(
    0,
    ...group.logs.map(({ replica }) => replica.log.lastIndex),
    ...(writes ?? []).map(({ entry }) => entry.index),
  );
  const named = highlight.map((ref) => /^entry:(?:s\d+\/)?(\d+)$/.exec(ref)?.[1]).find(Boolean);
  const subject =
    lost ??
    (named === undefined ? null : subjectAt(group, Number(named), writes ?? [])) ??
    newestWrite(group, end, writes ?? []);
  const wanted = {
    start: START,
    end,
    focus: named === undefined ? (lost?.entry.index ?? null) : Number(named),
    lost: lost?.entry ?? null,
  };
  const showsWinners = show.includes('winners');
  const stressesTerms = show.includes('terms');
  const isAlone = show.includes('one-log');
  const logs = isAlone ? oneOf(group.logs, highlight) : group.logs;
  const read = showsRead ? readOf(world, logs) : null;
  const replicas = logs.map(({ replica }) => replica);
  const data =
    read ??
    (show.includes('data')
      ? dataOf(world, replicas, keyOf(subject) ?? keyOf(newestWrite(group, end, [])))
      : null);
  const fewColumns = columnsOf(group, logs, wanted, FEW_COLUMNS);
  const columns =
    showsWinners || stressesTerms || data !== null
      ? fewColumns
      : columnsOf(group, logs, wanted, COLUMNS);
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
    prospects: prospectsOf(group, subject),
    terms: termsIn(columns),
    writes,
    read,
    data,
    showsCounts: !showsRead && !isAlone,
    link: markedLink(world, highlight),
    // A read depends on what each store knows to be committed, so one band for all would mislead.
    showsCommit: !show.includes('no-commit') && !showsRead,
    showsWinners,
    stressesTerms,
  };
}

/** The stores that could win the next election although their logs lack the subject entry. */
export const rivalsIn = ({ subject, prospects }: LogsFacts): NodeId[] =>
  subject === null || ['lost', 'replaced', 'gone'].includes(subject.kind)
    ? []
    : prospects.filter(({ wins, keeps }) => wins && !keeps).map(({ store }) => store);
