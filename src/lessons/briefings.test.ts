// Tests that a challenge's briefing states the goal but leaves the commands to the hints, so that students cannot just
// copy a solution.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { mainText } from '../language/authored.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';
import { BUILT_IN } from './catalogue.ts';
import { CHINESE } from '../testing/fixtures/chinese.ts';

/** Everything that a learner reads before acting or asking for a hint, in both languages. */
function briefingOf(scene: Scene): string[] {
  const { task, goals } = must(scene.challenge, 'a challenge');
  const steps = scene.script.flatMap(({ title, say }) => [title ?? '', say!]);
  const english = [scene.title, ...steps, task, ...goals.map(({ text }) => text)].map(mainText);
  return [...english, ...english.map((text) => CHINESE.texts[`scene:${scene.id}`]?.[text] ?? '')];
}

/**
 * Returns the strings that would give a command away: its quoted verb, its first two words, and names such as
 * evict-leader-scheduler.
 */
function giveawaysOf(line: string): string[] {
  const words = line.replace(/^c\d: /, '').split(' ');
  const [verb] = words;
  if (verb === 'wait') return [];
  const names = words.filter((word) => word.includes('-'));
  return [`“${verb}`, `\`${verb}`, words.slice(0, 2).join(' '), ...names];
}

const challenges = BUILT_IN.filter(({ challenge }) => challenge !== undefined);

test.each(challenges)('the briefing for $id mentions no command from its solution', (source) => {
  const scene = sceneOf(source);
  const signs = must(scene.challenge, 'a challenge').solution.flat().flatMap(giveawaysOf);
  expect(signs).not.toEqual([]);
  const givesAway = (text: string): boolean =>
    signs.some((sign) => text.toLowerCase().includes(sign));
  expect(briefingOf(scene).filter(givesAway)).toEqual([]);
});
