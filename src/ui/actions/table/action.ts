// An action: something that a person can do, described once for the bars, the menus, the palette and the keyboard.

import type { Command } from '../../../sim/command.ts';
import type { IconName } from '../../kit/icon.tsx';
import type { Target } from '../../viewer/viewer-store.ts';
import type { Live } from '../../world/live.ts';

/** The menus that belong to no thing. `page` holds what has a button of its own in a wide window. */
export type MenuName = 'cluster' | 'panels' | 'speed' | 'views' | 'page';

export interface ActionCost {
  /** For a row of the palette: “Region 1 would stop”. */
  readonly brief: string;
  /** For the picture: “If you kill S3, Region 1 stops: 1 of 3 is not a majority.” */
  readonly sentence: string;
  readonly isHarmful: boolean;
}

export interface Action {
  /** It is unique among all actions, and the same in every language. */
  readonly id: string;
  /** Its words beside its thing or in its menu: “Kill”. */
  readonly label: string;
  /** Its words anywhere else, if the label does not stand alone: “Kill S3, the leader”. */
  readonly title?: string;
  readonly icon: IconName;
  /** `bar` and `more` are on its thing. `own` is a control of its own, such as Step on the timeline. */
  readonly place: 'bar' | 'more' | 'own' | MenuName;
  /** Neighbors with the same section stand together in a menu. */
  readonly section: string;
  /** The section's heading, if it has one. */
  readonly heading?: string;
  readonly thing?: Target;
  /** As it is shown: “Shift H”. */
  readonly shortcut?: string;
  /** More words by which the palette finds it, such as a view's former name. */
  readonly keywords?: readonly string[];
  /** What it records. The palette shows them as console lines. */
  readonly commands?: readonly Command[];
  /** Its console line, if that is not a command. */
  readonly line?: string;
  /** Why it cannot be done now. */
  readonly unavailable?: string;
  /** For a choice or a switch, whether it is on. */
  readonly isOn?: boolean;
  /** It is computed only when the action is pointed at or listed. */
  readonly cost?: () => ActionCost | null;
  readonly run: (live: Live) => void;
}
