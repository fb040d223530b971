// Tests “Why it worked”, which says which of a student's actions helped. Each claim is checked by rerunning without that
// action.

import { describe, expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import {
  creditSentences,
  moveCredits,
  type MoveCredits,
} from '../../../projections/topics/pd/moves.ts';
import { measureTraffic } from '../../../projections/topics/traffic/measure.ts';
import { attemptIn } from '../../../scenes/play-attempt.ts';
import { playScene } from '../../../scenes/play-scene.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneOf } from '../../../testing/harness/drivers/figure-runs.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import { KEEP_UP } from '../../../lessons/challenges/keep-up.ts';

const STOP_PD = ['leader', 'region', 'hot-region'].map(
  (kind) => `config set schedule.${kind}-schedule-limit 0`,
);

/** Moves a Region's leader to the least busy of the other stores. */
const moveLeader = (region: string): string =>
  `transfer-leader ${region} {stores().filter(s => s.id != leader('${region}')).sort(s => cpu(s.id, 1).busy).at(0).id}`;

const SPLIT = ['split lin', 'wait 1s'];

interface Win extends MoveCredits {
  readonly words: string;
  /** How many milliseconds the attempt took. */
  readonly took: number;
}

async function win(scene: Scene, lines: readonly string[]): Promise<Win> {
  const played = await playScene(scene);
  const began = played.lab.world.at;
  await attemptIn(played, scene, lines);
  const solvedAt = must(played.referee?.attempt.solvedAt, `a win by ${lines.join(', ')}`);
  const credits = moveCredits(played.lab.world, began, solvedAt * 1000);
  return { ...credits, words: creditSentences(credits).join(' '), took: solvedAt - began / 1000 };
}

/** Runs these lines outside the challenge, and returns the fraction of the offered load that the cluster then serves. */
async function shareDone(scene: Scene, lines: readonly string[]): Promise<number> {
  const { lab } = await playScene({ ...scene, challenge: null });
  await runAll(lab, [...lines, 'wait 15s']);
  const { done, wanted } = measureTraffic(lab.world, 5);
  return done / wanted;
}

const SEEDS = Array.from({ length: sampled(1, 8) }, (_, i) => i + 1);

describe.each(SEEDS)('with seed %i', { timeout: 300_000 }, (seed) => {
  const caseOf = (place: number): Scene => ({ ...sceneOf(KEEP_UP[place]), seed });

  test('PD gets the credit for a split’s busy half, and an idle Region’s move gets none', async () => {
    const scene = caseOf(0);
    const lines = [...SPLIT, moveLeader('r1005')];
    const { words, took } = await win(scene, lines);
    expect(words).toMatch(
      /^The split of “ana until yuki” at lin let .* PD moved the leader of “(ana until lin|lin until yuki)” from S\d to S\d, and with it \d\d requests a second\..* Your move of “ali until ana” changed little/,
    );
    expect(words).not.toContain('You moved');

    const withoutPd = await shareDone(scene, [...STOP_PD, ...lines]);
    expect(withoutPd).toBeLessThan(0.85);
    expect(Math.abs(withoutPd - (await shareDone(scene, [...STOP_PD, ...SPLIT])))).toBeLessThan(
      0.1,
    );
    expect((await win(scene, SPLIT)).took).toBeLessThan(took + 5000);
  });

  test('whoever moves the busy half before PD does gets the credit', async () => {
    const scene = caseOf(0);
    const lines = ['split lin', 'wait 300ms', moveLeader('r1009')];
    expect((await win(scene, lines)).words).toMatch(
      /separately\. You moved the leader of “lin until yuki”/,
    );
    expect(await shareDone(scene, [...STOP_PD, ...lines])).toBeGreaterThan(0.9);
  });

  test('a move of the whole hot Region gets no credit, because the win needs another', async () => {
    const scene = caseOf(0);
    const lines = [moveLeader('r1009'), 'wait 3s', 'split lin'];
    const { carried, idle } = await win(scene, lines);
    expect([...new Set([...carried, ...idle].map(({ by }) => by))]).toEqual(['pd']);
    expect(await shareDone(scene, [...STOP_PD, ...lines])).toBeLessThan(0.85);
  });

  test('new stores help only through PD’s moves', async () => {
    const scene = caseOf(1);
    const lines = ['join s4', 'join s5', 'join s6'];
    expect((await win(scene, lines)).words).toMatch(
      /^PD moved \d+ replicas.* of busy Regions to .*S4, S5 and S6\.$/,
    );
    expect(await shareDone(scene, [...STOP_PD, ...lines])).toBeLessThan(0.85);
  });

  test('while PD makes no moves, both of your moves are credited, and neither is enough alone', async () => {
    const scene = caseOf(2);
    const lines = ['transfer-leader r1 s2', 'transfer-leader r1005 s3'];
    const { carried } = await win(scene, lines);
    expect(carried.map(({ by, from, to }) => `${by} ${from} ${to}`).toSorted()).toEqual([
      'user s1 s2',
      'user s1 s3',
    ]);
    for (const line of lines) expect(await shareDone(scene, [line]), line).toBeLessThan(0.95);
  });
});
