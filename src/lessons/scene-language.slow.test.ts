// Tests that the language never affects a journal: every built-in scene still matches its golden values with all messages
// scrambled.

// @ci
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { goldenDifference, goldenOf, type Golden } from '../scenes/golden.ts';
import { playScene } from '../scenes/play-scene.ts';
import { SCENE_FILE } from '../scenes/scene-reader.ts';
import { readData } from '../scenes/file-format.ts';
import { inScrambled } from '../testing/scrambled-language.ts';
import { SCRIPTED } from './catalogue.ts';

const golden = JSON.parse(
  readFileSync(new URL('./scenes/golden.json', import.meta.url), 'utf8'),
) as Golden;

test.each(SCRIPTED.map((source) => [source.id, source] as const))(
  '%s plays identically in another language',
  async (id, source) => {
    const played = await inScrambled(async () => {
      const read = readData(SCENE_FILE, source);
      if (!read.ok) throw new Error(`${id} cannot be read`);
      return playScene(read.scene);
    });
    expect(played.steps.filter(({ ok }) => !ok)).toEqual([]);
    expect(goldenDifference(golden[id], goldenOf(played))).toBeNull();
  },
);
