// Tests that a scene in an old shape reads like the same scene in today's.

import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { examineDraft } from './draft-mistakes.ts';
import { readData } from './file-format.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { readSceneText } from './scene-yaml.ts';

/** A lesson with these fields both in its step and in the step of an option's alternative run. */
function lessonWith(fields: object): Record<string, unknown> {
  const world = { name: 'If it did', script: [{ id: 'other', say: 'It would.', ...fields }] };
  const options = [
    { id: 'yes', text: 'Yes', world },
    { id: 'no', text: 'No' },
  ];
  const ask = { question: 'Does it?', options, answer: 'no' };
  const script = [
    { id: 'first', say: 'Look.' },
    { id: 'second', until: '1s', say: 'It does not.', ask, ...fields },
  ];
  return { format: 'loom/1', id: 'old', title: 'Old', seed: 1, cluster: { stores: 3 }, script };
}

describe('renameHiToHighlight', () => {
  const today = readData(SCENE_FILE, lessonWith({ highlight: 'store:s1' }));

  test('renames the field in every step, and leaves the given data alone', () => {
    const old = lessonWith({ hi: 'store:s1' });
    expect(today.ok).toBe(true);
    expect(readData(SCENE_FILE, old)).toEqual(today);
    expect(old).toEqual(lessonWith({ hi: 'store:s1' }));
  });

  test('prefers `highlight` if a step has both', () => {
    expect(readData(SCENE_FILE, lessonWith({ highlight: 'store:s1', hi: 'pd' }))).toEqual(today);
  });

  test('leaves a text in Hindi alone', () => {
    const say = { en: 'No.', hi: 'नहीं।' };
    expect(readData(SCENE_FILE, lessonWith({ say }))).toMatchObject({
      scene: { script: [{}, { say }] },
    });
  });

  test('the list of a draft’s mistakes does not take the old name for a misspelled field', () => {
    const text = stringify({ ...lessonWith({}), script: [{ id: 'first', hi: 'store:s1' }] });
    const read = readSceneText(text);
    const mistakes = read.ok ? [] : examineDraft(text, read).mistakes;
    expect(mistakes.map(({ message }) => message)).toEqual([expect.stringMatching(/^say: /)]);
  });
});
