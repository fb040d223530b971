// What was done in a cluster becomes a lesson with the same history.

import { expect, test } from 'vitest';
import type { Lab } from '../lab/lab.ts';
import { playScene } from './play-scene.ts';
import { sceneFromRun } from './scene-from-run.ts';
import { readSceneLink, writeSceneLink } from './scene-link.ts';
import { readSceneText, writeSceneText } from './scene-text.ts';
import { startInMemory } from '../lab/in-memory.ts';

const NAMED = { id: 'mine', title: 'What I did' };

async function labAfter(lines: readonly string[]): Promise<Lab> {
  const cluster = { clients: 2, settings: { 'network.latency': 20 } };
  const lab = await startInMemory({ seed: 5, cluster });
  for (const line of lines) expect(await lab.run(line)).toMatchObject({ ok: true });
  return lab;
}

test('a run becomes a scene with the same journal, and says what was done', async () => {
  const lab = await labAfter([
    'put ann 1',
    "wait until {leader('r1') != null && op(1).ended}",
    "kill {leader('r1')}",
    'c2: get ann',
    'wait 4321us',
    'cut s1 s2',
    'wait 5s',
  ]);
  const made = await sceneFromRun(lab.conductor.recording(), NAMED);
  if (!made.ok) throw new Error(made.reason);
  expect((await playScene(made.scene)).hash).toBe(lab.hash());
  const [first, second, third] = made.scene.script;
  expect(first).toMatchObject({ do: ['put ann 1'], until: expect.stringMatching(/us$/) });
  expect(second?.say).toMatch(/^You killed S\d, the leader of term 6\. /);
  expect(second?.say).toMatch(/c2 asks to read ann\.$/);
  expect(third).toMatchObject({ until: '5s' });
  // As a file and as a link it is the same scene.
  const text = writeSceneText(made.scene);
  expect(text).not.toMatch(/null|within|\[\]/);
  expect(readSceneText(text)).toEqual({ ...made, cuts: [] });
  const link = writeSceneLink(made.scene);
  expect(link.ok && readSceneLink(link.fragment)).toEqual(made);
  expect(link.ok && readSceneLink(link.fragment.slice(0, -4))).toMatchObject({
    reason: 'The end of this link is missing. Copy it again, or ask for the lesson as a file.',
  });
});

test('what cannot be a scene says what to do', async () => {
  const idle = (await labAfter(['wait 1s'])).conductor.recording();
  const reason = async (of: typeof idle) => {
    const made = await sceneFromRun(of, NAMED);
    return made.ok ? '' : made.reason;
  };
  expect(await reason(idle)).toBe('You have done nothing in this cluster yet.');
  expect(await reason({ ...idle, base: [] })).toMatch(/Start over, then do it again\.$/);
  const cut = { type: 'power-cut', kept: [] } as const;
  const busy = (await labAfter(['wait 1s', 'kill s1'])).conductor.recording();
  const commands = busy.commands.map((timed) => ({ ...timed, command: cut }));
  expect(await reason({ ...busy, commands })).toMatch(/a reload or a crash.*Start over/);
});
