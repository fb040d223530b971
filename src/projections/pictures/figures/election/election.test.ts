// Tests the Election figure's text at each step of its lessons, with a safety rule disabled, and without a cluster.

import { expect, test } from 'vitest';
import { electionFacts } from './election-facts.ts';
import { ELECTION } from './election-figure.ts';
import { newWorld } from '../../../state/world.ts';
import type { SceneSource } from '../../../../scenes/scene-format.ts';
import {
  atEachStep,
  playTry,
  sceneOf,
  type ShownFigure,
} from '../../../../testing/harness/drivers/figure-runs.ts';
import { disruptive } from '../../../../lessons/scenes/disruptive.ts';
import { elect } from '../../../../lessons/scenes/elect.ts';
import { loseTheLeader } from '../../../../lessons/scenes/lose-the-leader.ts';
import { noWinner } from '../../../../lessons/challenges/no-winner.ts';
import { preVote } from '../../../../lessons/scenes/pre-vote.ts';
import { splitVote } from '../../../../lessons/scenes/split-vote.ts';

const plain = (text: string): string => text.replaceAll('\u00a0', ' ');

/** The figure's facts and text. `secret` is the text while a question is open, which must not reveal the answer. */
function readFigure({ run, ask }: Pick<ShownFigure, 'run' | 'ask'>) {
  const facts = electionFacts(run, ask);
  return {
    facts,
    verdict: plain(
      ELECTION.verdict(facts)
        .parts.map(({ text }) => text)
        .join(''),
    ),
    text: plain(ELECTION.text(facts, false).join(' ')),
    secret: plain(ELECTION.text(facts, true).join(' ')),
  };
}

async function stepsOf(source: SceneSource) {
  const steps: Record<string, ReturnType<typeof readFigure>> = {};
  await atEachStep(sceneOf(source), 'election', (shown) => {
    steps[shown.where.slice(source.id.length + 1)] = readFigure(shown);
  });
  return steps;
}

const OPTIONS = { region: 1, show: [], highlight: [] };

test('a split vote is resolved when one store times out first', async () => {
  const { refused, chance, elected, 'no-winner': tied } = await stepsOf(splitVote);
  expect(refused?.secret).not.toContain('I have voted');
  expect(tied?.text).toContain('S2: I have voted');
  expect(refused?.secret).not.toContain('to win');
  expect(tied?.verdict).toBe('The vote is split, so nobody leads.');
  expect(chance?.secret).not.toContain('is set to');
  expect(elected?.verdict).toBe('The tie cost 1.0 s and no data.');
  expect(elected?.text).toContain('Term 6: nobody wins. For S1: “S1’s vote”.');
  expect(elected?.text).toContain(
    'Term 7: S2 wins. For S2: “S2’s vote”, “S1’s vote”, “S3’s, on its way”.',
  );
  const seconds = elected?.facts.stores.map(({ spans }) =>
    spans
      .filter((span) => span.kind === 'wait')
      .slice(0, 2)
      .map(({ length }) => length / 1e6),
  );
  expect(seconds).toEqual([
    [1.5, 1.5],
    [1.5, 1],
    [1.5, 1.9],
  ]);
});

test('three timers of 1.0 s tie again', async () => {
  const moves = ['$s1', '$s3'].map((name) => ({ name, value: 1000 }));
  const { tried } = await playTry(sceneOf(splitVote), 6, moves);
  expect(readFigure({ run: tried.run, ask: OPTIONS }).text).toContain('Term 7: nobody wins.');
});

test('of two rivals, the one whose request arrives first wins', async () => {
  const { tried } = await playTry(sceneOf(splitVote), 6, [{ name: '$s1', value: 1000 }]);
  const { verdict } = readFigure({ run: tried.run, ask: OPTIONS });
  expect(verdict).toBe('S1 leads. Its request reached S3 first.');
});

test.each([disruptive, preVote])(
  'the handle of $id starts at the time when S3 returned',
  async (source) => {
    const last = source.script.at(-1);
    const [cut] = (await stepsOf(source))[last?.id ?? '']?.facts.cuts ?? [];
    const away = ((cut?.to ?? 0) - (cut?.from ?? 0)) / 1000;
    expect(Math.round(away / 100) * 100).toBe(last?.try?.handles[0]?.start);
  },
);

test('the first lesson never mentions pre-votes, mentions terms only later, and hides the votes that it asks about', async () => {
  const steps = await stepsOf(elect);
  const words = Object.values(steps).map(({ verdict, text }) => `${verdict} ${text}`);
  expect(words.join(' ')).not.toMatch(/pre-|entry|commit|Region/i);
  expect(words.slice(0, 3).join(' ')).not.toMatch(/term|vote|follower/i);
  expect(steps['vote']?.secret).not.toContain('to win');
  expect(steps['heartbeats']?.verdict).toBe('S1 leads. It won with 2 of 3 votes.');
});

test.each([
  [0, /^Nobody leads/],
  [1, /agrees: ann = [37]0/],
  [2, /differs: ann = 70 on S1.*ann = 30 on S2/],
])('with %i leaders, the stores show what became of two writes', async (value, verdict) => {
  const { tried } = await playTry(sceneOf(elect), 0, [{ name: '$leaders', value }]);
  const shown = readFigure({ run: tried.run, ask: { ...OPTIONS, show: ['only-stores'] } });
  expect([tried.refused, shown.facts.leaders.length]).toEqual([null, value]);
  expect(shown.verdict).toMatch(verdict);
});

test('the time without a leader runs from the power cut', async () => {
  const { elected } = await stepsOf({ ...loseTheLeader, picture: 'election' });
  expect(elected?.verdict).toBe('S2 leads, after 1.4 s without a leader.');
  expect(elected?.facts.rounds.map(({ isPre, term }) => [isPre, term])).toEqual([
    [true, 7],
    [false, 7],
  ]);
});

test('a returning store deposes the leader, and is refused for the write that it lacks', async () => {
  const { racing, healed, voting } = await stepsOf(disruptive);
  expect(racing?.verdict).toBe('S1 still leads in term 6, but S3 is in term 9.');
  expect(healed?.verdict).toBe('S1 has stepped down, so nobody leads.');
  expect(healed?.text).toContain('“S1 leads, and ignores it”, “S2 has a leader, and ignores it”');
  expect(healed?.secret).not.toContain('lack');
  expect(voting?.text).toContain('“S1: you lack ann”, “S2: you lack ann”');
});

test('if stores do not compare logs, the store that lacks a write wins', async () => {
  const script = disruptive.script.slice(0, 4);
  const { won } = await stepsOf({
    ...disruptive,
    cluster: { ...disruptive.cluster, mutations: ['M01'] },
    script: [...script, { id: 'won', until: "leader('r1') != null", say: 'Somebody leads.' }],
  });
  expect(won?.verdict).toMatch(/^S3 leads, after/);
  expect(won?.text).not.toContain('lack');
});

test('a cluster without a Region has no lanes', () => {
  const { verdict, text } = readFigure({
    run: { world: newWorld(), records: [], now: 0 },
    ask: OPTIONS,
  });
  expect([verdict, text]).toEqual(['No store holds a replica yet.', '']);
});

test.each([
  ['ignore the requests', []],
  ['are down', ['kill s1', 'kill s4']],
])('nobody wins once the answers are in, if the other voters %s', async (_, faults) => {
  const { asking, over } = await stepsOf({
    ...splitVote,
    cluster: noWinner.cluster,
    steer: noWinner.steer ?? [],
    script: [
      ...noWinner.script,
      {
        id: 'asking',
        do: [...faults, 'campaign s2', 'campaign s3'],
        until: '1ms',
        say: 'Both ask.',
      },
      { id: 'over', until: '500ms', say: 'Neither has won.' },
    ],
  });
  expect(asking?.text).toContain('Term 7: 2 stores ask.');
  expect(over?.text).toContain('Term 7: nobody wins.');
});
