import { describe, expect, test } from 'vitest';
import type { World } from '../../../projections/state/world.ts';
import { HandJournal } from '../../../testing/fixtures/hand-journal.ts';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { ringModel, type StoreCardModel } from './ring-model.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

const card = (world: World, node: string): StoreCardModel => {
  const found = ringModel(world, 1).stores.find((each) => each.node === node);
  if (found === undefined) throw new Error(`no card of ${node}`);
  return found;
};

describe('the ring of the first picture', () => {
  const world = worldOf(ringFixture());

  test('the dead leader is down, and only its disk speaks', () => {
    expect(card(world, 's1')).toMatchObject({ look: 'down', timer: null, votes: null });
    expect(card(world, 's1').ariaLabel).toMatch(/^S1, down, on disk: term 6, log to \d+$/);
  });

  test('the candidate has its own vote, one is coming, one never will', () => {
    expect(card(world, 's2')).toMatchObject({ look: 'candidate', numbers: { term: 7 } });
    expect(card(world, 's2').votes?.map((vote) => vote.state)).toEqual(['none', 'has', 'coming']);
  });

  test('the voter says whom it voted for', () => {
    expect(card(world, 's3')).toMatchObject({
      look: 'follower',
      votedFor: 's2',
      numbers: { lastIndex: 12, commit: 11 },
    });
  });

  test('a card says in words what it shows', () => {
    expect(card(world, 's2').ariaLabel).toBe(
      'S2, candidate, term 7, log to 12, commit 11, 1 of 3 votes',
    );
  });

  test('the client waits for the store that it asked', () => {
    expect(ringModel(world, 1).clients[0]).toMatchObject({ asks: 'put a 3', tone: 'waits' });
  });
});

describe('links', () => {
  test('a cut is seen in the direction in which it is', () => {
    const fixture = new HandJournal();
    fixture.go(1).tell('world', { type: 'network/cut', from: 's1', to: 's2' });
    const { links } = ringModel(worldOf(fixture), 1);
    expect(links.find((link) => link.a === 's1' && link.b === 's2')).toMatchObject({
      cutThere: true,
      cutBack: false,
    });
    expect(links.find((link) => link.a === 's1' && link.b === 's3')?.cutThere).toBe(false);
  });
});

test('PD’s card names the leader of the Region that the ring shows', () => {
  const fixture = ringFixture();
  for (const [id, storeId] of [
    [1, 3],
    [1001, 1],
  ] as const) {
    const leader = { id: id + storeId, storeId, role: 'Voter' } as const;
    const region = {
      id,
      startKey: '',
      endKey: '',
      epoch: { confVer: 1, version: 2 },
      peers: [leader],
    };
    fixture.tell('pd1', { type: 'pd/region-learned', region, leader, term: 6 });
  }
  const lines = [1, 1001, 1005].map((region) => ringModel(worldOf(fixture), region).pd?.line);
  expect(lines).toEqual(['routes to S3', 'routes to S1', 'leader: unknown']);
});
