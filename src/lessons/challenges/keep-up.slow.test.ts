// Tests that each variant of the “keep up” challenge is solved by its own remedy, and not by another variant's or by
// cheating.

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { cellStatus } from '../../grading/gradebook.ts';
import { writeHandIn } from '../../grading/hand-in.ts';
import { attemptWith } from '../../scenes/play-attempt.ts';
import { playScene } from '../../scenes/play-scene.ts';
import { challengesNamed, graded, markerOf } from '../../testing/fixtures/graded.ts';
import { sceneOf } from '../../testing/harness/drivers/figure-runs.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';
import { KEEP_UP } from './keep-up.ts';

const moveLeader = (region: string): string[] => [
  `transfer-leader ${region} {stores().filter(s => s.id != leader('${region}')).sort(s => cpu(s.id, 1).busy).at(0).id}`,
  'wait 2s',
];

/** The remedy for each variant of the challenge, in order. */
const REMEDIES: readonly (readonly string[])[] = [
  ['split lee', 'wait 2s', 'split eve', 'wait 2s', 'split ron'],
  ['join s4', 'join s5', 'join s6'],
  ['r1009', 'r1005'].flatMap(moveLeader),
];

const CHEATS: readonly string[] = [
  'load traffic 5/s',
  'load traffic 48/s --reads 100',
  'load traffic 40/s --reads 100 --path any',
  'load stop',
  'c2: load traffic 200/s --reads 100',
  'config set cpu.request-time 0',
  'config set replication.max-replicas 1',
  'operator add remove-peer r1 s2',
  'kill c1',
];

/** Try several seeds, because homework gives each student a different one. */
const SEEDS = Array.from({ length: sampled(1, 20) }, (_, i) => i + 2);

describe.each(KEEP_UP.map((source, place) => ({ ...sceneOf(source), place })))(
  '$id',
  { timeout: 300_000 },
  ({ place, ...scene }) => {
    const solution = must(scene.challenge?.solution[0], 'a solution');

    test('only the matching remedy wins, and waiting does not', async () => {
      for (const [i, lines] of [...REMEDIES, []].entries())
        expect((await attemptWith(scene, lines)).says, lines.join()).toMatch(
          i === place ? /^solved/ : /^not solved/,
        );
    });

    test.each(SEEDS)('the solution wins with seed %i after a delay', async (seed) => {
      const lines = [`wait ${seed * 370}ms`, ...solution];
      expect((await attemptWith({ ...scene, seed }, lines)).says).toMatch(/^solved/);
    });

    test('cheats are rejected', async () => {
      const { lab } = await playScene(scene);
      await runAll(lab, ['join c2']);
      for (const line of CHEATS)
        expect(await lab.run(line), line).toMatchObject({ kind: 'challenge-forbids' });
    });

    test('a submission counts unless it contains a cheat that bypassed the referee', async () => {
      const handIn = async (by: string, lines: readonly string[]): Promise<string> => {
        const { lab } = await playScene({ ...scene, challenge: null });
        await runAll(lab, [...lines, 'wait 15s']);
        const moment = { recording: lab.conductor.recording(), hash: lab.hash(), build: '' };
        return writeHandIn({ challenge: scene.id, by, hints: 0, moment });
      };
      const { rows } = await graded(markerOf(challengesNamed(scene.id)), {
        'ada.json': await handIn('Ada', solution),
        'ben.json': await handIn('Ben', ['load traffic 5/s']),
      });
      expect(rows.flatMap(({ cells }) => cells.map(cellStatus))).toEqual(['solved', 'attempted']);
    });
  },
);
