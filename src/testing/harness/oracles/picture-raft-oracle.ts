// Compares what the cluster picture says about Raft with the stores' actual state: each log cell, the commit line, the
// term, the rim, and how far a replica is behind.

import type { LogCell } from '../../../projections/pictures/cluster/card-log.ts';
import type { DrawnRange } from '../../../projections/pictures/cluster/cards.ts';
import type { Entry } from '../../../tikv/raft/entry.ts';
import { labelPatternOf, type EngineLog } from './engine-log.ts';
import type { PictureFindings } from './picture-findings.ts';
import { isDiskCertain, type Moment, type SeenCard } from './picture-moments.ts';

/** A lag of this many entries must be shown, even while the leader is delivering them. */
const LONG_LAG = 10;

function stateOf({ log, seen }: SeenCard, index: number): LogCell['state'][] {
  if (index < log.first) return ['compacted'];
  const entry = log.entries.get(index);
  if (entry === undefined) return ['missing'];
  if (index <= log.applied) return ['applied'];
  if (index <= log.commit) return ['committed'];
  // A lying disk reports a write that it has not made, and a paused store hears of none that it has.
  if (seen.hasLied || seen.isPaused) return ['disk', 'memory'];
  return [log.durable.has(`${index} ${entry.term}`) ? 'disk' : 'memory'];
}

function compareCell(found: PictureFindings, own: SeenCard, cell: LogCell): void {
  const { index, state, term, label, beginsTerm = false } = cell;
  found.count(`${state} cells`);
  const states = stateOf(own, index);
  if (!states.includes(state)) return found.fault(`the state of entry ${index}`, state, states);
  const entry = own.log.entries.get(index);
  found.same(`the term of entry ${index}`, term, entry?.term);
  const pattern = entry ? labelPatternOf(entry) : /^$/;
  if (!pattern.test(label)) found.fault(`the label of entry ${index}`, label, pattern.source);
  found.same(`entry ${index} beginning a term`, beginsTerm, pattern.test('no-op'));
}

/** The election timer fires on a tick, so its end follows from the next tick and the ticks that are left. */
function compareRim(
  found: PictureFindings,
  { world }: Moment,
  { card, seen, log }: SeenCard,
): void {
  const { rim } = card;
  const { timer, leaseUntil } = log;
  if (!seen.hasPower || seen.isPaused) return found.same('the rim of a stopped store', rim, null);
  const tick = 1000 * world.settings['raftstore.raft-base-tick-interval'];
  const lease = 1000 * world.settings['raftstore.raft-store-max-leader-lease'];
  const ticksLeft = timer && Math.max(1, timer.ticks - timer.elapsed);
  const end = ticksLeft === null ? leaseUntil : seen.nextTick + (ticksLeft - 1) * tick;
  const left = end === null ? 0 : seen.instantOf(end) - world.at;
  if (end === null) return found.same('the rim', rim, null);
  // The picture counts ticks in virtual time, so a drifting clock may put it off by one, and a jump by any number.
  if (timer && seen.skew === 'jump') return found.count('timers on a clock that has jumped');
  const slack = timer && seen.skew === 'drift' ? 1.01 * tick : 0;
  const kind = timer ? 'timer' : 'lease';
  found.count(slack > 0 ? 'timer rims on a drifting clock' : `${kind} rims`);
  if (Math.abs((rim?.left ?? 0) - Math.max(0, left)) > slack || (rim !== null && rim.kind !== kind))
    return found.fault('the rim', rim, { kind, left });
  if (rim === null) return;
  // A timer is reset between two ticks, so its first tick may be short.
  const leaseSpan = seen.instantOf(end) - seen.instantOf(end - lease);
  const spans = timer ? [timer.ticks * tick, (timer.ticks - 1) * tick] : [leaseSpan, leaseSpan];
  const [least = 0, most = 0] = spans.map((span) => Math.min(1, rim.left / span));
  if (rim.share < least - 1e-6 || rim.share > most + 1e-6)
    found.fault('the rim’s share', rim.share, [least, most]);
}

/** Checks the parts of a card that depend on its own store only. */
export function compareReplica(found: PictureFindings, moment: Moment, own: SeenCard): void {
  const { card, seen, log } = own;
  compareRim(found, moment, own);
  if (!isDiskCertain(seen)) return found.count('logs on an uncertain disk');
  found.count('logs');
  found.same('the term', card.term, log.term);
  found.same('the commit line', card.commit, log.commit);
  for (const cell of card.log) compareCell(found, own, cell);
}

/** Whether this log has committed another entry in this one's place, or one of a newer term before it. */
const rulesOut = ({ entries, commit }: EngineLog, { index, term }: Entry): boolean =>
  index <= commit
    ? (entries.get(index)?.term ?? term) !== term
    : (entries.get(commit)?.term ?? term) > term;

/** Checks the parts that depend on all of a Region's replicas, which `group` must list. */
export function compareGroup(
  found: PictureFindings,
  range: DrawnRange,
  group: readonly SeenCard[],
): void {
  found.count('groups');
  const logs = group.map(({ log }) => log);
  const commit = Math.max(...logs.map((log) => log.commit));
  found.same('the column’s commit index', range.commit, commit);
  const terms = group.filter(({ seen }) => seen.hasPower).map(({ log }) => log.term);
  if (terms.length === group.length)
    found.same('the column’s term', range.term, Math.max(...terms));
  const last = Math.max(...logs.map((log) => log.last));
  const indexes = range.indexes.map((_, i) => last - range.indexes.length + 1 + i);
  found.same('the column’s indexes', range.indexes, indexes);
  const shown = new Set(indexes);
  if (logs.some(({ entries }) => entries.has(last)))
    found.same('showing the last entry', shown.has(last), true);
  for (const { card, seen, log } of group) {
    found.where = `${card.store} r${card.region}`;
    const cells = card.log.map(({ index }) => index);
    found.same('the indexes', cells, indexes);
    const isLost = (entry: Entry): boolean =>
      entry.index > log.commit && logs.some((it) => rulesOut(it, entry));
    const lost = [...log.entries.values()].filter(isLost).map(({ index }) => index);
    const lag = Math.max(0, commit + 1 - Math.min(log.last + 1, ...lost));
    if (card.behind > 0) found.count('cards that are behind');
    if (card.behind > 0 || lag >= LONG_LAG || !seen.hasPower)
      found.same('the entries behind', card.behind, lag);
    const notes = card.notes.filter((note) => note.endsWith(' behind'));
    found.same('the note on its lag', notes, card.behind > 0 ? [`${card.behind} behind`] : []);
    for (const { index, isDisputed = false, isDoomed } of card.log) {
      const entry = log.entries.get(index);
      if (entry === undefined) continue;
      if (isDisputed) found.count('disputed cells');
      if (isDoomed) found.count('doomed cells');
      const differs = logs.some((it) => (it.entries.get(index)?.term ?? entry.term) !== entry.term);
      found.same(`entry ${index} being disputed`, isDisputed, differs);
      found.same(`entry ${index} being doomed`, isDoomed, isLost(entry));
    }
  }
}
