// Tests solutions other than the author's. Each must be judged correctly, with an explanation that matches what happened.

// @ci
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { playScene } from '../../scenes/play-scene.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { CHALLENGES } from '../catalogue.ts';
import { mainText } from '../../language/authored.ts';
import { sceneOf } from '../../testing/harness/drivers/figure-runs.ts';

/** Plays an attempt, and returns the explanation shown for the win, or null if it does not win. */
async function outcomeOf(id: string, lines: string): Promise<string | null> {
  const { lab, referee } = await playScene(sceneOf(CHALLENGES.find((scene) => scene.id === id)));
  // Stop once the attempt has failed, because the challenge rejects further commands.
  for (const line of lines.split(' / '))
    if (referee?.attempt.failed === null) await runAll(lab, [line]);
  const { solvedAt, because } = must(referee, 'a referee').attempt;
  return solvedAt === null ? null : mainText(because ?? 'no reason');
}

const move = 'move 30 ann bob / wait 1s';
const killClient = 'kill c1 / restart c1';
const lostJoe = "wait until {leader('r1') != null} / get joe / wait 5s";

test.each([
  ['wrong-total', `${move} / ${move} / ${move} / read ann bob / wait 1s`],
  ['wrong-total', 'move 5 ann bob / wait 1s / read ann bob / wait 1s'],
  [
    'keep-the-promise',
    `${killClient} / ${killClient} / ${killClient} / kill s5 / restart s5 / wait 1s`,
  ],
  ['no-winner', 'isolate s3 / campaign s2 / campaign s3 / wait 300ms / campaign s4 / wait 300ms'],
  [
    'leave-a-lock',
    'kill c2 at between-locks / c2: move 30 ann bob / wait 5s / restart c2 / c2: read ann bob / wait 3s',
  ],
  ['read-old', 'c2: put ann 100 / wait 1s / c1: get ann / wait 1s'],
  ['read-old', 'c2: put bob 李 / c1: get bob / wait 1s / c1: get bob / c1: get ann / wait 1s'],
  ['read-old', 'c1: put ann 1 / c2: put ann 2 / wait 1s / c1: get ann / c2: get ann / wait 1s'],
  ['keep-the-promise', 'kill s2 / kill s3 / kill s4 / kill s5 / restart s5 / wait 500ms'],
])('%s is not solved by: %s', async (id, lines) => {
  expect(await outcomeOf(id, lines)).toBeNull();
});

test.each([
  ['two-leaders', 'pause s1 / campaign s2 / wait 2s', 'is paused'],
  ['two-leaders', 'isolate s1 / wait 1100ms / campaign s2 / wait 500ms', 'has not heard'],
  ['stop-writes', 'kill s1 / kill s2 / kill s3 / put a 1 / wait 6s', 'Fewer than three'],
  ['stop-writes', 'isolate c1 / put a 1 / wait 6s', 'The cluster is fine'],
  ['stop-writes', 'put a 1 / kill c1 / wait 6s', 'client itself'],
  [
    'lose-a-write',
    `mutate M10 on / cut s2 s1 / cut s2 s3 / put joe 1 / wait 300ms / kill s2 / ${lostJoe}`,
    'before a majority had it',
  ],
  [
    'lose-a-write',
    `mutate M01 on / cut s2 s1 / put joe 1 / wait 300ms / kill s2 / wait 1050ms / campaign s1 / ${lostJoe}`,
    'voted for',
  ],
  [
    'lose-a-write',
    `mutate M10 on / cut s2 s1 / cut s2 s3 / put joe 1 / wait 300ms / kill s2 / mutate M10 off / mutate M01 on / ${lostJoe}`,
    'A store without the write became the leader',
  ],
  [
    'leave-a-lock',
    'kill c1 at before-answer / move 30 ann bob / wait 1s / c2: read ann bob / wait 1s',
    'finished the transfer',
  ],
  [
    'leave-a-lock',
    'kill c1 at between-locks / move 30 ann bob / wait 5s / c2: read ann bob / wait 1s',
    'rolled the transfer back',
  ],
  [
    'wrong-total',
    'mutate M20 on / kill c1 at before-answer / move 30 ann bob / wait 1s / c2: read ann bob / wait 1s',
    'ignored the lock',
  ],
  [
    'keep-the-promise',
    ['s2', 's3', 's4', 's5']
      .map((s) => `kill ${s} / wait 100ms / restart ${s} / wait 100ms`)
      .join(' / '),
    'At most two',
  ],
  [
    'keep-the-promise',
    'kill s2 / kill s3 / kill s4 / kill s5 / wait 100ms / restart s2 / restart s3 / restart s4 / restart s5 / wait 3s',
    'too few stores',
  ],
  ['no-winner', 'campaign s2 / campaign s3 / wait 8s', 'three of the four'],
])('%s, solved by %s, gets the explanation: %s', async (id, lines, reason) => {
  expect(await outcomeOf(id, lines)).toContain(reason);
});

test('every challenge has an explanation for any solution', () => {
  for (const { id, challenge } of CHALLENGES) {
    if (challenge === undefined) continue;
    const last = Array.isArray(challenge.because) ? challenge.because.at(-1) : challenge.because;
    expect(last, id).toBeDefined();
    expect(last, id).not.toHaveProperty('when');
  }
});
