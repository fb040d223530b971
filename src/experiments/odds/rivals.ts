// Finds what a random draw was racing against, to explain why it changed the odds: other stores' election timeouts, and
// the moments at which stores began to ask for votes.

import type { Micros, NodeId } from '../../tikv/ids.ts';
import { regionOfDraw } from './lanes.ts';
import type { OddsStep } from './odds.ts';
import type { Draw } from './work/draws.ts';
import type { RoleChange } from './work/roles.ts';
import type { RunScan } from './work/scan-run.ts';

export interface Timeout {
  readonly node: NodeId;
  readonly ticks: number;
  readonly at: Micros;
  /** When the store next asked for votes, or null if something else happened to it first. */
  readonly askedAt: Micros | null;
}

const changesOf = ({ roles }: RunScan, store: NodeId, draw: Draw): RoleChange[] =>
  roles.filter(
    ({ node, region }) => node === store && (region === null || region === regionOfDraw(draw)),
  );

const isSetByCommand = (
  { question }: RunScan,
  drawn: Pick<Timeout, 'node' | 'at'>,
  until: Micros,
): boolean =>
  question.recording.commands.some(
    ({ at, command }) =>
      command.type === 'set-timer' &&
      at >= drawn.at &&
      at <= until &&
      command.timers.some(([node]) => node === drawn.node),
  );

/** Returns the election timeout drawn in this step, followed by the competing stores' timeouts, closest first. */
function raceAt(scan: RunScan, step: OddsStep): Timeout[] {
  const [drawn] = step.draws;
  if (drawn.kind !== 'timeout') return [];
  const newest = new Map<NodeId, Omit<Timeout, 'askedAt'>>();
  for (const { at, draws } of scan.moments.slice(0, step.after.index + 1))
    for (const draw of draws)
      if (draw.kind === 'timeout' && draw.region === drawn.region)
        newest.set(draw.node, { node: draw.node, ticks: draw.ticks, at });
  const racing = [...newest.values()].flatMap((timeout): Timeout[] => {
    const changes = changesOf(scan, timeout.node, drawn);
    const current = changes.findLast(({ at }) => at <= step.at);
    const next = changes.find(({ at }) => at > step.at);
    const askedAt = next?.role === 'asking' ? next.at : null;
    const isOut = current?.role === 'leader' || current?.role === 'down' || next?.role === 'leader';
    // Ignore the timeout of a store that is about to become a follower again, because it will draw a new one.
    const isStale = next?.role === 'follower' && next.at - step.at < step.at - timeout.at;
    const isReplaced = isStale || isSetByCommand(scan, timeout, next?.at ?? Infinity);
    return timeout.node !== drawn.node && (isOut || isReplaced) ? [] : [{ ...timeout, askedAt }];
  });
  const distance = ({ node, ticks }: Timeout): number =>
    node === drawn.node ? -1 : Math.abs(ticks - drawn.ticks);
  return racing.toSorted((a, b) => distance(a) - distance(b));
}

/** Returns the election timeout drawn in this step and its closest competitor, if they exist. */
export const timeoutsAt = (scan: RunScan, step: OddsStep): Timeout[] =>
  raceAt(scan, step).slice(0, 2);

/** Returns the competing election timeout that expired first, if any did. */
export const firstToAsk = (scan: RunScan, step: OddsStep): Timeout | undefined =>
  raceAt(scan, step)
    .filter(({ askedAt }) => askedAt !== null)
    .toSorted((a, b) => Number(a.askedAt) - Number(b.askedAt))[0];

/** If the receiver began to ask for votes while the step's message was in flight, returns how late the message was. */
export function latenessOf(scan: RunScan, { at, draws: [draw] }: OddsStep): Micros | null {
  if (draw.kind !== 'message' || draw.delay === null || draw.message.type !== 'raft') return null;
  const changes = changesOf(scan, draw.to, draw);
  const current = changes.findLast((change) => change.at <= at);
  const next = changes.find((change) => change.at > at);
  if (current?.role !== 'follower' || next?.role !== 'asking') return null;
  const lateness = at + draw.delay - next.at;
  return lateness > 0 ? lateness : null;
}
