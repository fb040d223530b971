// Builds the faults that a mixed storm (a randomized fault test) injects into a multi-member PD cluster.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { isPdGroup, pdMembers, pdNode } from '../../projections/topics/cluster/pd-group.ts';
import { storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import { PPM_MAX } from '../../sim/clock.ts';
import type { Command } from '../../sim/command.ts';
import { PD_NODE, type Micros, type NodeId } from '../../tikv/ids.ts';
import { crash, cut, pause, type FaultSteps } from '../run/fault-steps.ts';

interface PdFaultContext {
  readonly world: World;
  readonly rng: Rng;
}

/** Picks a PD member, usually the leader. With a single PD, no random number is used, so existing seeds are unaffected. */
export function somePd({ world, rng }: PdFaultContext): NodeId {
  if (!isPdGroup(world)) return PD_NODE;
  return chance(rng, 700_000) ? pdNode(world) : pick(rng, pdMembers(world));
}

/** Transfers PD leadership. Sometimes it also slows the new leader's disk, which delays saving its timestamp bound. */
export function handOver({ world, rng }: PdFaultContext): FaultSteps {
  const others = pdMembers(world).filter((each) => each !== pdNode(world));
  const node = pick(rng, others);
  const member = chance(rng, 200_000) ? null : node;
  const transfer: Command = { type: 'pd', request: { type: 'transfer-pd-leader', member } };
  if (chance(rng, 600_000)) return [[transfer]];
  const fault = { type: 'slow', by: between(rng, 1, 6) * 50_000 } as const;
  return [
    [{ type: 'disk', node, fault }, transfer],
    [{ type: 'disk', node, fault: { type: 'none' } }],
  ];
}

/**
 * Cuts one PD member off from the others. Stores and clients can often still reach it, because only then is it dangerous
 * to have two leaders.
 */
export function splitPd(context: PdFaultContext): FaultSteps {
  const { world, rng } = context;
  const member = somePd(context);
  const others = pdMembers(world).filter((each) => each !== member);
  const unreachable = chance(rng, 300_000) ? [...others, ...storesOf(world)] : others;
  const inward = unreachable.map((from) => [from, member] as const);
  const outward = unreachable.map((to) => [member, to] as const);
  return cut(pick(rng, [inward, outward, [...inward, ...outward], [...inward, ...outward]]));
}

export function stopPdLeader({ world, rng }: PdFaultContext): FaultSteps {
  const node = pdNode(world);
  return chance(rng, 400_000) ? crash(node) : pause(node);
}

/** Gives a PD member a random clock offset, and either no drift or the largest drift that the lease tolerates. */
export function skewPd({ world, rng }: PdFaultContext): FaultSteps {
  const node = pick(rng, pdMembers(world));
  const offset = between(rng, -5, 5) * 1_000_000;
  return [[{ type: 'skew', node, offset, ppm: pick(rng, [-PPM_MAX, 0, PPM_MAX]) }]];
}

/**
 * Isolates PD's leader until another member takes over. The old leader then rejoins with stale state, around the time the
 * new leader is itself isolated.
 */
export class PdRejoinDriver {
  readonly #rng: Rng;
  /** The member that is currently cut off, if any. */
  #isolated: NodeId | null = null;
  #nextAt: Micros = 0;

  constructor(seed: number) {
    this.#rng = newRng(seed, 'comebacks');
  }

  /** Returns the commands to issue now. */
  due(now: Micros, world: World): readonly Command[] {
    const leader = pdNode(world);
    const isolated = this.#isolated;
    if (leader === isolated) this.#nextAt = now + between(this.#rng, 100_000, 800_000);
    if (now < this.#nextAt) return [];
    this.#isolated = isolated === null ? leader : null;
    this.#nextAt = now + between(this.#rng, 0, 400_000);
    const member = isolated ?? leader;
    const type = isolated === null ? 'cut' : 'mend';
    return pdMembers(world)
      .filter((other) => other !== member)
      .flatMap((other) => [
        { type, from: member, to: other },
        { type, from: other, to: member },
      ]);
  }
}
