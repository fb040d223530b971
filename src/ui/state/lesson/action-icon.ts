// Chooses the icon for a lesson step's action by parsing its console lines. This is separate from step-action.ts, so that
// the first screen does not have to download the console's parser.

import { commandIcon } from '../../../projections/topics/commands/command-words.ts';
import {
  COMMAND_ICONS,
  type CommandIcon,
} from '../../../projections/topics/commands/words-table.ts';
import { readAhead } from '../../../scenes/read-ahead.ts';
import type { SceneStep } from '../../../scenes/scene-format.ts';
import type { IconName } from '../../components/icon.tsx';

function iconOfLine(line: string): CommandIcon | null {
  // Accept names of nodes that have not joined the cluster yet. Expressions in the line are treated as s1, c1 or pd1.
  const nodes = ['s1', 'c1', 'pd1', ...(line.toLowerCase().match(/\b(?:s|c|pd)\d+\b/g) ?? [])];
  const read = readAhead(line, [...new Set(nodes)]);
  if (!read.ok) return null;
  const { action } = read;
  if (action.type === 'command') return commandIcon(action.command);
  // A transaction step's commands are not known until it runs, so its icon depends on the kind of step.
  if (action.type !== 'try' || action.request.type !== 'step') return null;
  return ['read', 'scan'].includes(action.request.step.does) ? 'eye' : 'send';
}

/** Caches each step's icon, because buttons re-render whenever the lesson's state changes. */
const icons = new WeakMap<SceneStep, IconName>();

export function actionIcon(step: SceneStep): IconName {
  const known = icons.get(step);
  if (known !== undefined) return known;
  const lineIcons = step.do.map(iconOfLine);
  const icon = COMMAND_ICONS.find((each) => lineIcons.includes(each)) ?? 'play';
  icons.set(step, icon);
  return icon;
}
