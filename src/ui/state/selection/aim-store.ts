// What an action is about to be used on, so that the picture can show its cost first.

import { create } from 'zustand';
import type { Cost } from '../../../projections/topics/status/cost-words.ts';
import type { KeyThing, Target, Tool } from './viewer-store.ts';

/** Every action of the table has this shape. */
export interface Aim {
  readonly id?: string;
  readonly hasPreview?: boolean;
  readonly thing?: Target | undefined;
  readonly tool?: Tool | undefined;
  /** Without it, the cost is the tool's. */
  readonly cost?: (() => Cost | null) | undefined;
}

interface AimState {
  readonly aim: Aim | null;
  /** The picture outlines the thing and says the cost. A bar or a menu says it by itself. */
  readonly isMarked: boolean;
  /** A finger cannot point without pressing, so its first tap only aims. */
  readonly asksFirst: boolean;
}

export const useAim = create<AimState>()(() => ({ aim: null, isMarked: false, asksFirst: false }));

/** The key whose Split here is aimed at, so that the picture can draw the cut before it. */
export const useSplitAim = (): KeyThing | null =>
  useAim(({ aim }) =>
    aim?.thing?.type === 'key' && aim.id?.startsWith('split-here:') && aim.hasPreview
      ? aim.thing
      : null,
  );

/** Outlines an action's thing in the picture, and shows its cost there. Null takes the mark away. */
export const aimAt = (aim: Aim | null): void => useAim.setState({ aim, isMarked: true });

/** Lets a view color what the action would stop, without an outline or a sentence. */
export const aimQuietly = (aim: Aim | null): void => useAim.setState({ aim, isMarked: false });
