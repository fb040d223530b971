// Tests which heartbeats PD accepts, and how it explains rejecting one.
import { describe, expect, test } from 'vitest';
import { PdHarness } from '../../testing/harness/drivers/pd-harness.ts';
import type { Region } from '../raftstore/region.ts';
import type { Broken } from '../rules/rule.ts';
import { writtenEntry } from '../rules/written-rules.ts';
import { RegionTree, type Learned, type RegionBeat } from './regions.ts';

const peers = [{ id: 101, storeId: 1, role: 'Voter' }] as const;
const beatOf = (version: number, confVer: number, term: number, id = 1): RegionBeat => ({
  region: { id, startKey: '', endKey: '', epoch: { confVer, version }, peers },
  leader: null,
  term,
});

function learn(beat: RegionBeat, known: readonly RegionBeat[], broken: Broken = []): Learned {
  const tree = new RegionTree([]);
  for (const each of known) tree.learn(each);
  return tree.learn(beat, broken);
}

describe('whether a heartbeat is fresh', () => {
  interface Case {
    readonly name: string;
    readonly beat: RegionBeat;
    readonly known?: RegionBeat;
    readonly others?: readonly RegionBeat[];
    readonly holds: boolean;
  }

  test.each<Case>([
    { name: 'nothing is known', beat: beatOf(1, 1, 1), holds: true },
    { name: 'it says the same', beat: beatOf(3, 3, 3), known: beatOf(3, 3, 3), holds: true },
    { name: 'it says more', beat: beatOf(4, 5, 6), known: beatOf(3, 3, 3), holds: true },
    { name: 'an older term', beat: beatOf(9, 9, 2), known: beatOf(3, 3, 3), holds: false },
    { name: 'an older version', beat: beatOf(2, 9, 9), known: beatOf(3, 3, 3), holds: false },
    { name: 'an older conf_ver', beat: beatOf(9, 2, 9), known: beatOf(3, 3, 3), holds: false },
    {
      name: 'a newer Region there',
      beat: beatOf(2, 9, 9),
      others: [beatOf(3, 1, 1, 7)],
      holds: false,
    },
    {
      name: 'an older Region there',
      beat: beatOf(3, 1, 1),
      others: [beatOf(2, 9, 9, 7)],
      holds: true,
    },
  ])('$name', ({ beat, known, others = [], holds }) => {
    expect(learn(beat, known ? [known] : others).type !== 'stale').toBe(holds);
  });

  test('the verdict names the newer Region, and disabling the rule accepts the heartbeat', () => {
    const under = (...broken: string[]): Learned =>
      learn(beatOf(2, 1, 4), [beatOf(3, 1, 5, 7)], broken);
    expect(under()).toHaveProperty('verdict', {
      rule: 'pd/heartbeat-fresh',
      holds: false,
      facts: {
        region: 1,
        term: 4,
        version: 2,
        confVer: 1,
        knownRegion: 7,
        knownTerm: 5,
        knownVersion: 3,
        knownConfVer: 1,
      },
    });
    for (const name of ['mut:M18', 'pd/heartbeat-fresh']) expect(under(name).type).toBe('new');
    expect(under('mut:M15').type).toBe('stale');
  });

  test('the verdict leaves out the facts about a Region that PD does not know', () => {
    const learned = learn(beatOf(2, 1, 4), [], [writtenEntry('pd/heartbeat-fresh', 'term > 9')]);
    expect(learned).toHaveProperty('verdict.facts.term', 4);
    expect(learned).not.toHaveProperty('verdict.facts.knownRegion');
  });
});

test('PD rejects an old leader’s heartbeat, gives the reason, and keeps its own state', () => {
  const pd = new PdHarness();
  pd.begin(3);
  const now = pd.regions.get(1)?.region as Region;
  const beat = (region: Region, term: number) =>
    pd.call({
      type: 'region-heartbeat',
      region,
      leader: region.peers[0] as Region['peers'][number],
      term,
      pendingPeers: [],
      downPeers: [],
      approximateSize: 0,
      approximateKeys: 0,
      writtenBytes: 0,
      writtenKeys: 0,
      readBytes: 0,
      readKeys: 0,
    });
  const newer = { ...now, epoch: { ...now.epoch, version: now.epoch.version + 1 } };
  expect(beat(newer, 90)).toBeUndefined();
  expect(beat(now, 91)).toEqual({ type: 'refused', reason: 'Region 1 is known in a newer state' });
  expect(pd.events.at(-1)).toMatchObject({
    type: 'pd/heartbeat-refused',
    regionId: 1,
    term: 91,
    verdict: { rule: 'pd/heartbeat-fresh', holds: false, facts: { knownVersion: 2, version: 1 } },
  });
  const answer = pd.call({ type: 'get-region-by-id', regionId: 1 });
  expect(answer).toMatchObject({ region: { epoch: newer.epoch } });
});
