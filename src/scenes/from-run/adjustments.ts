// Generates hidden console lines that steer a lesson to the same outcome as the run that it was generated from. A lesson
// omits the user's pauses, so its elections and races could otherwise turn out differently.
// Untranslated file: it writes console lines.

import { printCommand } from '../../lab/commands/print-command.ts';
import type { World } from '../../projections/state/world.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { mapRegions, type MappedRegion } from '../../projections/topics/cluster/region-map.ts';
import { maxElectionTicks, microsOf } from '../../tikv/config.ts';
import { SECOND, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { Fingerprint } from './fingerprint.ts';
import { roundDuration } from './waits.ts';

/** The longest hidden wait allowed, because a lesson replays these waits every time it opens. */
const LONGEST_PAUSE: Micros = 60 * SECOND;

/**
 * Yields hidden console lines that may steer an action to `outcome`, simplest first. `skipped` is the part of the user's
 * pause that the lesson dropped. Each `round` uses different seeds, and later rounds try the full pause first.
 */
export function* adjustments(
  world: World,
  outcome: Fingerprint,
  skipped: Micros,
  round: number,
): Generator<string[]> {
  const timers = timerLines(world, outcome);
  const pause = (most: Micros): string[] =>
    skipped > 0 ? [`wait ${roundDuration(Math.min(skipped, most))}`] : [];
  const short = [[], pause(SECOND / 2)];
  const pauses = round === 0 ? [...short, pause(LONGEST_PAUSE)] : [pause(LONGEST_PAUSE), ...short];
  if (round < 2) yield* pauses.flatMap((lines) => [lines, [...lines, ...timers]]);
  for (let seed = 100 * round + 1; ; seed++) {
    const lines = pauses[(seed - 1 - 100 * round) % pauses.length] ?? [];
    yield [...lines, printCommand({ type: 'reseed', seed }), ...(seed % 2 === 0 ? timers : [])];
  }
}

/** Returns the Regions that `target` gives a different leader (`heir`), if that store is a running voter. */
function regionsWithWrongLeader(
  world: World,
  target: Fingerprint,
): (MappedRegion & { readonly heir: NodeId })[] {
  const successors = new Map(target.leaders.ofRegions);
  return mapRegions(world).flatMap((region) => {
    const heir = successors.get(region.region.startKey) ?? '';
    const canLead = region.voters.includes(heir) && world.nodes[heir]?.status === 'up';
    return canLead && leaderOf(world, region.id)?.store !== heir ? { ...region, heir } : [];
  });
}

/** Returns commands that rig elections by giving the intended winner a short timeout and the other stores the maximum. */
function timerLines(world: World, outcome: Fingerprint): string[] {
  const { settings, nodes } = world;
  const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
  // Wait slightly longer than the minimum election timeout, because voters ignore candidates until it has passed.
  const short = (settings['raftstore.raft-election-timeout-ticks'] + 2) * tick;
  const long = maxElectionTicks(settings) * tick;
  return regionsWithWrongLeader(world, outcome).map(({ id, voters, heir }) => {
    const timers = voters
      .filter((store) => nodes[store]?.status === 'up' && store !== leaderOf(world, id)?.store)
      .map((store) => [store, store === heir ? short : long] as const);
    return printCommand({ type: 'set-timer', region: id, timers });
  });
}

/** As a last resort, transfers leadership to the stores and the PD member that lead in `target`. */
export function handoverLines(world: World, target: Fingerprint): string[] {
  const moves = regionsWithWrongLeader(world, target).flatMap(({ id, heir }) => {
    const leader = leaderOf(world, id)?.store;
    if (leader === undefined) return [];
    const line = `transfer-leader r${id} ${heir} at ${leader}`;
    return { line, done: `leader('r${id}') == '${heir}'` };
  });
  const member = target.leaders.ofPd;
  if (member !== null && (pdLeader(world) ?? member) !== member)
    moves.push({
      line: printCommand({ type: 'pd', request: { type: 'transfer-pd-leader', member } }),
      done: `pdLeader() == '${member}'`,
    });
  return [
    ...moves.map(({ line }) => line),
    ...moves.map(({ done }) => `wait until ${done} within 3s`),
  ];
}
