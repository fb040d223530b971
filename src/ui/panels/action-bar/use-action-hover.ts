// Tracks the hovered action in a bar or menu. On a touchscreen, the first tap shows the cost and the second confirms.

import { useEffect, useState, type FocusEvent, type PointerEvent } from 'react';
import { perform, type Action } from '../../actions/table/action.ts';
import { previewQuietly, usePreview } from '../../state/selection/preview-store.ts';
import { useLive } from '../../state/cluster/live.ts';

export interface ActionHover {
  readonly hovered: Action | undefined;
  /** Whether the hovered action has been tapped once and is waiting for a confirming tap. */
  readonly isConfirming: boolean;
  /** Returns the event handlers that track hovering for an action. */
  readonly hoverProps: (action: Action) => {
    readonly onPointerEnter: (event: PointerEvent) => void;
    readonly onPointerLeave: (event: PointerEvent) => void;
    readonly onFocus: (event: FocusEvent) => void;
    readonly onBlur: () => void;
  };
  /** Runs the action, unless it is unavailable or needs a confirming tap first. Returns whether it ran. */
  readonly press: (action: Action) => boolean;
}

export function useActionHover(actions: readonly Action[]): ActionHover {
  const live = useLive();
  const [state, setState] = useState<{ id: string; isConfirming: boolean } | null>(null);
  const hovered = actions.find(({ id }) => id === state?.id);
  useEffect(() => {
    if (hovered?.cost === undefined && !hovered?.hasPreview) return undefined;
    previewQuietly(hovered);
    return () => {
      if (usePreview.getState().aim === hovered) previewQuietly(null);
    };
  }, [hovered]);
  const enter = (id: string) =>
    setState((old) => (old?.id === id ? old : { id, isConfirming: false }));
  const leave = (id: string) => setState((old) => (old?.id === id ? null : old));
  return {
    hovered,
    isConfirming: state?.isConfirming === true,
    hoverProps: ({ id }) => ({
      onPointerEnter: ({ pointerType }) => {
        if (pointerType !== 'touch') enter(id);
      },
      onPointerLeave: ({ pointerType }) => {
        if (pointerType !== 'touch') leave(id);
      },
      onFocus: ({ currentTarget }) => {
        if (currentTarget.matches(':focus-visible')) enter(id);
      },
      onBlur: () => leave(id),
    }),
    press: (action) => {
      const { id, unavailable, cost, hasPreview } = action;
      const isConfirmed = state?.id === id && state.isConfirming;
      const needsConfirm =
        usePreview.getState().asksFirst && !isConfirmed && Boolean(hasPreview ?? cost?.());
      if (unavailable !== undefined || needsConfirm) {
        setState({ id, isConfirming: unavailable === undefined });
        return false;
      }
      // Clear the hover note, because the button may now show the opposite action, as when “Pause” becomes “Resume”.
      setState(null);
      perform(live, action);
      return true;
    },
  };
}
