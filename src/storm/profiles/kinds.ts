// Defines the kinds of storm (randomized fault test) and their final checks:
// - Most kinds follow a fault profile. Clients compete for a few keys, and every key must be readable at the end.
// - In `splits`, a cluster grows under faults until it has split fifty times. Its Regions must then tile the key space,
//   in PD and on the stores, and be as balanced as the schedulers guarantee.
// - `generic` follows TinyKV's GenericTest (kv/test_raftstore/test_test.go): a scan must return exactly the
//   acknowledged writes. Bits of the seed enable a second writer and each kind of fault.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { below, between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { openOperations, storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import type { Command } from '../../sim/command.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { BankStorm } from './bank-storm.ts';
import { evennessProblems, ownersProblems, regionWeights } from './balance-invariants.ts';
import { NO_SPLITS, QUIET_PD } from '../run/quiet-pd.ts';
import { readerStorm } from './reader-storm.ts';
import { tuningStorm } from './tuning-storm.ts';
import { profileConfigOf, isBank, type StormProfile } from './profiles.ts';
import {
  playStorm,
  playToViolation,
  type Storm,
  type StormKind,
  type StormResult,
} from '../run/storm-run.ts';
import { fault, newNemesis, nextAction, pauseBetween, unreadable } from './nemesis.ts';

export interface StormPlan {
  readonly seed: number;
  readonly profile: StormProfile | 'generic' | 'splits' | 'readers';
  /** How long faults are injected, in virtual seconds. */
  readonly seconds: number;
  readonly stores?: number;
  readonly clients?: number;
  /** The protocol rules to disable on purpose. */
  readonly broken?: readonly string[];
}

export const runStorm = (plan: StormPlan): Promise<StormResult> =>
  playStorm(plan.seed, stormKindOf(plan));

export const runToViolation = (plan: StormPlan): Promise<StormResult> =>
  playToViolation(plan.seed, stormKindOf(plan));

export function stormKindOf(plan: StormPlan): StormKind {
  const { profile } = plan;
  if (profile === 'splits') return splits(plan);
  if (profile === 'generic') return generic(plan);
  if (profile === 'readers') return readerStorm(plan.seed, plan.seconds, plan.broken);
  if (profile === 'tuning') return tuningStorm(plan.seed, plan.seconds, clusterOf(plan, {}));
  if (!isBank(profile)) return profileStorm(plan, profile);
  const { settings = {} } = profileConfigOf(profile);
  return new BankStorm({ ...plan, profile }, clusterOf(plan, settings));
}

const clusterOf = (
  { stores = 3, clients = 3, broken = [] }: StormPlan,
  settings: SettingChanges,
): ClusterConfig => ({ stores, clients, settings, ...(broken.length === 0 ? {} : { broken }) });

const isPast = ({ seconds }: StormPlan, { conductor }: Storm): boolean =>
  conductor.now >= seconds * 1_000_000;

function profileStorm(plan: StormPlan, profile: StormProfile): StormKind {
  const nemesis = newNemesis(plan.seed, profile);
  const settings = {
    ...profileConfigOf(profile).settings,
    // Without check-quorum, a leader keeps sending to silent peers, so snapshots reach a store whose disk is busy.
    ...(profile === 'members' ? { 'raftstore.check-quorum': plan.seed % 3 === 0 } : {}),
  };
  return {
    cluster: clusterOf(plan, settings),
    isOver: (storm) => isPast(plan, storm),
    async act({ conductor, world }) {
      await conductor.advance(conductor.now + pauseBetween(nemesis));
      const command = nextAction(nemesis, world);
      if (command !== null) await conductor.give(command);
    },
    afterwards: (storm) => unreadable(storm, nemesis.keys),
  };
}

/** One client runs an append load, one puts and deletes at random, and the third reads. */
const APPENDER = 'c1';
const WRITER = 'c2';
const READER = 'c3';

/** Keeps a writer and a reader busy under the given faults, and scans all keys at the end. */
function writerStorm(
  plan: StormPlan,
  settings: SettingChanges,
  faults: (world: World) => readonly Command[],
  appends = true,
): StormKind {
  const rng = newRng(plan.seed, 'splits storm');
  const faultRate = between(rng, 80_000, 250_000);
  const load = { kind: 'append', rate: between(rng, 15, 30), duration: null } as const;
  let round = 0;
  return {
    cluster: clusterOf({ ...plan, stores: 5, clients: 3 }, settings),
    isOver: (storm) => isPast(plan, storm),
    async act(storm) {
      const { conductor, world } = storm;
      if (round === 0) {
        await conductor.advance(2_000_000);
        if (appends) await conductor.give({ type: 'load', client: APPENDER, load });
      }
      await conductor.advance(conductor.now + between(rng, 1, 200_000));
      round += 1;
      const isFree = (id: NodeId) => openOperations(world).every(({ client }) => client !== id);
      const ask = (client: NodeId, request: ClientRequest) =>
        conductor.give({ type: 'request', client, request });
      if (isFree(WRITER)) await ask(WRITER, write(rng, round));
      const from = pick(rng, ['key', 'log', keyOf(rng)]);
      if (chance(rng, 200_000) && isFree(READER))
        await ask(READER, { type: 'scan', from, to: '', limit: 30 });
      if (chance(rng, faultRate)) await storm.giveAll(faults(world));
    },
    /** This scan reads every key and is part of the checked operation history, so it must find all acknowledged writes. */
    async afterwards(storm) {
      const outcome = await storm.ask(READER, [{ type: 'scan', from: '', to: '', limit: 10_000 }]);
      if (outcome?.status !== 'ok' || outcome.result.type !== 'scan')
        return [`the last scan ends with ${JSON.stringify(outcome)}`];
      const keys = outcome.result.pairs.map(([key]) => key);
      return new Set(keys).size === keys.length ? [] : ['the last scan reads a key twice'];
    },
  };
}

const keyOf = (rng: Rng): string => `key${String(below(rng, 400)).padStart(3, '0')}`;

const write = (rng: Rng, n: number): ClientRequest =>
  chance(rng, 800_000)
    ? { type: 'put', key: keyOf(rng), value: `v${n}` }
    : { type: 'delete', key: keyOf(rng) };

/** PD counts as idle after this long without operators, which exceeds its scheduler and Region heartbeat intervals. */
const IDLE_FOR = 6_000_000;
const SPLITS = 50;

/**
 * Uses tiny Regions and lets PD run several operators at once. Every second seed enables hibernation, and every third
 * seed enables lease reads. `plan.seconds` is only an upper limit.
 */
function splits(plan: StormPlan): StormKind {
  const nemesis = newNemesis(plan.seed, 'splits');
  const settings = {
    'replication.max-replicas': 3,
    'coprocessor.region-split-keys': 4,
    'coprocessor.region-max-keys': 6,
    'schedule.leader-schedule-limit': 4,
    'schedule.region-schedule-limit': 8,
    'schedule.max-snapshot-count': 8,
    'raftstore.hibernate-regions': plan.seed % 2 === 1,
    'client.lease-reads': plan.seed % 3 === 0,
  };
  const base = writerStorm(plan, settings, (world) => [fault(nemesis, world)]);
  // Checks whether enough splits have happened. Regions are never removed, so all but the first come from a split.
  const isSplit = ({ world }: Storm) => Object.keys(world.regions).length > SPLITS;
  return {
    ...base,
    isOver: (storm) => isSplit(storm) || isPast(plan, storm),
    async afterwards(storm) {
      const { world, conductor } = storm;
      let since = conductor.now;
      const isIdle = () => {
        if (Object.keys(world.pd.operators).length > 0) since = conductor.now;
        return conductor.now - since >= IDLE_FOR;
      };
      const found = [
        await storm.settle('PD does not rest', isIdle),
        await storm.settle('owners differ', () => ownersProblems(world).length === 0),
      ];
      return [
        ...found.filter((problem) => problem !== null),
        ...ownersProblems(world),
        ...evennessProblems(
          regionWeights(world),
          Object.values(world.pd.stores).map(({ id }) => id),
        ),
        ...(await base.afterwards(storm)),
      ];
    },
  };
}

/** The faults that each bit of the seed enables. The lowest bit adds a second writer. */
const SWITCHES: readonly (readonly string[])[] = [
  [],
  ['link'],
  ['partition', 'isolate', 'cut', 'heal'],
  ['kill', 'restart'],
  ['change-peer', 'transfer-leader'],
  ['split'],
];

function generic(plan: StormPlan): StormKind {
  const { seed } = plan;
  const isOn = (bit: number) => ((seed >> bit) & 1) === 1;
  const enabled = SWITCHES.filter((_, bit) => isOn(bit)).flat();
  const nemeses = [newNemesis(seed, 'splits'), newNemesis(seed, 'regions')];
  const rng = newRng(seed, 'generic storm');
  const settings = {
    ...QUIET_PD,
    // Leave spare stores if the test changes membership. Otherwise, give every store a replica.
    'replication.max-replicas': enabled.includes('change-peer') ? 3 : 5,
    ...(enabled.includes('split')
      ? { 'coprocessor.region-split-keys': 20, 'coprocessor.region-max-keys': 30 }
      : NO_SPLITS),
  };
  const faults = (world: World): Command[] => {
    if (enabled.length === 0) return [];
    // Occasionally kill all stores at once.
    if (enabled.includes('kill') && chance(rng, 30_000))
      return storesOf(world).map((node) => ({ type: 'kill', node }));
    for (;;) {
      const command = fault(pick(rng, nemeses), world);
      const targetsClient = 'node' in command && command.node?.startsWith('c');
      const kind = command.type === 'admin' ? command.request.type : command.type;
      if (enabled.includes(kind) && !targetsClient) return [command];
    }
  };
  return writerStorm(plan, settings, faults, isOn(0));
}
