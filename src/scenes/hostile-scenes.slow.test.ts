// Tests scenes designed to hang the player. Each must end quickly, with an explanation.

// @ci
import { expect, test } from 'vitest';
import { playScene } from './play-scene.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { readData } from './file-format.ts';
import { failureWords } from './scene-run.ts';
import { readSceneText } from './scene-yaml.ts';
import { stepWords } from './scene-words.ts';

/** Plays a step with these fields, and returns its text or its failure message. */
async function outcome(step: object): Promise<string> {
  const script = [{ id: 'one', say: 'Nothing.', ...step }];
  const source = { format: 'loom/1', id: 'evil', title: 'Evil', seed: 1, cluster: { stores: 3 } };
  const read = readData(SCENE_FILE, { ...source, script });
  if (!read.ok) return read.problem.message;
  const last = (await playScene(read.scene)).steps.at(-1);
  return last === undefined
    ? 'nothing'
    : last.ok
      ? stepWords(read.scene, last).say
      : failureWords(last);
}

/** Forty nested lists that share their elements. They are quick to build, but have 2^40 elements when written out. */
const HUGE_LIST = `[1]${'.map(a => [a, a])'.repeat(40)}`;

const LONG_TEXT = `['ab']${'.map(x => x + x)'.repeat(9)}[0]`;

test.each([
  [
    'is bound and said',
    { bind: { $x: HUGE_LIST }, say: 'It is {{$x}}.' },
    'This value has more than',
  ],
  ['is not true', { expect: [`!${HUGE_LIST}`] }, 'is a list of 1.'],
  ['is not equal', { expect: [`${HUGE_LIST} == ${HUGE_LIST}`] }, 'is a list of 1.'],
  [
    'grows from name to name',
    {
      bind: {
        $a: '[1,1,1,1]',
        $b: '$a.map(a => [$a,$a,$a,$a])',
        $c: '$b.map(b => [$b,$b,$b,$b])',
        $d: '$c.map(c => [$c,$c,$c,$c])',
      },
    },
    'bind.$d: $c.map(c => [$c,$c,$c,$c]) — This value has more than',
  ],
  [
    'holds one long text often',
    { bind: { $t: LONG_TEXT, $x: `[1,1,1,1,1,1,1,1,1,1].map(a => [$t,$t,$t,$t])` } },
    'bind.$x',
  ],
  [
    'is long in a sentence',
    { bind: { $t: LONG_TEXT }, say: 'It is {{$t}}.' },
    /^It is (ab){50,150}a?…\.$/,
  ],
])('handles a huge value that %s', async (_, step, words) => {
  expect(await outcome(step)).toMatch(words);
});

test.each(['[', '{a: ', '&a ', '!', 'a:\n '])(
  'rejects a text that only repeats %j, with a short message',
  (piece) => {
    const read = readSceneText(`format: loom/1\nid: evil\n${piece.repeat(40_000 / piece.length)}`);
    expect(read).toMatchObject({ ok: false, reason: expect.stringMatching(/^[^]{20,400}$/) });
    expect(read).not.toMatchObject({ reason: expect.stringMatching(/call stack/) });
  },
);
