// Tests that the Majority figure shows the numbers that its lessons cite, and stays correct with a safety rule disabled
// or an empty cluster.

import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import type { MajorityFacts } from './majority-facts.ts';
import { MAJORITY } from './majority-figure.ts';
import { outlinesOf } from './majority-outlines.ts';
import { newWorld } from '../../../state/world.ts';
import type { SceneSource } from '../../../../scenes/scene-format.ts';
import { atEachStep, playTry, sceneOf } from '../../../../testing/harness/drivers/figure-runs.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { fourStores } from '../../../../lessons/scenes/four-stores.ts';
import { storeDies } from '../../../../lessons/scenes/store-dies.ts';
import { twoStores } from '../../../../lessons/scenes/two-stores.ts';
import { twoLists } from '../../../../lessons/stories/two-lists.ts';

const OPTIONS = { region: 1, show: [], highlight: [] };

const verdictOf = (facts: MajorityFacts): string =>
  MAJORITY.verdict(facts)
    .parts.map(({ text }) => text)
    .join('');

async function stepsOf(source: SceneSource): Promise<(step: string) => MajorityFacts> {
  const found = new Map<string, MajorityFacts>();
  await atEachStep(sceneOf(source), 'majority', ({ where, run, ask }) => {
    found.set(where, MAJORITY.facts(run, ask));
  });
  return (step) => must(found.get(`${source.id}/${step}`), step);
}

test('of four stores, two are in both majorities, and one more failure stops all writes', async () => {
  const at = await stepsOf(fourStores);
  const overlap = at('overlap');
  expect(outlinesOf(overlap).map(({ label, stores }) => [label, stores.join(' ')])).toEqual([
    ['These three saved ann = 70', 's1 s2 s3'],
    ['These three elected S2', 's2 s3 s4'],
  ]);
  expect(overlap.both).toEqual(['s2', 's3']);
  expect(overlap.cards.map(({ copy }) => copy?.value)).toEqual(['70', '70', '70', '90']);
  expect(['three', 'half', 'overlap', 'fifth'].map((step) => verdictOf(at(step)))).toEqual([
    'All three are up, and c1 wrote ann = 100. One may fail.',
    'Two of four are up, and c1’s write is not confirmed. Too few are left.',
    'Three of four are up. One more failure stops all writes.',
    'All five are up. Two may fail.',
  ]);
  expect(MAJORITY.text(overlap, false).join(' ')).toMatch(/in both groups.*4 replicas survive 1/);
  expect(MAJORITY.text(overlap, true).join(' ')).not.toMatch(/surviv/);
});

test('a snapshot and a lone candidate’s requests are shown, except beside an open question', async () => {
  const copying = (await stepsOf(storeDies))(storeDies.script[4]!.id);
  expect(copying.exchange).toEqual({ kind: 'snapshot', from: 's1', to: ['s4'] });
  const at = await stepsOf(twoStores);
  expect(at(twoStores.script[0]!.id).exchange).toBeNull();
  const alone = at(twoStores.script[3]!.id);
  expect(alone.exchange).toEqual({ kind: 'votes', from: 's1', to: ['s2'] });
  expect(MAJORITY.text(alone, false)).toContain('S1 asks for votes, and has only its own.');
  expect(MAJORITY.text(alone, true).join(' ')).not.toContain('asks for votes');
});

test('the verdict does not repeat the size of a majority that an outline gives', async () => {
  const facts = (await stepsOf(twoStores))('one-dies');
  expect(outlinesOf(facts)[0]?.label).toBe('A majority is two of two');
  expect(verdictOf(facts)).not.toContain('majority');
});

test('an outline says that its write is an earlier one once a card inside shows a newer value', async () => {
  const { tried } = await playTry(sceneOf(fourStores), 5, [{ name: '$s3', value: 'kill' }]);
  const facts = MAJORITY.facts(tried.run, { ...OPTIONS, show: ['values', 'saved'] });
  expect(facts.cards.map(({ copy }) => copy?.value)).toEqual(['70', '45', '70', '45']);
  expect(outlinesOf(facts).map(({ label }) => label)).toEqual([
    'These three saved ann = 70 earlier',
  ]);
});

test('without a majority the membership cannot change, and stays the same once the majority returns', async () => {
  const scene = sceneOf(twoStores);
  const blocked = [
    { name: '$s2', value: 'kill' },
    { name: '$s3', value: 'kill' },
    { name: '$replicas', value: 1 },
  ];
  const after = async (moves: typeof blocked): Promise<string> => {
    const { tried } = await playTry(scene, scene.script.length - 1, moves);
    return verdictOf(MAJORITY.facts(tried.run, OPTIONS));
  };
  expect(await after(blocked)).toBe(
    'One of three is up. Changing the members needs a majority too.',
  );
  expect(await after([...blocked, { name: '$s2', value: 'restart' }])).toMatch(
    /^Two of three are up, and c1 wrote ann = \d+\. One more/,
  );
});

test('a leader that commits alone makes two groups that do not overlap', async () => {
  const at = await stepsOf({
    format: 'loom/1',
    id: 'alone',
    title: 'Alone',
    seed: 1,
    cluster: { stores: 3 },
    picture: 'majority',
    steer: [{ electionTimeout: { s1: '1100ms', s2: '1900ms', s3: '1900ms' } }],
    script: [
      { id: 'led', do: ['put ann 1'], until: 'op(1).ok && quiet()', say: 'Led.' },
      {
        id: 'saved',
        do: ['mutate raft/commit-quorum on', 'cut s1 s2', 'cut s1 s3', 'put ann 2'],
        until: 'op(2).ok',
        say: 'Saved.',
      },
      { id: 'lost', do: ['kill s1'], until: "leader('r1') != null", say: 'Lost.' },
    ],
  });
  expect(at('lost').saved?.stores).toEqual(['s1']);
  expect(verdictOf(at('lost'))).toBe(
    'No store is in both groups. The new leader can lack the write.',
  );
});

test('an empty cluster has no cards and no majority', () => {
  const facts = MAJORITY.facts({ world: newWorld(), records: [], now: 0 }, OPTIONS);
  expect([facts.cards, MAJORITY.text(facts, false)]).toEqual([[], []]);
  expect(verdictOf(facts)).toBe('No store has a replica yet.');
});

test('the survivors’ cards show their missing link, and later their different hashes', async () => {
  const at = await stepsOf(twoLists.scene);
  expect(at('lost').cards.map(({ reaches }) => reaches)).toEqual([null, [], [], null]);
  expect(MAJORITY.text(at('lost'), false).join(' ')).toMatch(
    /S2: .*no link to S3\..*no link to S2/,
  );
  expect(at('back').cards.map(({ reaches }) => reaches)).toEqual([null, ['s3'], ['s2'], null]);
  expect(at('check').cards.map(({ check }) => check?.isEqual)).toEqual([
    undefined,
    true,
    false,
    undefined,
  ]);
});

test('the figure follows the zones, a replica’s move, and the Region that is most at risk', async () => {
  const lab = await labOf();
  const after = async (show: string[], ...lines: string[]): Promise<string> => {
    await runAll(lab, lines);
    const run = { world: lab.world, records: [], now: lab.world.at };
    const facts = MAJORITY.facts(run, { ...OPTIONS, show });
    return [verdictOf(facts), ...MAJORITY.text(facts, false)].join(' ');
  };
  const labels = ['s1 zone=a', 's2 zone=b', 's3 zone=b'].map((each) => `store label ${each}`);
  await runAll(lab, [
    'config set region-schedule-limit 0',
    'config set replica-schedule-limit 0',
    'join s4',
    'wait 4s',
  ]);

  expect(await after(['zones'], ...labels, 'wait 100ms')).toMatch(/^Zone b holds two of three/);
  expect(await after(['zones'], 'store label s3 zone=c', 'wait 100ms')).toContain(
    'Any one zone may fail',
  );
  expect(
    await after(['pd'], 'split m', 'wait 2s', 'operator add transfer-peer r1 s2 s4', 'wait 20ms'),
  ).toContain('from S2 to S4');
  expect(await after(['at-risk'], 'wait 5s', 'kill s2')).toContain('shows Region 1001.');
  expect(await after(['at-risk'], 'restart s2', 'wait 1s', 'kill s4')).toContain('shows Region 1.');
});
