// Tests that every built-in challenge accepts the solutions that its words allow: with the clients and stores exchanged,
// and with other keys, amounts and orders.

// @ci
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { attemptWith } from '../../scenes/play-attempt.ts';
import { readBuiltIn } from '../read-built-in.ts';

interface Alternatives {
  /** Pairs of words to exchange in the sample solutions. Each string is one attempt, and may have several pairs. */
  readonly exchanges?: readonly string[];
  /** Further solutions, with a slash between their lines. */
  readonly solutions?: readonly string[];
}

const restartEach = (...stores: string[]): string =>
  stores.map((store) => `kill ${store} / wait 100ms / restart ${store} / wait 100ms`).join(' / ');
const EIGHT_WRITES = Array.from({ length: 8 }, (_, i) => `put ann ${i}`).join(' / ');
const ELECT_S1 = "kill s2 / wait 1050ms / campaign s1 / wait until {leader('r1') != null}";
const ANSWERED = 'wait until {ops().every(o => o.ended)}';

const ALTERNATIVES: Readonly<Record<string, Alternatives>> = {
  'two-leaders': { exchanges: ['s2=s3'], solutions: ['pause s1'] },
  'stop-writes': {
    exchanges: ['s1=s4 s2=s5', 'bob=ann 1=text'],
    solutions: ['put zoe 5 / kill s5 / kill s4 / kill s3'],
  },
  'lose-a-write': {
    exchanges: ['joe=max', 'joe=ann 30=text', 'joe=李'],
    solutions: [
      `put joe 1 / ${ANSWERED} / cut s2 s1 / put joe 2 / ${ANSWERED} / mutate M01 on / ${ELECT_S1} / get joe`,
      `mutate M01 on / cut s2 s3 / put joe 30 / ${ANSWERED} / kill s2 / kill s1 / restart s1 / wait 1050ms / campaign s3 / get joe`,
    ],
  },
  'read-old': {
    exchanges: ['s2=s3', '200=text', 'ann=bob'],
    solutions: [
      `mutate M13 on / c2: get ann / ${ANSWERED} / partition s1,c2|s2,s3,c1,pd1 / pause s1 / c1: put ann 200 / ${ANSWERED} / c2: get ann / resume s1`,
      `mutate M13 on / c1: put ann 5 / ${ANSWERED} / partition s1,c1|s2,s3,c2,pd1 / pause s1 / c2: put ann 100 / ${ANSWERED} / c1: get ann / resume s1`,
    ],
  },
  'no-winner': {
    exchanges: ['s2=s4', 's3=s4'],
    solutions: ['kill s1 / kill s2 / wait 5s / restart s1'],
  },
  'force-snapshot': {
    exchanges: ['s2=s3'],
    solutions: [`kill s1 / wait 3s / ${EIGHT_WRITES} / wait 15s / restart s1`],
  },
  'keep-the-promise': {
    solutions: [restartEach('s5', 's4', 's3', 's2'), `kill s5 / ${restartEach('s2', 's4', 's3')}`],
  },
  'keep-up': { exchanges: ['lea=kim'] },
  'keep-up-2': { solutions: ['join s5 / join s4'] },
  'keep-up-3': { exchanges: ['s2=s3 r1=r1001'] },
  'leave-a-lock': {
    exchanges: [
      'c1=c2',
      'ann=bob 30=7',
      'c1=c2 before-primary-commit=between-locks',
      'c1=c2 before-primary-commit=before-secondary-commit',
    ],
    solutions: [
      'kill c2 at before-answer / c2: move 30 ann bob / wait 5s / c1: move 5 bob ann',
      'kill c2 at before-primary-commit / c2: move 30 ann bob / wait 5s / restart c2 / c1: read bob',
      'c1: move 30 ann bob / wait until {locks().length > 0} / pause c1 / wait 5s / c2: read ann bob',
    ],
  },
  'wrong-total': { exchanges: ['c1=c2', 'ann=bob 30=100'] },
  'rolling-restart': { exchanges: ['s1=s3'] },
  'scale-in': { solutions: ['store delete s3 / wait 20s / kill s3'] },
  'replace-store': { exchanges: ['s4=s5'] },
  'slow-disk': {
    solutions: [
      'scheduler add evict-leader-scheduler s1 / wait 3s / scheduler add evict-slow-store-scheduler',
    ],
  },
  'full-disk': {
    exchanges: ['s2=s3 s4=s5 ann=zoe'],
    solutions: [
      'join s4 / wait 2s / store delete s3 / wait 20s / put zoe 9 / join s5 / wait 2s / store delete s2',
    ],
  },
  'lose-a-zone': {
    solutions: [
      'store label s1 zone=z9 / store label s2 zone=z9 / wait 20s / kill s2 / kill s1',
      'store delete s1 / wait 20s / kill s2 / kill s1',
    ],
  },
  'empty-regions': {
    solutions: ['config set split-merge-interval 10s / config set max-merge-region-keys 1'],
  },
  'lost-majority': {
    exchanges: ['s1=s2 s4=s5'],
    solutions: ['join s4 / join s5 / wait 5s / unsafe remove-failed-stores s1,s2'],
  },
};

function exchanged(lines: readonly string[], exchange: string): string[] {
  const pairs = exchange.split(' ').map((pair) => pair.split('='));
  const partnerOf = (word: string): string =>
    pairs.find((pair) => pair.includes(word))?.find((each) => each !== word) ?? word;
  return lines.map((line) => line.replaceAll(/[\w-]+/g, partnerOf));
}

const CHALLENGES = readBuiltIn().filter(({ challenge }) => challenge !== null);

test.each(CHALLENGES)('$id accepts other solutions', async (scene) => {
  const { exchanges = [], solutions = [] } = must(ALTERNATIVES[scene.id], 'other solutions');
  const samples = must(scene.challenge, 'a challenge').solution;
  const variations = samples.flatMap((lines) => exchanges.map((each) => exchanged(lines, each)));
  for (const lines of variations) expect(samples).not.toContainEqual(lines);
  for (const lines of [...variations, ...solutions.map((each) => each.split(' / '))])
    expect.soft(await attemptWith(scene, lines), lines.join(' / ')).toMatchObject({ solved: true });
});
