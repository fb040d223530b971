// Interprets the story lines that a step's `do` may have between its console lines: `expect`, `point`, `hide` and `show`.

import { storyLineOf } from '../lab/syntax/story-line.ts';
import type { SceneStep } from './scene-format.ts';
import type { SceneLab } from './step-parts.ts';

/** Consecutive lines that are all hidden or all shown. `index` is a line's position in `do`. */
export interface LineBlock {
  readonly isHidden: boolean;
  readonly lines: { readonly text: string; readonly index: number }[];
}

/** A `hide` lasts until the next `show`, or to the end of the step. */
export function blocksOf(lines: readonly string[]): LineBlock[] {
  const blocks: LineBlock[] = [{ isHidden: false, lines: [] }];
  for (const [index, text] of lines.entries()) {
    const word = storyLineOf(text)?.word;
    if (word === 'hide' || word === 'show') blocks.push({ isHidden: word === 'hide', lines: [] });
    else blocks.at(-1)?.lines.push({ text, index });
  }
  return blocks;
}

/** Returns the step's `do` without the lines that only look at the cluster, and so cannot change its run. */
export const actingLinesOf = (step: SceneStep): string[] =>
  step.do.filter((line) => !['expect', 'point'].includes(storyLineOf(line)?.word ?? ''));

/** Matches an expression in a highlight, such as `store:{leader('r1')}`. */
export const REF_EXPRESSION = /\{(.*?)\}/g;

/** Replaces each expression in braces with its value, as the console does. One without a name as its value stays. */
export async function resolvedRef(lab: Pick<SceneLab, 'evaluate'>, given: string): Promise<string> {
  let ref = given;
  for (const [braces, expression = ''] of given.matchAll(REF_EXPRESSION)) {
    const found = await lab.evaluate(expression);
    if (found.ok && (typeof found.value === 'string' || typeof found.value === 'number'))
      ref = ref.split(braces).join(`${found.value}`);
  }
  return ref;
}
