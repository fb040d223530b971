// The unseen lines that bring a lesson to the same outcome as its run. A lesson leaves out the visitor's pauses, so without
// them its elections and races could go another way.
// Untranslated file: it writes console lines.

import { printCommand } from '../../lab/commands/print-command.ts';
import type { World } from '../../projections/state/world.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { leaderOf } from '../../projections/topics/cluster/questions.ts';
import { mapRegions, type MappedRegion } from '../../projections/topics/cluster/region-map.ts';
import { maxElectionTicks, microsOf } from '../../tikv/config.ts';
import { SECOND, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { Situation } from './situation.ts';
import { roundDuration } from './waits.ts';

/** A lesson replays its unseen waits each time that it opens, so they are kept this short. */
const LONGEST_PAUSE: Micros = 60 * SECOND;

/**
 * Ways to steer an action toward `outcome`, with the simplest first. `skipped` is how much of the visitor's pause before the
 * action the lesson has left out. Each `round` has other seeds, and all but the first begin with the whole pause.
 */
export function* steerings(
  world: World,
  outcome: Situation,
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

/** The Regions that another of their stores leads in `wanted`. */
function misled(world: World, wanted: Situation): (MappedRegion & { readonly heir: NodeId })[] {
  const heirs = new Map(wanted.leaders.ofRegions);
  return mapRegions(world).flatMap((region) => {
    const heir = heirs.get(region.region.startKey) ?? '';
    const canLead = region.voters.includes(heir) && world.nodes[heir]?.status === 'up';
    return canLead && leaderOf(world, region.id)?.store !== heir ? { ...region, heir } : [];
  });
}

/** The store that is to win gets a short election timeout, and its rivals get the longest. */
function timerLines(world: World, outcome: Situation): string[] {
  const { settings, nodes } = world;
  const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
  // A store ignores a candidate until the shortest timeout has passed on its own clock too.
  const short = (settings['raftstore.raft-election-timeout-ticks'] + 2) * tick;
  const long = maxElectionTicks(settings) * tick;
  return misled(world, outcome).map(({ id, voters, heir }) => {
    const timers = voters
      .filter((store) => nodes[store]?.status === 'up' && store !== leaderOf(world, id)?.store)
      .map((store) => [store, store === heir ? short : long] as const);
    return printCommand({ type: 'set-timer', region: id, timers });
  });
}

/** The last resort: leaders hand over to the stores, and the member of PD, that lead in `wanted`. */
export function handoverLines(world: World, wanted: Situation): string[] {
  const moves = misled(world, wanted).flatMap(({ id, heir }) => {
    const leader = leaderOf(world, id)?.store;
    return leader === undefined
      ? []
      : {
          line: `transfer-leader r${id} ${heir} at ${leader}`,
          done: `leader('r${id}') == '${heir}'`,
        };
  });
  const member = wanted.leaders.ofPd;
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
