// Warns lesson authors about handles (controls that a student drags in a diagram) that the diagram would misplace or not
// draw. These are warnings rather than errors, because saved lessons must still open.

import { t } from '../language/translate.ts';
import { FIGURES } from '../projections/pictures/figures/all.ts';
import { figureOf, type Picture } from '../projections/pictures/views/names.ts';
import type { TryHandle, StepTry } from './scene-format.ts';

/** Returns a warning about the handle, or null. `nodes` also includes nodes that join only after a handle is moved. */
export function handleAdvice(
  handle: TryHandle,
  tried: StepTry,
  picture: Picture | null,
  nodes: ReadonlySet<string>,
): string | null {
  const { name, on = '', values } = handle;
  const [place = '', node = ''] = on.split(':');
  // Skip `split:` handles, whose target is a key that may happen to look like a node's name.
  if (place !== 'split' && /^(?:s|c|pd)\d+$/.test(node) && !nodes.has(node))
    return t('The handle {name} is on `{on}`, but this cluster has no node {node}.', {
      name,
      on,
      node,
    });

  const placeholder = `{{${name}}}`;
  const uses = [...handle.do, ...tried.do].flatMap((line) => usesIn(line, placeholder));
  const figure = figureOf(picture);
  const unit = figure === null ? undefined : FIGURES[figure].handleUnits?.[place];
  const hasWords = values.some((value) => Number.isNaN(Number(value)));
  const hasOtherUnit = uses.some(({ suffix }) => /^(?:us|ms|s|m)$/.test(suffix) && suffix !== unit);
  if (unit !== undefined && (hasWords || hasOtherUnit))
    return t(
      'The figure reads the values of {name} as numbers of {unit, select, ms {milliseconds} other {seconds}}. List such numbers, and write `{example}` in the lines.',
      { name, unit, example: placeholder + unit },
    );

  const timers = uses
    .filter(({ verb, before }) => verb === 'set-timer' && /^s\d+$/.test(before))
    .map(({ before }) => before);
  const [store] = timers;
  return place === 'timer' && store !== undefined && !timers.includes(node)
    ? t('The handle {name} is on `{on}`, but it sets the timer of {store}.', { name, on, store })
    : null;
}

/** Lists a placeholder's uses in a console line: the line's verb, the preceding word, and the placeholder's suffix. */
function usesIn(line: string, placeholder: string) {
  const words = line.trim().split(/\s+/);
  return words.flatMap((word, i) => {
    const [, suffix] = word.split(placeholder);
    if (suffix === undefined) return [];
    return { verb: words[0] ?? '', before: words[i - 1] ?? '', suffix };
  });
}
