// Tracks the hovered action and its target, so that the picture can preview the action's cost before it runs.

import { create } from 'zustand';
import type { LossCost } from '../../../projections/topics/status/cost-words.ts';
import type { KeyEntity, Entity, Tool } from './viewer-store.ts';

/** The fields of an action that a preview needs. */
export interface PreviewTarget {
  readonly id?: string;
  readonly hasPreview?: boolean;
  readonly entity?: Entity | undefined;
  readonly tool?: Tool | undefined;
  /** Computes what the action would disrupt. Defaults to the tool's cost. */
  readonly cost?: (() => LossCost | null) | undefined;
}

interface PreviewState {
  /** The action being previewed, if any. */
  readonly aim: PreviewTarget | null;
  /** Whether the picture outlines the entity and shows the cost. A toolbar or menu shows the cost itself. */
  readonly isMarked: boolean;
  /** Whether the first tap only previews the action, as on a touch screen, which has no hover. */
  readonly asksFirst: boolean;
}

export const usePreview = create<PreviewState>()(() => ({
  aim: null,
  isMarked: false,
  asksFirst: false,
}));

/** The key whose “Split here” action is hovered, so that the picture can draw the split line before it. */
export const useSplitPreview = (): KeyEntity | null =>
  usePreview(({ aim }) =>
    aim?.entity?.type === 'key' && aim.id?.startsWith('split-here:') && aim.hasPreview
      ? aim.entity
      : null,
  );

/** Outlines an action's entity in the picture and shows its cost there. Null clears the preview. */
export const setPreview = (aim: PreviewTarget | null): void =>
  usePreview.setState({ aim, isMarked: true });

/** Previews an action without an outline or text. Views can still color whatever it would stop. */
export const previewQuietly = (aim: PreviewTarget | null): void =>
  usePreview.setState({ aim, isMarked: false });
