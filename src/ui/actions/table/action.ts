// An action: something that a person can do, described once for the bars, the menus, the palette and the keyboard.

import type { Cost } from '../../../projections/topics/status/cost-words.ts';
import type { Command } from '../../../sim/command.ts';
import type { IconName } from '../../components/icon.tsx';
import { showStatus, type Target, type Tool } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';

/** The menus that belong to no thing. `page` holds what has a button of its own in a wide window. */
export type MenuName = 'cluster' | 'share' | 'speed' | 'views' | 'page';

export interface Action {
  /** It is unique among all actions, and the same in every language. */
  readonly id: string;
  /** Its words beside its thing or in its menu: “Kill”. */
  readonly label: string;
  /** Its words anywhere else, if the label does not stand alone: “Kill S3, the leader”. */
  readonly title?: string | undefined;
  readonly icon: IconName;
  /**
   * `bar` and `more` are on its thing. `own` is a control of its own, such as Step on the timeline. `panels` has the panels
   * and figures, which open from a link beside the thing that they explain.
   */
  readonly place: 'bar' | 'more' | 'own' | 'panels' | MenuName;
  /** Neighbors with the same section stand together in a menu. */
  readonly section: string;
  /** The section's heading, if it has one. */
  readonly heading?: string | undefined;
  /** The submenus that lead to it, from the outermost: “Replicas”, “Region 1”. */
  readonly under?: readonly string[];
  /** The icon of those submenus, if not that of their first action. */
  readonly underIcon?: IconName;
  readonly thing?: Target;
  /** On a bar, the actions that have the same words here stand behind one button: “Merge into…”. */
  readonly choiceOf?: string;
  /** What it does, for someone who points at it. */
  readonly hint?: string | undefined;
  /** The picture shows what it would do while it is pointed at, so a finger's first tap only points. */
  readonly hasPreview?: boolean;
  /** The tool that does the same. */
  readonly tool?: Tool;
  /** As it is shown: “Shift H”. */
  readonly shortcut?: string | undefined;
  /** More words by which the palette finds it, such as a view's former name. */
  readonly keywords?: readonly string[];
  /** What it records. The palette shows them as console lines. */
  readonly commands?: readonly Command[];
  /** Its console line, if that is not a command. */
  readonly line?: string;
  /** The verbs of the commands that it leads to, if it has neither `commands` nor `line`. A challenge may forbid them. */
  readonly verbs?: readonly string[];
  /** Why it cannot be done now. */
  readonly unavailable?: string | undefined;
  /** For a choice or a switch, whether it is on. */
  readonly isOn?: boolean;
  /** Its menu stays open after it, so that you see the switch change. */
  readonly staysOpen?: boolean;
  /** It is computed only when the action is pointed at or listed. */
  readonly cost?: () => Cost | null;
  readonly run: (live: Live) => void;
}

/** A titled group under More, or a submenu in that group. */
export const inMore = (heading: string, ...under: string[]) =>
  ({ place: 'more', section: heading, heading, under }) as const;

/** Runs an action, or says in a notice why it cannot be done now. */
export function perform(live: Live, { unavailable, run }: Action): void {
  if (unavailable === undefined) run(live);
  else showStatus('', unavailable, true);
}
