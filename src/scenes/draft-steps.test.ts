// Tests finding a step in a lesson's YAML, and adding fields to it without disturbing the rest of the text.

import { assert, expect, test } from 'vitest';
import { addToStep, stepAt, withEdits } from './draft-steps.ts';
import type { Scene } from './scene-format.ts';
import { readData } from './file-format.ts';
import { SCENE_FILE, writeScene } from './scene-reader.ts';
import { readSceneText } from './scene-yaml.ts';

const HEAD = 'format: loom/1\nid: mine\ntitle: Mine\nseed: 1\ncluster: { stores: 3 }\n';

const USUAL = `${HEAD}script:
  - id: first
    say: One.

  # The second step.
  - id: second # It kills.
    # Any store would do.
    do:
      - kill s1 # The leader.
    # Keep this short.
    say: Two.
`;

const FIELDS = {
  ask: {
    question: 'Now: who, if anybody?',
    options: [
      { id: 's2', text: 'S2' },
      { id: 'nobody', text: '#1' },
    ],
    answer: "leader('r1') ?? 'nobody'",
  },
  title: 'Nobody.',
};

function sceneIn(text: string): Scene {
  const read = readSceneText(text);
  assert(read.ok, JSON.stringify(read));
  return read.scene;
}

const withFields = (text: string): string => withEdits(text, addToStep(text, 1, FIELDS) ?? []);

test('new fields go in the manual’s order, and each comment stays with its line', () => {
  expect(withFields(USUAL)).toContain(`
  - id: second # It kills.
    ask:
      question: "Now: who, if anybody?"
      options:
        - { id: s2, text: S2 }
        - { id: nobody, text: "#1" }
      answer: leader('r1') ?? 'nobody'
    # Any store would do.
    do:
      - kill s1 # The leader.
    title: Nobody.
    # Keep this short.
    say: Two.
`);
  expect(withFields(USUAL.replaceAll('\n', '\r\n'))).toBe(
    withFields(USUAL).replaceAll('\n', '\r\n'),
  );
});

test.each(
  Object.entries({
    'unindented lists': USUAL.replace(/^ {2}/gm, ''),
    'four spaces': USUAL.replace(/^ +/gm, '$&$&').replaceAll('- ', '-   '),
    'a hyphen on its own line': USUAL.replaceAll('- id', '-\n    id'),
    'a word processor’s spaces': USUAL.replaceAll('  ', '\u00A0\u00A0'),
    'a Markdown fence': `\`\`\`yaml\n${USUAL}\`\`\``,
    'empty fields': USUAL.replace('say: Two.', 'ask:\n    title: ~\n    say: Two.'),
    'a block of text': `${HEAD}script:\n- id: first\n  say: |\n    - id: One.\n- id: second\n  until: >-\n    1s\n\n  say: Two.`,
    'the id last': `${HEAD}script:\n- say: One.\n  id: first\n- say: Two.\n  id: second`,
    'flow style': `script: [{ id: first, say: One. }, { id: second, say: Two., do: [kill s1] }]\n${HEAD}`,
    JSON: writeScene(sceneIn(USUAL)),
  }),
)('a step is found and gets a question in a text with %s', (_, text) => {
  const cursors = [0, text.indexOf('One.'), text.indexOf('Two.'), text.length];
  expect(cursors.map((cursor) => stepAt(text, cursor))).toEqual([0, 1, 2, 2]);
  const scene = sceneIn(text);
  const [first, second] = scene.script;
  const wanted = readData(SCENE_FILE, { ...scene, script: [first, { ...second, ...FIELDS }] });
  expect(readSceneText(withFields(text))).toEqual({ ...wanted, cuts: [] });
});

test('a step begins at the start of its line', () => {
  const start = USUAL.indexOf('  - id: second');
  expect([stepAt(USUAL, start - 1), stepAt(USUAL, start)]).toEqual([1, 2]);
});

test('nothing is added where the result could not be read', () => {
  expect([addToStep(USUAL, 0, FIELDS), addToStep(USUAL, 2, FIELDS)]).toEqual([null, null]);
});
