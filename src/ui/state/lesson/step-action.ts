// Finds the action that the open lesson is waiting for the student to take, with the label and icon for its buttons.

import { commandIcon } from '../../../projections/topics/commands/command-words.ts';
import {
  COMMAND_ICONS,
  type CommandIcon,
} from '../../../projections/topics/commands/words-table.ts';
import { readAhead } from '../../../scenes/read-ahead.ts';
import type { SceneStep } from '../../../scenes/scene-format.ts';
import { plainText, sceneTextRenderer } from '../../../scenes/scene-words.ts';
import type { IconName } from '../../components/icon.tsx';
import type { SceneState } from './scene-store.ts';

export interface ShownAction {
  readonly label: string;
  readonly icon: IconName;
  /** The highlight in the picture that the action's button is attached to. */
  readonly on: string | null;
}

function iconOfLine(line: string): CommandIcon | null {
  // The line may name nodes that join later. The first of each kind stands in for its expressions.
  const nodes = ['s1', 'c1', 'pd1', ...(line.toLowerCase().match(/\b(?:s|c|pd)\d+\b/g) ?? [])];
  const read = readAhead(line, [...new Set(nodes)]);
  if (!read.ok) return null;
  const { action } = read;
  if (action.type === 'command') return commandIcon(action.command);
  // A transaction's step has its commands only once it is planned.
  if (action.type !== 'try' || action.request.type !== 'step') return null;
  return ['read', 'scan'].includes(action.request.step.does) ? 'eye' : 'send';
}

/** Selectors ask on every change of the lesson's state, so each step's lines are read only once. */
const icons = new WeakMap<SceneStep, IconName>();

function iconOf(step: SceneStep): IconName {
  const known = icons.get(step);
  if (known !== undefined) return known;
  const own = step.do.map(iconOfLine);
  const icon = COMMAND_ICONS.find((each) => own.includes(each)) ?? 'play';
  icons.set(step, icon);
  return icon;
}

/** The next step's action, whether or not it is available yet. */
export function actionAhead({ scene, steps }: SceneState): ShownAction | null {
  const step = scene?.script[steps.length];
  if (scene === null || step?.action === undefined) return null;
  const { label, on } = step.action;
  const bound = steps.at(-1)?.bound ?? {};
  return {
    label: sceneTextRenderer(scene, bound)(label),
    icon: iconOf(step),
    on: on === undefined ? null : plainText(on, bound),
  };
}

/** Returns null until the student may act. A step's question comes before its action. */
export function actionAwaited(state: SceneState): ShownAction | null {
  const { scene, steps, phase, hastens, touched, world, predicted } = state;
  if (phase !== 'standing' || hastens || touched || world !== null) return null;
  return scene?.script[steps.length]?.ask && !predicted ? null : actionAhead(state);
}
