// Tests Loom's diagnosis of a busy cluster by acting on it. A seed chooses the cluster, its load and its faults. The run
// is then forked three ways: one copy continues untouched, one has the diagnosed cause removed, and one takes the
// suggested step.

import { evenSplitKeys, PEOPLE } from '../../../base/people.ts';
import { below, newRng, pick, type Rng } from '../../../base/rng.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { forkPoint } from '../../../lab/in-memory/fork.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import type { SuggestedStep } from '../../../projections/explanations/actions/offer.ts';
import { trafficStep } from '../../../projections/explanations/actions/traffic-step.ts';
import type { Bottleneck, SlowParts } from '../../../projections/state/bottleneck.ts';
import type { World } from '../../../projections/state/world.ts';
import { bottleneckOf } from '../../../projections/topics/traffic/bottleneck.ts';
import { changedLoad } from '../../../projections/topics/traffic/changed-load.ts';
import { trafficLoad } from '../../../projections/topics/traffic/loads.ts';
import { measureTraffic } from '../../../projections/topics/traffic/measure.ts';
import { nextLimits } from '../../../projections/topics/traffic/next-limits.ts';
import { TRAFFIC_CLUSTER } from '../../../projections/topics/traffic/traffic-cluster.ts';
import { must } from '../../../base/assert.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import { SECOND } from '../../../tikv/ids.ts';
import { runAll } from './lab-of.ts';

/** The cluster keeps up if it completes this share of the requested operations. */
const KEEP_UP_SHARE = 0.95;
/** Every scenario starts with the same lines, which write the keys. The reported script omits them. */
const COMMON_SETUP_LINES = 4;

export interface RemedyResult {
  readonly lines: readonly string[];
  /** The throughput some time after the remedy (`done`), and at the same time in the control run (`without`). */
  readonly done: number;
  readonly without: number;
  readonly hasHelped: boolean;
}

export interface AdviceTrial {
  /** The console lines that led to the diagnosis. */
  readonly script: string;
  readonly diagnosis: Bottleneck;
  /** The result of removing the diagnosed cause, or null if Loom named no cause. */
  readonly removal: RemedyResult | null;
  readonly step: RemedyResult | null;
}

interface Scenario {
  readonly stores: number;
  readonly replicas: number;
  readonly lines: readonly string[];
}

function faultOf(rng: Rng, stores: readonly string[]): string[] {
  const store = pick(rng, stores);
  const others = stores.filter((each) => each !== store);
  const delay = pick(rng, [150, 300, 600]);
  return pick(rng, [
    [`disk ${store} slow ${delay}ms`],
    others.map((each) => `disk ${each} slow ${delay}ms`),
    [`lag ${store} ${delay / 2}ms`],
    [`lag c1 ${delay}ms`],
    [`latency c1 ${store} ${delay}ms`],
    [`loss c1 ${store} ${pick(rng, [5, 20])}%`],
    [`kill ${store}`],
    [`kill ${store}`, 'wait 3s', `restart ${store}`],
    [`scheduler add evict-leader ${store}`],
    [`config set cpu.queue-limit ${pick(rng, [1, 3, 10])}`],
    [`config set client.rpc-timeout ${pick(rng, [500, 1000, 2000])}`],
    ['c2: begin pessimistic', 'c2: lock acct', 'wait 1s', 'c3: begin pessimistic', 'c3: lock acct'],
  ]);
}

function scenarioOf(seed: number): Scenario {
  const rng = newRng(seed, 'advice trial');
  const replicas = pick(rng, [1, 3, 3, 3, 5]);
  const stores = Math.max(replicas, pick(rng, [3, 3, 4, 6]));
  const names = Array.from({ length: stores }, (_, place) => `s${place + 1}`);
  const regions = pick(rng, [1, 1, 2, 4, 6]);
  const reads = pick(rng, [0, 0, 30, 70, 100]);
  const load = [
    `load traffic ${pick(rng, [40, 70, 100, 150, 200])}/s --reads ${reads}`,
    `--keys ${pick(rng, ['all', 'all', 'all', 'growing', 'one'])}`,
    `--path ${pick(rng, ['leader', 'leader', 'any'])}`,
  ];
  return {
    stores,
    replicas,
    lines: [
      'wait 4s',
      ...[PEOPLE.slice(0, 50), PEOPLE.slice(50)].map((half) => `batch-put ${half.join(' 1 ')} 1`),
      'wait 1s',
      ...(regions > 1 ? [`split-at-leader r1 ${evenSplitKeys(regions).join(' ')}`] : []),
      'wait 20s',
      `config set cpu.request-time ${pick(rng, [0, 5, 20, 20, 20, 40, 100])}`,
      ...Array.from({ length: below(rng, 4) }, () => faultOf(rng, names)).flat(),
      load.join(' '),
      'wait 12s',
    ],
  };
}

const LONG_QUEUES = 'config set cpu.queue-limit 1000';

const repairsOf = ({ disks, links }: SlowParts): string[] => [
  ...disks.map((store) => `disk ${store} ok`),
  ...links.flatMap(([a, b]) => [`latency ${a} ${b} 30ms`, `loss ${a} ${b} 0%`]),
];

/** Returns the console lines that remove exactly the diagnosed cause. */
function removalOf(world: World, diagnosis: Bottleneck): string[] {
  const { limit } = diagnosis;
  const { client, load } = must(trafficLoad(world), 'a load');
  const freeCpu = ['config set cpu.request-time 0'];
  const scatter = [
    printCommand({ type: 'load', client, load: changedLoad(load, { keys: 'all' }) }),
  ];
  // Also remove the secondary limits that the diagnosis names, which would otherwise become the next bottleneck.
  const { processors, isLatchBusy, isQueueShort, faults } = nextLimits(world, diagnosis);
  const secondary = [
    ...(processors.length > 0 ? freeCpu : []),
    ...(isQueueShort ? [LONG_QUEUES] : []),
    ...(isLatchBusy ? scatter : []),
    ...(faults === null ? [] : repairsOf(faults)),
  ];
  switch (limit.type) {
    case 'stopped':
    case 'measuring':
    case 'moving':
    case 'keeps-up':
    case 'unexplained':
      return [];
    case 'outage':
      return Object.values(world.nodes).flatMap(({ id, status }) =>
        status === 'down' ? `restart ${id}` : [],
      );
    case 'latch':
      return [...scatter, ...secondary];
    case 'short-queue':
      return [LONG_QUEUES, ...secondary];
    case 'slowed':
      return [...repairsOf(limit), ...secondary];
    case 'round-trips':
      return [...Object.keys(world.nodes).map((node) => `lag ${node} 11ms`), ...secondary];
    default:
      return [...freeCpu, ...secondary];
  }
}

const UNDECIDED_LIMITS = ['measuring', 'moving'];
/** Seconds to wait for a remedy to take effect. A suggested step gets more time, because PD may have to move Regions. */
const SETTLE_SECONDS = { removal: 6, step: 20 };
const MEASURED_SECONDS = 8;
/** A change helps if the cluster then keeps up, or if its throughput grows by this factor. */
const GAIN = 1.1;

export async function adviceTrial(seed: number): Promise<AdviceTrial> {
  const { stores, replicas, lines } = scenarioOf(seed);
  const hosts = memoryHosts();
  const settings = { ...TRAFFIC_CLUSTER.settings, 'replication.max-replicas': replicas };
  const cluster = { stores, clients: 3, settings };
  const lab = await startInMemory({ seed, cluster, hosts, isHashed: false });
  // Ignore rejected commands, because random faults can conflict, such as two kills of the same store.
  for (const line of lines) await lab.run(line);
  for (let waited = 0; waited < 30; waited++) {
    if (!UNDECIDED_LIMITS.includes(bottleneckOf(lab.world).limit.type)) break;
    await lab.pass(SECOND);
  }

  const { world } = lab;
  const diagnosis = bottleneckOf(world);
  const script = [
    `${stores} stores, ${replicas} replicas`,
    ...lines.slice(COMMON_SETUP_LINES),
  ].join('; ');
  if (diagnosis.limit.type === 'keeps-up') return { script, diagnosis, removal: null, step: null };
  const offered = UNDECIDED_LIMITS.includes(diagnosis.limit.type)
    ? null
    : trafficStep(world, must(world.traffic.lastLoad, 'a load'), diagnosis);
  const removal = removalOf(world, diagnosis);
  const fork = await forkPoint(lab, hosts);
  const untouched = await fork(() => undefined);
  const attempt = async (
    changes: readonly string[],
    settles: number,
  ): Promise<RemedyResult | null> => {
    if (changes.length === 0) return null;
    const copy = await fork(() => undefined);
    await runAll(copy, changes);
    const end = lab.conductor.now + (settles + MEASURED_SECONDS) * SECOND;
    for (const each of [copy, untouched]) await each.pass(end - each.conductor.now);
    const { done, wanted } = measureTraffic(copy.world, MEASURED_SECONDS);
    const without = measureTraffic(untouched.world, MEASURED_SECONDS).done;
    return {
      lines: changes,
      done,
      without,
      hasHelped: done >= KEEP_UP_SHARE * wanted || done > GAIN * without,
    };
  };
  return {
    script,
    diagnosis,
    removal: await attempt(removal, SETTLE_SECONDS.removal),
    step: await attempt(offered === null ? [] : [lineOf(offered)], SETTLE_SECONDS.step),
  };
}

const lineOf = (step: SuggestedStep): string =>
  'request' in step ? printTry(step.request) : printCommand(step.command);
