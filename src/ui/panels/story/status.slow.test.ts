// Pauses randomized fault runs at random moments. Every view must then describe the status that `regionStatus` gives, and
// an oracle that inspects the engine must agree. LOOM_STATUS_STORMS sets the number of runs, and LOOM_SEED the first
// seed.

// @ci
import { afterEach, expect, test, vi } from 'vitest';
import { below, newRng } from '../../../base/rng.ts';
import { LONGEST_HEADLINE } from '../../../projections/explanations/narrator/activity-narration.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { storesOf } from '../../../projections/topics/cluster/selectors.ts';
import {
  regionStatus,
  type RegionStatus,
} from '../../../projections/topics/status/region-status.ts';
import { storeStatus } from '../../../projections/topics/cluster/store-status.ts';
import type { World } from '../../../projections/state/world.ts';
import { statusLabel, statusPhrase } from '../../../projections/topics/status/status-words.ts';
import { runLostMajority } from '../../../storm/lost-majority/lost-majority.ts';
import { runToViolation } from '../../../storm/profiles/kinds.ts';
import { Storm } from '../../../storm/run/storm-run.ts';
import { runSwarmOnce } from '../../../storm/mixed/mixed-storm.ts';
import { StatusOracle } from '../../../testing/harness/oracles/status-oracle.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { clusterStateOf } from '../../screens/what-if/what-if-model.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';

const STORMS = Number(process.env['LOOM_STATUS_STORMS'] ?? sampled(4, 10));
const FIRST_SEED = Number(process.env['LOOM_SEED'] ?? 1);

const PROFILES = [
  'mixed',
  'power',
  'network',
  'disks',
  'raft',
  'members',
  'elections',
  'regions',
] as const;

/** Each kind of randomized run, with a sampling rate: one in N of its steps is checked. */
const KINDS: readonly (readonly [number, (seed: number) => Promise<unknown>])[] = [
  ...PROFILES.map((profile) => {
    const isWide = ['raft', 'members', 'regions'].includes(profile);
    const run = (seed: number) =>
      runToViolation({ seed, profile, seconds: 15, stores: isWide || seed % 3 === 0 ? 5 : 3 });
    return [3, run] as const;
  }),
  [12, (seed) => runSwarmOnce(seed, [])],
  [6, (seed) => runLostMajority({ seed, isRunOnce: true })],
];

interface Reader {
  /** Whether the text describes the whole cluster. It then applies to a Region only if that is the cluster's only Region. */
  readonly isAboutCluster?: boolean;
  readonly read: (world: World, region: RegionId) => string;
  /** For each status, a pattern that the view's text must match in that status only. Statuses worded alike share one. */
  readonly claims: Readonly<Record<RegionStatus['kind'], RegExp>>;
}

const GUIDE_VACANT = /^(leader-out|electing|tied|unled)$/;
const GUIDE_CALM = /^(?!(starting|stopped|forced|leader-out|electing|tied|unled)$)/;
const BAND_NO_LEADER = /^no (working )?leader$/;
const BAND_LED = /is the leader$|locked$/;

const READERS: Readonly<Record<string, Reader>> = {
  table: {
    read: (world, region) =>
      `${statusLabel(regionStatus(world, region))}|${statusPhrase(world, region, world.at)}`,
    claims: {
      starting: /^starting\|/,
      absent: /^no such Region\|/,
      forced: /^forced leader\|.*by force$/,
      'no-majority': /^no majority\|/,
      electing: /electing$/,
      leaderless: /^no leader\|.*waiting$/,
      impaired: /, leader of term/,
      rivals: / leaders\|/,
      led: /^S\d+ leads\|/,
    },
  },
  guide: {
    isAboutCluster: true,
    read: (world) => narrate(world, world.at).kind,
    claims: {
      starting: /^starting$/,
      absent: GUIDE_CALM,
      forced: /^forced$/,
      'no-majority': /^stopped$/,
      electing: GUIDE_VACANT,
      leaderless: GUIDE_VACANT,
      impaired: GUIDE_VACANT,
      rivals: GUIDE_CALM,
      led: GUIDE_CALM,
    },
  },
  'what if': {
    isAboutCluster: true,
    read: (world) => clusterStateOf(world).words,
    claims: {
      starting: BAND_NO_LEADER,
      absent: BAND_NO_LEADER,
      forced: BAND_NO_LEADER,
      'no-majority': BAND_NO_LEADER,
      electing: BAND_NO_LEADER,
      leaderless: BAND_NO_LEADER,
      impaired: BAND_NO_LEADER,
      rivals: BAND_LED,
      led: BAND_LED,
    },
  },
};

/** Returns the pattern that a view's text must match. The narrator deliberately omits some statuses. */
function expectedClaim(name: string, world: World, region: RegionId): RegExp | undefined {
  const status = regionStatus(world, region);
  // For a bad disk, the narrator reports the disk, and does not report a missing leader or an election.
  if (name === 'guide' && labelOf(status).startsWith('impaired/disk')) return GUIDE_CALM;
  // While a request waits for PD, the narrator reports that wait instead of the missing leader.
  if (name === 'guide' && tellsOfWaitForPd(world)) return GUIDE_CALM;
  return READERS[name]?.claims[status.kind];
}

function tellsOfWaitForPd(world: World): boolean {
  const { kind, claims } = narrate(world, world.at);
  return kind === 'pd-out' && claims.some((claim) => claim.type === 'op' && claim.is === 'open');
}

const labelOf = (status: RegionStatus): string =>
  status.kind === 'impaired' ? `impaired/${status.impairment}` : status.kind;

class Tally {
  readonly counts: Record<string, number> = {};
  readonly wrong: string[] = [];

  count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1;
  }
}

function checkReaders(world: World, region: RegionId, place: string, tally: Tally): void {
  const isOnly = Object.keys(world.regions).every((id) => Number(id) === region);
  for (const [name, { read, claims, isAboutCluster }] of Object.entries(READERS)) {
    if (isAboutCluster && !isOnly) continue;
    const text = read(world, region);
    const [match, ...others] = [...new Set(Object.values(claims))].filter((each) =>
      each.test(text),
    );
    tally.count(`read by ${name}`);
    if (match !== expectedClaim(name, world, region) || others.length > 0)
      tally.wrong.push(`${place}: ${name} says "${text}"`);
  }
}

async function checkMoment(
  storm: Storm,
  oracle: StatusOracle,
  seed: number,
  tally: Tally,
): Promise<void> {
  const { world, conductor } = storm;
  await oracle.look(conductor, storm.disks());
  const moment = `seed ${seed} at ${conductor.now}`;
  const sources = world.timeline.merges.map(({ source }) => source.id);
  const regions = [...new Set([1, ...Object.keys(world.regions).map(Number), ...sources])];
  tally.count('moments');
  for (const region of regions) {
    const status = regionStatus(world, region);
    const place = `${moment}, Region ${region} is ${labelOf(status)}`;
    const { kind, leaders } = oracle.region(region);
    const leader = 'leader' in status ? status.leader?.store : undefined;
    tally.count(`Region ${labelOf(status)}`);
    if (kind !== labelOf(status) || (leader !== undefined && !leaders.includes(leader)))
      tally.wrong.push(`${place}: the oracle finds ${kind}, led by [${leaders.join()}]`);
    checkReaders(world, region, place, tally);
  }
  const isStopped = regions.some((region) => regionStatus(world, region).kind === 'no-majority');
  const { what, kind } = narrate(world, world.at);
  if (what.length > LONGEST_HEADLINE) tally.wrong.push(`${moment}: "${what}" is too long`);
  if (isStopped !== (kind === 'stopped'))
    tally.wrong.push(`${moment}: the guide is wrong about stopped Regions`);
  for (const store of storesOf(world)) {
    const { kind } = storeStatus(world, store);
    tally.count(`store ${kind}`);
    // Treat retiring and retired stores as running, because only PD knows about retirement, and the oracle does not ask
    // PD.
    if ((kind === 'retiring' || kind === 'retired' ? 'running' : kind) !== oracle.store(store))
      tally.wrong.push(
        `${moment}: ${store} is ${kind}, but the oracle finds ${oracle.store(store)}`,
      );
  }
}

/** The next randomized run advances time itself, so this hooks the status check into some of its steps. */
function interruptNextStorm(oneIn: number, tally: Tally): void {
  const start = Storm.start.bind(Storm);
  vi.spyOn(Storm, 'start').mockImplementation(async (seed, ...rest) => {
    vi.restoreAllMocks();
    const storm = await start(seed, ...rest);
    const rng = newRng(seed, 'moments');
    const oracle = new StatusOracle();
    const { conductor } = storm;
    const advance = conductor.advance.bind(conductor);
    const give = conductor.give.bind(conductor);
    conductor.advance = async (...step) => {
      const result = await advance(...step);
      if (below(rng, oneIn) === 0) await checkMoment(storm, oracle, seed, tally);
      return result;
    };
    conductor.give = async (command, ...more) => {
      if (command.type === 'kill' || command.type === 'destroy')
        await oracle.look(conductor, storm.disks());
      return give(command, ...more);
    };
    return storm;
  });
}

afterEach(() => void vi.restoreAllMocks());

test('all views and the engine agree on each status', { timeout: 30_000 * STORMS }, async () => {
  const tally = new Tally();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + STORMS; seed++) {
    const [oneIn, run] = KINDS[seed % KINDS.length] ?? [];
    interruptNextStorm(oneIn ?? 1, tally);
    await run?.(seed);
  }
  const { counts, wrong } = tally;
  if (process.env['LOOM_STATUS_STORMS']) console.log(counts, wrong.length, wrong.join('\n'));
  expect(wrong.slice(0, 20)).toEqual([]);
  expect(counts['moments']).toBeGreaterThan(10 * STORMS);
});
