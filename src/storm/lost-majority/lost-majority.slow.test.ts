// Runs a few randomized tests in which a Region loses its majority, and checks that their oracle detects a wrong recovery
// forecast.

import { beforeAll, expect, test } from 'vitest';
import type {
  RecoveryForecast,
  RegionForecast,
} from '../../projections/topics/recovery/recovery-forecast.ts';
import type { TxnForecast } from '../../projections/topics/recovery/recovery-transactions.ts';
import { runLostMajority } from './lost-majority.ts';
import { drawLoss, type LossPlan } from './plan.ts';
import { forecastProblems, type RecoveryEvidence } from '../recovery/oracle.ts';
import { stormWithout } from '../storm-rules.ts';

const SEEDS = [
  202, 211, 216, 227,
  // An empty peer receives data after its leader became a force leader.
  1171,
  // A salvaged log has unapplied writes.
  1627,
  // The survivor's log contains a lock's release, but not the next lock that was taken.
  5678,
  // A client has cached a split that PD never heard of.
  5996,
  // Log entries that were lost had reused a Region's id for other keys.
  6173,
  // An empty peer hides the tombstone that blocks a member of the recovered Region.
  101_236,
  // The survivor asks a newer peer on its own store whether it is still a member.
  101_242,
  // A reader's rollback of a transaction is lost, and the transaction's client is then told that it committed.
  102_057,
  // A reader commits the primary while the client is still retrying a prewrite whose lock was lost.
  102_502,
  // A reader has cached a rollback that was later lost, so it rolls back part of the commit that follows.
  201_620,
  // A reader has rolled back a key that an async commit has yet to prewrite.
  300_061,
  // A survivor becomes force leader twice, and the lost log entries had merged its keys into another Region.
  301_667,
  // A lost rollback had set the overlapped flag on another transaction's commit record, which survives.
  400_141,
  // The survivor relies on a removed voter, whose store has since created an empty peer.
  502_376,
  // A lost rollback of the primary existed only as the overlapped flag on another transaction's commit record.
  600_811,
  // A second outdated survivor applies a split, one half of which was already salvaged.
  730_522,
];

const trials: RecoveryEvidence[] = [];
const breaches: string[] = [];

beforeAll(async () => {
  for (const seed of SEEDS) {
    // These two features would keep a seed from reaching the case that it was chosen for.
    const drawn = drawLoss(seed);
    const features = drawn.features.filter(
      (name) => name !== 'pd-restarts' && name !== 'late-news',
    );
    const result = await runLostMajority({
      seed,
      plan: { ...drawn, features },
      onEvidence: (trial) => void trials.push(trial),
    });
    breaches.push(...result.breaches.map((breach) => `seed ${seed}: ${breach}`));
  }
}, 300_000);

test('the forecast is exact, every key is served, and no replica is left over', () => {
  expect([breaches, trials.length]).toEqual([[], SEEDS.length]);
});

test('a Region outlives an older survivor that is forced to finish a merge over its keys', async () => {
  expect((await runLostMajority({ seed: 730_718 })).breaches).toEqual([]);
});

// In these cases, PD has just restarted and accepts the recovery command immediately.
test.each([
  ['a replica that was told of its removal waits for its disk', 710_342],
  ['a Region that PD never heard of needs an outdated replica to go', 710_476],
  ['a survivor applies its own removal', 710_481],
  ['a survivor still has PD’s word that it may delete', 720_334],
  ['a snapshot narrows a survivor', 710_625],
  ['a snapshot brings keys that were to be lost', 710_467],
  ['a survivor has not read its disk yet', 710_759],
  ['a survivor has applied more than its log holds', 710_831],
  ['a surviving leader still appends', 710_779],
])('a recovery begins right after the loss, while %s', async (_what, seed) => {
  const drawn = drawLoss(seed);
  const plan: LossPlan = {
    ...drawn,
    lag: seed % 2 === 1 ? 'slow-disk' : drawn.lag,
    features: [...drawn.features, 'late-news', 'far-behind', 'pd-restarts'],
  };
  expect((await runLostMajority({ seed, plan })).breaches).toEqual([]);
});

test.each([
  ['client/keep-reporting', 8],
  ['client/withdraw-own-report', 11],
  ['pd/await-readers', 6],
  ['pd/outrank-forgotten', 7],
  ['raftstore/removal-lease', 1],
  ['pd/outrank-missed-split', 730_522],
  ['pd/bury-with-whole-map', 740_132],
  ['pd/bury-with-whole-map', 770_085],
])('a storm finds a violation without %s', async (rule, seed) => {
  expect((await stormWithout(rule, seed, 60)).breaches).not.toEqual([]);
});

type Change = (forecast: RecoveryForecast) => RecoveryForecast;

const inRegions =
  (change: (region: RegionForecast) => Partial<RegionForecast>): Change =>
  (forecast) => ({
    ...forecast,
    regions: forecast.regions.map((region) => ({ ...region, ...change(region) })),
  });

/** Corrupts the forecast for transactions with this status, and keeps its list of partly committed transactions in sync. */
const inTxns =
  (standing: TxnForecast['standing'], change: (txn: TxnForecast) => TxnForecast[]): Change =>
  (forecast) => {
    const transactions = forecast.transactions.flatMap((txn) =>
      txn.standing === standing ? change(txn) : [txn],
    );
    const isNamed = ({ txn, key }: { readonly txn: string | null; readonly key: string }) =>
      txn === null || transactions.some(({ name, lost }) => name === txn && lost.includes(key));
    return {
      ...inRegions(({ lost }) => ({ lost: lost.filter(isNamed) }))(forecast),
      lostElsewhere: forecast.lostElsewhere.filter(isNamed),
      transactions,
      torn: transactions.filter(({ kept, lost }) => kept.length > 0 && lost.length > 0),
    };
  };

const keysOf = ({ kept, lost, undecided }: TxnForecast) => [...kept, ...lost, ...undecided];

const WRONG_FORECASTS: readonly (readonly [what: string, change: Change, found: RegExp])[] = [
  [
    'leaves out a lost raw write',
    inRegions(({ lost }) => ({ lost: lost.filter(({ space }) => space === 'txn') })),
    /has lost \["v.*named lost \[\]/,
  ],
  [
    'names a raw write that stays',
    inRegions(({ lost }) => ({
      lost: lost.concat(lost.map((write) => ({ ...write, value: 'kept' }))),
    })),
    /named lost \["kept"/,
  ],
  [
    'names the wrong value to go back to',
    inRegions(({ reverts }) => ({ reverts: reverts.map(([key]) => [key, 'wrong']) })),
    /back to \["wrong"\]/,
  ],
  ['leaves out a write that appears', inRegions(() => ({ appearing: [] })), /log, .* named \[\]/],
  [
    'names a write that does not appear',
    inRegions(() => ({ appearing: [['never', 'v0']] })),
    /never got \[\]/,
  ],
  [
    'leaves out an empty Region',
    inRegions(({ survivor }) => ({ survivor: survivor ?? 's1' })),
    /created empty/,
  ],
  ['names an empty Region too many', inRegions(() => ({ survivor: null })), /was not created/],
  ['leaves out a confirmed transaction', inTxns('confirmed', () => []), /is not named/],
  ['leaves out a pessimistic lock', inTxns('open', () => []), /lost its lock/],
  [
    'keeps a key that is lost',
    inTxns('committing', (txn) => [{ ...txn, kept: keysOf(txn), lost: [], undecided: [] }]),
    /lacks a key that was to stay/,
  ],
  [
    'loses a key that stays',
    inTxns('committing', (txn) => [{ ...txn, kept: [], lost: keysOf(txn), undecided: [] }]),
    /has a key that was to be lost/,
  ],
  [
    'leaves open what the disks decide',
    inTxns('confirmed', (txn) => [{ ...txn, kept: [], lost: [], undecided: keysOf(txn) }]),
    /was already decided/,
  ],
];

test.each(WRONG_FORECASTS)('the oracle fails a forecast that %s', (_what, change, found) => {
  const problems = trials.flatMap(({ snapshot, ...trial }) =>
    forecastProblems({ ...trial, snapshot: { ...snapshot, forecast: change(snapshot.forecast) } }),
  );
  expect(problems.join('\n')).toMatch(found);
});
