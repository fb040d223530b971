// Turns one part of a script into a lesson's step. What a step's own fields can say goes there, so that the lesson reads
// like a handwritten one. Everything else stays in order under `do`.

import type { FieldPath } from '../lab/syntax/field-path.ts';
import type { StepSource } from './scene-format.ts';
import { hasMarkup } from './scene-words.ts';
import { isStoryLine, leading, type PartLine, type StoryPart } from './story-parts.ts';
import { refsOf, type StoryView } from './story-pictures.ts';

export interface PlacedStep {
  readonly step: Omit<StepSource, 'id'>;
  /** The script's line for each of the step's fields. The empty path stands for the step itself, and comes first. */
  readonly places: readonly (readonly [field: FieldPath, line: number])[];
}

type Written = Pick<PartLine, 'number' | 'text'>;

export const commandsOf = (lines: readonly Written[]): string[] =>
  lines.map(({ text }) => text.trim());

/** `words` are the words of all the script's commands. */
export function stepOf(
  part: StoryPart,
  view: StoryView | null,
  words: ReadonlySet<string>,
): PlacedStep {
  const find = (word: string): PartLine | undefined =>
    part.findLast((line) => isStoryLine(line, word));
  const say = find('say');
  const chapter = find('title');
  const point = find('point');
  const refs = point?.story === undefined ? [] : refsOf(point.story, words);
  // An expression must be evaluated at its own line, as in `point leader` before `kill leader`.
  const pointsLate = refs.some((ref) => ref.includes('{'));
  const highlight = pointsLate ? [] : refs;

  const acts = part.filter(
    (line) =>
      line.role !== 'story' || isStoryLine(line, 'expect') || (pointsLate && line === point),
  );
  const setup = leading(acts, ({ isHidden, role }) => isHidden && role !== 'story');
  const expect = leading(acts.toReversed(), (line) => isStoryLine(line, 'expect')).toReversed();
  // Untranslated: this is a line of a script.
  const pointing = `point ${refs.join(' ')}`;
  const lines = withHiding(
    acts
      .slice(setup.length, acts.length - expect.length)
      .map((line) => (line === point ? { ...line, text: pointing } : line)),
  );

  const text = say?.story?.rest;
  const step: PlacedStep['step'] = {
    ...(chapter?.story && { chapter: chapter.story.rest }),
    ...(setup.length > 0 && { setup: commandsOf(setup) }),
    do: commandsOf(lines),
    expect: expect.map(({ story }) => story?.rest ?? ''),
    highlight,
    ...(text !== undefined && { say: text, ...asText(text) }),
    ...view,
  };
  const placed = (field: string, list: readonly Written[]): PlacedStep['places'] =>
    list.map(({ number }, i) => [[field, i], number]);
  const single = Object.entries({ say, chapter, highlight: point, keys: find('view') });
  const places: PlacedStep['places'] = [
    [[], part[0]?.number ?? 1],
    ...placed('setup', setup),
    ...placed('do', lines),
    ...placed('expect', expect),
    ...single.flatMap(([field, line]) => (line ? [[[field], line.number] as const] : [])),
  ];
  return { step, places };
}

/** Builds a step in which nothing happens yet, under the story's title if it has one. */
export function openingStep(title: PartLine | undefined, view: StoryView | null): PlacedStep {
  const heading = title?.story?.rest;
  const step = { ...(heading !== undefined && { title: heading, ...asText(heading) }), ...view };
  return { step, places: [[[], title?.number ?? 1]] };
}

const asText = (text: string): Pick<StepSource, 'verbatim'> =>
  hasMarkup(text) ? { verbatim: true } : {};

/** Puts `hide` and `show` back around the hidden lines. */
const withHiding = (lines: readonly PartLine[]): Written[] =>
  lines.flatMap((line, i) => {
    const { number, isHidden } = line;
    return [
      ...(isHidden && lines[i - 1]?.isHidden !== true ? [{ number, text: 'hide' }] : []),
      line,
      ...(isHidden && lines[i + 1]?.isHidden !== true ? [{ number, text: 'show' }] : []),
    ];
  });
