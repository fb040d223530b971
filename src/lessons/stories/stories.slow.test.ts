// Tests that each lesson about a real bug reproduces the bug with its safety rule off, and not with the rule on.

// @ci
import { expect, test } from 'vitest';
import { whatIf } from '../../lab/what-if/what-if.ts';
import { playScene } from '../../scenes/play-scene.ts';
import { SCENE_FILE } from '../../scenes/scene-reader.ts';
import { readData } from '../../scenes/file-format.ts';
import { STORIES } from './all.ts';

test.each(STORIES.map((story) => [story.scene.id, story] as const))(
  '%s violates an invariant, but not once its safeguard is restored',
  async (_, { scene, guard, clue }) => {
    const read = readData(SCENE_FILE, scene);
    if (!read.ok) throw new Error(read.problem.message);
    // The clue must be followed by a question, because the investigation tools stay available while a question is open.
    const clueAt = scene.script.findIndex(({ id }) => id === clue.step);
    expect(scene.script[clueAt + 1]?.ask).toBeDefined();
    const recording = (await playScene(read.scene)).lab.conductor.recording();
    const index = recording.commands.findIndex(({ command }) =>
      guard === null
        ? command.type.startsWith('hold')
        : command.type === 'mutate' && command.rule === guard,
    );
    const { yours, other } = await whatIf(recording, { type: 'remove', index });
    expect(yours.broken).not.toEqual([]);
    expect(other.broken).toEqual([]);
  },
);
