// What a menu of a store, a link or a message is made of.

import type { Command } from '../../sim/command.ts';
import type { WhatIfSubject } from './what-if-command.ts';
import type { ViewerState } from '../viewer/viewer-store.ts';
import type { IconName } from '../kit/icon.tsx';

export interface MenuEntry {
  readonly word: string;
  readonly icon: IconName;
  /** The key that does the same where the target is chosen. */
  readonly key?: string;
  readonly commands: readonly Command[];
  /** Why it cannot be chosen. */
  readonly why?: string | null;
  /** Instead of commands: what is opened. */
  readonly opens?: 'inspector' | 'link' | 'chronicle';
  /** Instead of commands: what the page shows then. */
  readonly shows?: Partial<ViewerState>;
  /** Instead of commands: the question that “What if” opens with. */
  readonly whatIf?: WhatIfSubject;
  /** Instead of commands: a menu beside it. */
  readonly more?: readonly MenuEntry[];
}

export interface MenuModel {
  readonly title: string;
  readonly groups: readonly (readonly MenuEntry[])[];
}
