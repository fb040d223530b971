// Splits and merges Regions continuously during a randomized fault test that has the `merges` feature. A fault can expose
// a merge bug only in the fraction of a second that a merge takes.

import { below, between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { readJournalSentence } from '../../projections/topics/journal/journal-sentences.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import type { ProtocolStep } from '../run/fault-scheduler.ts';
import { FAULT_ACTIONS, type FaultContext } from './actions.ts';

/** The storm injects faults right after these events. */
export const MERGE_STEPS: readonly ProtocolStep[] = [
  'raftstore/order-received',
  'raftstore/admin-proposed',
  'raftstore/merge-prepared',
  'raftstore/merge-catching-up',
  'raftstore/region-merged',
];

export class MergeDriver {
  readonly #rng: Rng;
  #nextAt: Micros = 0;
  /** The target Region of the merge that was just proposed, and the store that proposed it. */
  #begun: { readonly target: RegionId; readonly node: NodeId } | null = null;
  /** Commands that end a stall. They are issued when the next split or merge is due. */
  #ending: Command[] = [];
  /** A merge command, delayed until held prewrites have piled up. */
  #delayed: Command[] = [];

  constructor(seed: number) {
    this.#rng = newRng(seed, 'merges');
  }

  note({ event, id }: JournalRecord): void {
    if (event.type === 'raftstore/admin-proposed' && event.command === 'prepare-merge')
      this.#begun = { target: Number(readJournalSentence(event.detail)?.values[0]), node: id.node };
  }

  /** Returns the commands to issue now. */
  due(now: Micros, contextOf: () => FaultContext): readonly Command[] {
    const rng = this.#rng;
    const begun = this.#begun;
    this.#begun = null;
    if (begun !== null && chance(rng, 250_000))
      return racingSplit({ ...contextOf(), rng }, begun.target);
    // Stall the source leader's disk, so that the other peers finish the merge before it applies PrepareMerge.
    if (begun !== null && contextOf().has('lease-reads')) {
      const { node } = begun;
      this.#nextAt = now + 1_000_000;
      this.#ending.push({ type: 'disk', node, fault: { type: 'none' } });
      return [{ type: 'disk', node, fault: { type: 'stuck' } }];
    }
    if (now < this.#nextAt) return [];
    this.#nextAt = now + between(rng, 200_000, 900_000);
    if (this.#delayed.length > 0) return this.#delayed.splice(0);
    const context = { ...contextOf(), rng };
    if (context.has('merges-under-commits')) return this.#underCommits(context);
    return [...this.#ending.splice(0), ...splitOrMerge(context)];
  }

  /**
   * Holds prewrites during a merge, so that their timestamps are older than the source Region's last reads, then releases
   * them client by client. If one store leads both Regions, the target's leader is moved first, so that the merged
   * Region's leader has not seen those reads.
   */
  #underCommits(context: FaultContext): readonly Command[] {
    const { world, rng } = context;
    if (this.#ending.length > 0) return this.#ending.splice(below(rng, this.#ending.length), 1);
    const commands = splitOrMerge(context);
    const [first] = commands;
    if (first?.type !== 'pd' || first.request.type !== 'merge-region') return commands;
    const { region, target } = first.request;
    if (leaderOf(world, region)?.store === leaderOf(world, target)?.store)
      return FAULT_ACTIONS.transfers({ ...context, region: target })[0];
    const clients = Object.keys(world.clients);
    const prewrites = clients.map((from) => ({ kind: 'kv-prewrite', from, to: null }));
    this.#delayed = [first];
    this.#ending = prewrites.map((each) => ({ type: 'release-kind', ...each }));
    return prewrites.map((each) => ({ type: 'hold-kind', ...each }));
  }
}

function splitOrMerge(context: FaultContext): readonly Command[] {
  const isFew = Object.keys(context.world.regions).length <= between(context.rng, 1, 3);
  return FAULT_ACTIONS[isFew ? 'splits' : 'merges'](context)[0];
}

/** Splits the merge's target Region without going through PD, so that the split races with CommitMerge. */
function racingSplit(
  { world, rng, keys, spaces, store }: FaultContext,
  region: RegionId,
): Command[] {
  const space = pick(rng, spaces);
  const bounds = keys.map((key) => boundOf(space, key)).filter(() => chance(rng, 500_000));
  if (bounds.length === 0) return [];
  const node = leaderOf(world, region)?.store ?? store;
  return [
    { type: 'admin', node, region, request: { type: 'split', policy: 'usekey', keys: bounds } },
  ];
}
