// Defines a row of the command palette: what it shows, and what choosing it does.

import { printCommand } from '../../../lab/commands/print-command.ts';
import type { Action } from '../../actions/table/action.ts';
import type { IconName } from '../../components/icon.tsx';
import type { Lesson } from './lesson-search.ts';

export type RowEffect =
  /** Runs the line as typed, even if it only produces an error. `typed` is the input that the row was suggested for. */
  | { readonly type: 'line'; readonly line: string; readonly typed?: string }
  | { readonly type: 'action'; readonly action: Action }
  /** Completes the word at the cursor. `text` is the resulting line. */
  | { readonly type: 'complete'; readonly text: string; readonly cursor: number }
  | { readonly type: 'lesson'; readonly lesson: Lesson }
  | { readonly type: 'schedule'; readonly text: string }
  | { readonly type: 'manual'; readonly place: string }
  /** Expands a collapsed section. `next` is the id of the first row revealed. */
  | { readonly type: 'more'; readonly section: string; readonly next: string };

export interface PaletteRow {
  /** The id does not change while the cluster runs, so that the highlight stays on its row. */
  readonly id: string;
  readonly icon: IconName;
  readonly title: string;
  /** Whether the title is a console line, or one word of it. */
  readonly isCode?: boolean;
  readonly note?: string;
  /** The action whose entity, cost and console line the row shows. */
  readonly action?: Action;
  readonly effect: RowEffect;
}

export interface PaletteSection {
  readonly id: string;
  readonly title: string;
  readonly rows: readonly PaletteRow[];
}

export const linesOfAction = ({ line, commands = [] }: Action): string[] =>
  line === undefined ? commands.map(printCommand) : [line];

export const actionRow = (action: Action): PaletteRow => ({
  id: `action:${action.id}`,
  icon: action.icon,
  title: action.title ?? action.label,
  action,
  effect: { type: 'action', action },
});
