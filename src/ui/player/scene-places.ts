// Where in a scene an address leads: to a step, or paused at a question, with a sentence of the teacher's own.
//
//   ?scene=elect&step=3        the end of the third step
//   ?scene=elect&question=2&say=Discuss+it+with+your+neighbor.

import type { Scene } from '../../scenes/scene-format.ts';
import type { SceneState } from '../session/scene-store.ts';

export interface Place {
  /** Counted from 1. */
  readonly step?: number;
  /** Counted from 1. */
  readonly question?: number;
  readonly say?: string;
}

export const SAY_MAX = 200;

export function placeOf(query: URLSearchParams): Place {
  const number = (name: string) => {
    const text = query.get(name) ?? '';
    return /^[1-9]\d?$/.test(text) ? { [name]: Number(text) } : {};
  };
  const say = query.get('say')?.trim().slice(0, SAY_MAX) ?? '';
  return { ...number('step'), ...number('question'), ...(say === '' ? {} : { say }) };
}

/** How many steps have come about there. */
export function stepsAt({ script }: Scene, { step, question }: Place): number {
  const asked = script.flatMap(({ ask }, i) => (ask === null ? [] : [i]));
  const wanted = question === undefined ? step : asked[Math.min(question, asked.length) - 1];
  return Math.max(1, Math.min(wanted ?? 1, script.length));
}

/** Where the open scene is. */
export function placeNow({ scene, steps, asking, note }: SceneState): Place {
  if (scene === null) return {};
  const asked = scene.script.slice(0, steps.length + 1).filter(({ ask }) => ask !== null).length;
  return {
    ...(scene.challenge !== null ? {} : asking ? { question: asked } : { step: steps.length }),
    ...(note !== null && steps.length <= note.until && { say: note.text }),
  };
}
