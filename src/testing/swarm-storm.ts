// A mixed storm: the clients, faults and settings that its seed drew, then the calm, and the judges of progress.

import { between, luck, newChance, pick, type Chance } from '../base/chance.ts';
import { openOperations, storesOf } from '../projections/questions.ts';
import type { World } from '../projections/world.ts';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { TxnMode } from '../tikv/client/request.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import type { Habits } from './bank-counter.ts';
import { TXN_STEPS } from './bank-storm.ts';
import { Tellers } from './bank-tellers.ts';
import {
  playStorm,
  type Breach,
  type Storm,
  type StormKind,
  type StormResult,
} from './storm-run.ts';
import { Strikes, type Step } from './storm-strikes.ts';
import { newWeather, OPEN_MAX, request, unreadable, type Weather } from './storm-weather.ts';
import { BLOWS, zoneOf, type Scene } from './swarm-actions.ts';
import { comeToRest, makeProgressPossible } from './swarm-calm.ts';
import { actionsOf, settingsOf, type Chapter, type IngredientName, type Mix } from './swarm-mix.ts';

const REGION_STEPS: readonly Step[] = [
  'raft/became-leader',
  'raft/transfer-started',
  'raft/conf-changed',
  'raft/snapshot-sent',
  'raftstore/admin-proposed',
  'raftstore/peer-created',
  'raftstore/region-split',
];

/** The steps after which a storm about each chapter strikes. */
const STEPS: Readonly<Record<Chapter, readonly Step[]>> = {
  transactions: [...TXN_STEPS, ...TXN_STEPS.map(() => 'txn/prewritten' as const)],
  garbage: TXN_STEPS,
  placement: [
    ...REGION_STEPS,
    ...(['pd/operator-started', 'pd/operator-step-finished', 'raftstore/order-received'] as const),
  ],
  raft: [
    ...REGION_STEPS,
    ...(['raft/transfer-timeout-now-sent', 'raft/voted', 'raft/read-index-requested'] as const),
    ...(['raftstore/hibernated', 'raftstore/woken', 'raftstore/snapshot-installing'] as const),
  ],
};

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];

/** Several times what the busiest storm needs, and a few seconds of real time. */
const recordsMax = ({ seconds }: Mix): number => 200_000 + seconds * 10_000;

export const runSwarm = (
  seed: number,
  mix: Mix,
  broken: readonly string[] = [],
): Promise<StormResult> => playStorm(seed, new SwarmStorm(seed, mix, broken));

class SwarmStorm implements StormKind {
  readonly cluster: ClusterConfig;
  readonly recordsMax: number;
  readonly #mix: Mix;
  readonly #chance: Chance;
  readonly #strikes = new Strikes();
  /** Null in a storm without transactions. */
  readonly #tellers: Tellers | null;
  readonly #raw: Weather;
  readonly #rawClients: readonly NodeId[];
  readonly #lost: NodeId[] = [];
  /** Null until the clients have started. */
  #endsAt: Micros | null = null;
  #strikeAt: Micros = 0;
  #calmSince: Micros = 0;

  constructor(seed: number, mix: Mix, broken: readonly string[]) {
    const { stores, clients } = mix;
    this.#mix = mix;
    this.#chance = newChance(seed, 'swarm storm');
    this.recordsMax = recordsMax(mix);
    // The profile `elections` is the one whose reads go to replicas too.
    this.#raw = {
      ...newWeather(seed, this.#has('follower-reads') ? 'elections' : 'calm'),
      keys: KEYS,
    };
    const habits = habitsOf(mix);
    const tellers = habits === null ? 0 : Math.max(1, clients - Number(this.#has('raw')));
    this.#tellers = habits && new Tellers({ seed, accounts: KEYS, habits, clients: tellers });
    this.#rawClients = Array.from({ length: clients - tellers }, (_, i) => `c${tellers + i + 1}`);
    this.cluster = {
      ...{ stores, clients, settings: settingsOf(mix) },
      ...(habits === null ? {} : { accounts: KEYS }),
      ...(broken.length === 0 ? {} : { broken }),
    };
  }

  readonly #has = (name: IngredientName): boolean => this.#mix.drawn.includes(name);

  readonly watch = (records: readonly JournalRecord[]): void => {
    for (const record of records) {
      this.#strikes.note(record);
      this.#tellers?.note(record);
    }
  };

  isOver({ conductor, breaches }: Storm): boolean {
    return breaches.length > 0 || conductor.now >= (this.#endsAt ?? Infinity);
  }

  async act(storm: Storm): Promise<void> {
    const { conductor, world } = storm;
    const [chance, strikes] = [this.#chance, this.#strikes];
    if (this.#endsAt === null) await this.#begin(storm);
    await this.#tellers?.work(storm);
    if (
      this.#rawClients.length > 0 &&
      luck(chance, 80_000) &&
      openOperations(world).length < OPEN_MAX
    )
      await conductor.give(request(this.#raw, world, this.#rawClients));
    const reached = await strikes.advance(conductor, conductor.now + between(chance, 1, 40_000));
    // A strike that is due waits a while for a step, and comes anyway if none is taken.
    if (reached !== null || conductor.now >= this.#strikeAt + this.#mix.pace)
      await this.#strike(storm, reached);
    else if (conductor.now >= this.#strikeAt)
      strikes.wanted = pick(chance, STEPS[this.#mix.chapter]);
    for (const { id: node, status } of Object.values(world.nodes))
      if (status === 'down' && !strikes.isStruck(node) && !this.#lost.includes(node))
        strikes.endAt(this.#later(storm), node, { type: 'restart', node });
    await strikes.endDue(conductor);
    for (const node of this.#lost)
      if (world.nodes[node]?.status !== 'down') await conductor.give({ type: 'kill', node });
    storm.breaches.push(...(this.#tellers?.wrong.splice(0) ?? []));
  }

  async #begin(storm: Storm): Promise<void> {
    const { conductor } = storm;
    await conductor.advance(2_000_000);
    if (this.#has('placement-rules'))
      for (let store = 1; store <= this.#mix.stores; store++)
        await conductor.give({
          type: 'pd',
          request: { type: 'label-store', store, labels: zoneOf(store) },
        });
    await this.#tellers?.open(storm);
    this.#strikeAt = conductor.now;
    this.#endsAt = conductor.now + this.#mix.seconds * 1_000_000;
  }

  /** One to three actions at once, all at the same target. */
  async #strike(storm: Storm, step: JournalRecord | null): Promise<void> {
    const { conductor, world } = storm;
    const [chance, actions] = [this.#chance, actionsOf(this.#mix)];
    this.#strikes.wanted = null;
    this.#strikeAt = conductor.now + between(chance, 0, this.#mix.pace);
    const scene = this.#sceneAt(world, step);
    for (let left = actions.length === 0 ? 0 : between(chance, 1, 3); left > 0; left--) {
      const [begin, end = []] = BLOWS[pick(chance, actions)](scene);
      for (const command of begin)
        if ((await conductor.give(command)).ok && command.type === 'kill-at')
          this.#tellers?.trapped.add(command.node);
      const at = this.#later(storm);
      for (const command of end) this.#strikes.endAt(at, null, command);
    }
  }

  /** Most faults are over before a timeout notices them. Some last longer than any timeout. */
  #later({ conductor }: Storm): Micros {
    const most = pick(this.#chance, [500_000, 2_000_000, 2_000_000, 6_000_000]);
    return conductor.now + between(this.#chance, 1000, most);
  }

  /** Aims at the node that took the step, at its Region, and at a client that is waiting for that node. */
  #sceneAt(world: World, step: JournalRecord | null): Scene {
    const chance = this.#chance;
    const [stores, node] = [storesOf(world), step?.id.node ?? ''];
    const open = openOperations(world);
    const waiting = open.filter(({ client, to }) => client === node || to === node);
    const committing = waiting.filter(
      ({ request: { type } }) => type === 'commit' || type === 'move',
    );
    const [operations = []] = [committing, waiting, open].filter((some) => some.length > 0);
    const operation = operations.length === 0 ? null : pick(chance, operations);
    const regions = Object.values(world.regions).map(({ region }) => region.id);
    return {
      ...{ world, chance, has: this.#has, keys: KEYS, lost: this.#lost },
      spaces: [
        ...(this.#tellers === null ? [] : (['txn'] as const)),
        ...(this.#rawClients.length === 0 ? [] : (['raw'] as const)),
      ],
      store: stores.includes(node) && luck(chance, 700_000) ? node : pick(chance, stores),
      client: operation?.client ?? pick(chance, Object.keys(world.clients)),
      region: regionOf(step) ?? pick(chance, regions.length === 0 ? [1] : regions),
    };
  }

  readonly clear = async (storm: Storm): Promise<void> => {
    this.#strikes.wanted = null;
    await makeProgressPossible(storm, this.#lost);
    for (const [node, { trap }] of Object.entries(storm.world.clients))
      if (trap !== null) await storm.conductor.give({ type: 'kill-at', node, step: null });
    this.#calmSince = storm.conductor.now;
  };

  readonly finish = async (storm: Storm): Promise<void> => this.#tellers?.finish(storm);

  async afterwards(storm: Storm): Promise<readonly Breach[]> {
    const stuck = await comeToRest(storm, this.#calmSince);
    if (stuck.length > 0) return stuck;
    return [
      ...((await this.#tellers?.afterwards(storm)) ?? []),
      ...(this.#rawClients.length === 0 ? [] : await unreadable(storm, KEYS)),
    ];
  }
}

function regionOf(step: JournalRecord | null): number | null {
  const event = step?.event ?? {};
  const named = 'regionId' in event ? event.regionId : 'region' in event ? event.region : null;
  return typeof named === 'number' ? named : null;
}

/** Null if the storm drew no transactions. */
function habitsOf({ drawn, stores }: Mix): Habits | null {
  const has = (name: IngredientName) => drawn.includes(name);
  const optimistic: TxnMode[] = [
    ...(has('2pc') ? [{}] : []),
    ...(has('async') ? [{ asyncCommit: true } as const] : []),
    ...(has('1pc') ? [{ onePc: true } as const] : []),
    ...(has('1pc') && has('async') ? [{ onePc: true, asyncCommit: true } as const] : []),
  ];
  const locking = (optimistic.length === 0 ? [{}] : optimistic).map(
    (mode) => ({ ...mode, pessimistic: true }) as const,
  );
  const modes = [...optimistic, ...(has('pessimistic') ? locking : [])];
  if (modes.length === 0) return null;
  return {
    ...{ modes, adds: 8, shops: 0, notes: has('unlocked-keys') },
    collects: has('gc') ? 12 : 0,
    looksBack: has('old-reads') ? 15 : 0,
    thinks: has('long-transactions') ? 25 : 0,
    ...(has('follower-reads') ? { replicas: stores } : {}),
  };
}
