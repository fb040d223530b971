// Sentences about commands say “You”. In a lesson, the script gave most of them.

import { useMemo } from 'react';
import { strong, type Line } from '../../projections/words/line.ts';
import type { Micros } from '../../tikv/ids.ts';
import { isCaseOpen, useScene, type SceneState } from './scene-store.ts';

type Told = Pick<SceneState, 'scene' | 'steps' | 'touched' | 'handIn'>;

export const SECRET_RULE = 'One rule is switched off. It is named once you have answered.';

function isScripted({ scene, steps, touched, handIn }: Told, at: Micros): boolean {
  if (scene === null || handIn !== null) return false;
  return (!touched && scene.challenge === null) || at < Math.floor(steps.at(-1)?.at ?? 0) * 1000;
}

/** The sentence about what happened at that time, as it reads in the lesson that is open. */
export function inSceneVoice(state: Told, at: Micros, sentence: string): string {
  if (!isScripted(state, at)) return sentence;
  if (isCaseOpen(state) && sentence.startsWith('You broke a rule')) return SECRET_RULE;
  return sentence
    .replace(/^You /, 'The lesson ')
    .replace(/because you asked\.$/, 'because the lesson asked.');
}

/** The same for the lines of the event list. Outside a lesson they stay the same objects. */
export function linesInSceneVoice(state: Told, lines: readonly Line[]): readonly Line[] {
  if (state.scene === null) return lines;
  return lines.map((line) => {
    const [first, ...rest] = line.parts;
    if (first?.text.startsWith('You ') !== true) return line;
    const text = inSceneVoice(state, line.at, first.text);
    // A line has no full stop.
    const parts =
      text === SECRET_RULE ? [strong(text.slice(0, -1))] : [{ ...first, text }, ...rest];
    return { ...line, parts };
  });
}

export function useInSceneVoice(lines: readonly Line[]): readonly Line[] {
  const state = useScene();
  return useMemo(() => linesInSceneVoice(state, lines), [state, lines]);
}

/** What if's words about a command that was given at that time: `What if you had …?` and `you kill S1`. */
export function changeInSceneVoice(state: Told, at: Micros, words: string): string {
  if (!isScripted(state, at)) return words;
  const told = words
    .replace(/^What if you /, 'What if the lesson ')
    .replace(/^you (\w+)/, 'the lesson $1s');
  return isCaseOpen(state)
    ? told.replace(/(?<=(?:broken|breaks) )the rule [\w/-]+/, 'a rule')
    : told;
}

/** What if's words about the run as a whole, which is the visitor's only once they have acted. */
export const runInSceneVoice = (state: Told, words: string): string =>
  isScripted(state, Infinity)
    ? words.replace(/\b([Yy])our run\b/, (_, y) => `${y === 'Y' ? 'The' : 'the'} lesson’s run`)
    : words;
