// Divides a script's lines into the parts that become a lesson's steps.

import type { LineAction } from '../lab/verbs/verb.ts';
import type { Script, ScriptLine } from '../lab/script-runs/script.ts';
import { ALL_CLIENTS } from '../sim/cluster-config.ts';
import { nodesOfCluster } from '../sim/simulation.ts';
import { readAhead } from './read-ahead.ts';
import { nodesJoinedBy } from './script-check.ts';

export interface PartLine extends ScriptLine {
  readonly isHidden: boolean;
  /** A `race` is a command that the next line does not wait for. */
  readonly role: 'story' | 'command' | 'race' | 'wait';
}

/** The lines of one step. If it has a `say`, only `expect` lines come after that. */
export type StoryPart = readonly PartLine[];

const WAITS: readonly LineAction['type'][] = ['wait', 'until', 'settle', 'step'];

/** The lines that only print, such as `regions` and `why`. A lesson has its picture instead. */
const PRINTS: readonly LineAction['type'][] = [
  'nothing',
  'help',
  'look',
  'why',
  'trace',
  'traffic',
  'figure',
  'inside',
  'what-if',
  'compare',
  'link',
];

/** Returns the lines that matter to a lesson, without `hide` and `show`. */
export function partLinesOf({ lines, cluster, waits }: Script): PartLine[] {
  const joined = lines.flatMap(({ text }) => nodesJoinedBy(text));
  const nodes = [...nodesOfCluster(cluster), ...ALL_CLIENTS, ...joined];
  let isHidden = false;
  return lines.flatMap((line): PartLine[] => {
    const word = line.story?.word;
    if (word === 'hide' || word === 'show') {
      isHidden = word === 'hide';
      return [];
    }
    if (word !== undefined) return [{ ...line, isHidden, role: 'story' }];
    const read = readAhead(line.text, nodes);
    // A line with a mistake stays, so that the lesson's reader reports it.
    if (!read.ok) return [{ ...line, isHidden, role: 'command' }];
    if (PRINTS.includes(read.action.type)) return [];
    if (WAITS.includes(read.action.type)) return [{ ...line, isHidden, role: 'wait' }];
    return [{ ...line, isHidden, role: read.background || !waits ? 'race' : 'command' }];
  });
}

export const isStoryLine = (line: ScriptLine | undefined, word: string): boolean =>
  line?.story?.word === word;

/** Whether a viewer sees the line happen. */
export const isPlayed = ({ role, isHidden }: PartLine): boolean => role !== 'story' && !isHidden;

/** Each `say` ends a part. In a script without any, each command does, together with the waits that follow it. */
export function partsOf(lines: readonly PartLine[]): StoryPart[] {
  const isTold = lines.some((line) => isStoryLine(line, 'say'));
  const parts: PartLine[][] = [];
  let isOver = true;
  for (const line of lines) {
    const isWait = line.role === 'wait' && !line.isHidden;
    const part = parts.at(-1) ?? [];
    // An `expect` is about the same moment as the sentence before it.
    const continues = isStoryLine(line, 'expect') || (!isTold && (isWait || isPointing(line)));
    const beginsChapter = isStoryLine(line, 'title') && part.some(isPlayedOrChapter);
    if (parts.length === 0 || (isOver && !continues) || beginsChapter) {
      parts.push([line]);
      isOver = false;
    } else part.push(line);
    isOver ||= isTold ? isStoryLine(line, 'say') : isPlayed(line) && line.role !== 'race';
  }
  return parts;
}

const isPointing = (line: PartLine): boolean => isStoryLine(line, 'point');

export const isPlayedOrChapter = (line: PartLine): boolean =>
  isPlayed(line) || isStoryLine(line, 'title');

/** Returns the items before the first one that fails the test. */
export function leading<Item>(items: readonly Item[], test: (item: Item) => boolean): Item[] {
  const end = items.findIndex((item) => !test(item));
  return items.slice(0, end < 0 ? undefined : end);
}
