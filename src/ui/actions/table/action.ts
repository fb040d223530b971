// Defines a user action, which is described once and shared by the action bars, menus, palette and keyboard.

import type { LossCost } from '../../../projections/topics/status/cost-words.ts';
import type { Command } from '../../../sim/command.ts';
import type { IconName } from '../../components/icon.tsx';
import { showStatus, type Entity, type Tool } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { actAll } from '../act.ts';

/** The menus that are not tied to an entity. `page` holds actions that get their own button when the window is wide. */
export type MenuName = 'cluster' | 'share' | 'speed' | 'views' | 'page';

export interface Action {
  /** Unique among all actions, and the same in every language. */
  readonly id: string;
  /** The short label shown beside the entity or in a menu, such as “Kill”. */
  readonly label: string;
  /** The longer label used elsewhere if `label` needs context, such as “Kill S3, the leader”. */
  readonly title?: string | undefined;
  readonly icon: IconName;
  /**
   * Where the action appears. `bar` and `more` are on its entity. `own` is a dedicated control, such as Step on the
   * timeline. `panels` is for panels and figures, which open from a link beside what they explain.
   */
  readonly place: 'bar' | 'more' | 'own' | 'panels' | MenuName;
  /** Adjacent actions with the same section are grouped in a menu. */
  readonly section: string;
  /** The section's heading, if it has one. */
  readonly heading?: string | undefined;
  /** The submenus that lead to the action, outermost first, such as “Replicas”, “Region 1”. */
  readonly under?: readonly string[];
  /** The icon for the submenus in `under`. Defaults to their first action's icon. */
  readonly underIcon?: IconName;
  readonly entity?: Entity;
  /** Actions that share this value are collapsed into one button on the action bar, such as “Merge into…”. */
  readonly choiceOf?: string;
  /** A description of the action, shown on hover. */
  readonly hint?: string | undefined;
  /** Whether hovering previews the effect in the picture. On a touch screen, the first tap then only previews. */
  readonly hasPreview?: boolean;
  /** The pointer tool that has the same effect. */
  readonly tool?: Tool;
  /** The keyboard shortcut as displayed, such as “Shift H”. */
  readonly shortcut?: string | undefined;
  /** Extra search terms for the palette, such as a synonym of the label. */
  readonly keywords?: readonly string[];
  /** The commands that the action issues. The palette shows them as console lines. */
  readonly commands?: readonly Command[];
  /** The action's console line, if it is not a command, or if the command's line depends on the cluster's keys. */
  readonly line?: string;
  /** The console verbs that the action will use, so that a challenge can forbid it even without `commands` or `line`. */
  readonly verbs?: readonly string[];
  /** Why the action is currently unavailable. */
  readonly unavailable?: string | undefined;
  /** For a choice or a switch, whether it is on. */
  readonly isOn?: boolean;
  /** Keeps the menu open afterward, so that the user sees the switch change. */
  readonly staysOpen?: boolean;
  /** Returns the action's impact on the cluster. It is called only when the action is hovered over or listed. */
  readonly cost?: () => LossCost | null;
  readonly run: (live: Live) => void;
}

/** Describes an action. If `run` is omitted, the action issues its `commands`. It may override its section's `place`. */
export type ActionDef = Omit<Action, 'id' | 'place' | 'section' | 'run'> &
  Partial<Pick<Action, 'place' | 'run'>>;

/** Action definitions by id, in display order. Null marks one that does not currently apply. */
export type ActionDefs = Readonly<Record<string, ActionDef | null>>;

/** Builds the actions of one section of an action bar or menu. */
export const placed = (place: Action['place'], section: string, entries: ActionDefs): Action[] =>
  Object.entries(entries).flatMap(([id, entry]): Action | [] => {
    if (entry === null) return [];
    const { commands = [], run = ({ session }) => void actAll(session, commands) } = entry;
    return { id, place, section, ...entry, run };
  });

/** Places an action in a titled group of the “More” menu, or in a submenu of that group. */
export const inMore = (heading: string, ...under: string[]) =>
  ({ place: 'more', section: heading, heading, under }) as const;

/** Runs an action, or says in a notice why it cannot be done now. */
export function perform(live: Live, { unavailable, run }: Action): void {
  if (unavailable === undefined) run(live);
  else showStatus('', unavailable, true);
}
