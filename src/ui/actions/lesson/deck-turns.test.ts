// Tests when Previous and Next leave a lesson that is shown as one slide of a deck, instead of moving within it.

import { expect, test } from 'vitest';
import type { SceneAnchor } from '../../navigation/route.ts';
import { NO_SCENE, type SceneState } from '../../state/lesson/scene-store.ts';
import { isAtEnd } from './deck-turns.ts';

/** Returns the state of a four-step lesson after `steps` steps. The third step has a question. */
const after = (steps: number, more: Partial<SceneState> = {}): SceneState =>
  ({
    ...NO_SCENE,
    scene: { script: [null, null, {}, null].map((ask) => ({ ask })) },
    steps: Array.from({ length: steps }, () => ({ answer: null })),
    phase: 'standing',
    ...more,
  }) as SceneState;

const ASKED = after(2, { asking: true, questionShownAt: 2 });

test.each<[string, SceneState, SceneAnchor, string[]]>([
  ['at the first step', after(1), {}, ['prev']],
  ['while the second step plays', after(1, { phase: 'running' }), {}, []],
  ['before the first step', after(0, { phase: 'coming' }), {}, []],
  ['at the step of the address', after(2, { asking: true }), { step: 2 }, ['prev']],
  ['at the question after that step', ASKED, { step: 2 }, []],
  ['at the question of the address', ASKED, { question: 1 }, ['prev']],
  ['at the last step', after(4), {}, ['next']],
  ['just as the last step ends', after(4, { hasJustEnded: true }), {}, []],
  ['after a kill at the last step', after(4, { touched: true }), {}, []],
  ['with a step beyond the lesson', after(4), { step: 9 }, ['prev', 'next']],
  ['after a step has failed', after(2, { phase: 'failed' }), {}, ['next']],
  ['after the first step has failed', after(0, { phase: 'failed' }), {}, ['prev', 'next']],
])('the presses that leave the slide %s', (_, state, start, ways) => {
  expect((['prev', 'next'] as const).filter((way) => isAtEnd(state, way, start))).toEqual(ways);
});
