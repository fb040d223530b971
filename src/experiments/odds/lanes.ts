// Computes the timeline below the odds chart: each store's roles over time, in the Region that the outcome is about.

import { traitsOf } from '../../projections/topics/network/message-kind.ts';
import { nodeRank, parseNodeId, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { biggestStep, type Odds } from './odds.ts';
import type { Draw } from './work/draws.ts';
import type { TimelineRole, RoleChange } from './work/roles.ts';

export interface RoleInterval {
  readonly role: Exclude<TimelineRole, 'resumed'>;
  readonly from: Micros;
  to: Micros;
}

export interface RoleLane {
  readonly store: NodeId;
  readonly intervals: readonly RoleInterval[];
}

export function regionOfDraw(draw: Draw | undefined): RegionId | null {
  if (draw?.kind === 'message') return traitsOf(draw.message).region;
  return draw?.kind === 'timeout' ? draw.region : null;
}

export function regionShown(odds: Odds): RegionId | null {
  const { question, roles } = odds.survey;
  if ('region' in question.outcome) return question.outcome.region;
  const oldest = roles.find(({ region }) => region !== null)?.region ?? null;
  return regionOfDraw(biggestStep(odds)?.draws[0]) ?? oldest;
}

function intervalsOf(changes: readonly RoleChange[]): RoleInterval[] {
  const intervals: RoleInterval[] = [];
  for (const change of changes) {
    // A resumed store returns to the role that it had before it was paused.
    const role = change.role === 'resumed' ? (intervals.at(-2)?.role ?? 'none') : change.role;
    const last = intervals.at(-1);
    if (last?.role === role) continue;
    if (last !== undefined) last.to = change.at;
    intervals.push({ role, from: change.at, to: Infinity });
  }
  return intervals;
}

export function lanesOf(odds: Odds): RoleLane[] {
  const shown = regionShown(odds);
  const changes = odds.survey.roles.filter(({ region }) => region === null || region === shown);
  const nodes = new Set(changes.filter(({ region }) => region === shown).map(({ node }) => node));
  return [...nodes]
    .filter((node) => parseNodeId(node)?.kind === 'store')
    .toSorted((a, b) => nodeRank(a) - nodeRank(b))
    .map((store) => ({
      store,
      intervals: intervalsOf(changes.filter(({ node }) => node === store)),
    }));
}
