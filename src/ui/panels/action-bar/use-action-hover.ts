// Tracks the hovered action in a bar or menu. Touch has no hover, so the first tap shows the cost and the second
// confirms.

import { useEffect, useState, type FocusEvent, type PointerEvent } from 'react';
import { perform, type Action } from '../../actions/table/action.ts';
import { previewQuietly, usePreview } from '../../state/selection/preview-store.ts';
import { useLive } from '../../state/cluster/live.ts';

export interface ActionHover {
  /** The hovered action. */
  readonly pointed: Action | undefined;
  /** Whether the hovered action has been tapped once and is waiting for a confirming tap. */
  readonly isAsked: boolean;
  /** Returns the event handlers that track hovering for an action. */
  readonly pointing: (action: Action) => {
    readonly onPointerEnter: (event: PointerEvent) => void;
    readonly onPointerLeave: (event: PointerEvent) => void;
    readonly onFocus: (event: FocusEvent) => void;
    readonly onBlur: () => void;
  };
  /** Returns whether the action ran. */
  readonly press: (action: Action) => boolean;
}

export function useActionHover(actions: readonly Action[]): ActionHover {
  const live = useLive();
  const [state, setState] = useState<{ id: string; isAsked: boolean } | null>(null);
  const pointed = actions.find(({ id }) => id === state?.id);
  useEffect(() => {
    if (pointed?.cost === undefined && !pointed?.hasPreview) return undefined;
    previewQuietly(pointed);
    return () => void (usePreview.getState().aim === pointed && previewQuietly(null));
  }, [pointed]);
  const point = (id: string) => setState((old) => (old?.id === id ? old : { id, isAsked: false }));
  const leave = (id: string) => setState((old) => (old?.id === id ? null : old));
  return {
    pointed,
    isAsked: state?.isAsked === true,
    pointing: ({ id }) => ({
      onPointerEnter: ({ pointerType }) => void (pointerType !== 'touch' && point(id)),
      onPointerLeave: ({ pointerType }) => void (pointerType !== 'touch' && leave(id)),
      onFocus: ({ currentTarget }) => void (currentTarget.matches(':focus-visible') && point(id)),
      onBlur: () => leave(id),
    }),
    press: (action) => {
      const { id, unavailable, cost, hasPreview } = action;
      const isConfirmed = state?.id === id && state.isAsked;
      const asks =
        usePreview.getState().asksFirst && !isConfirmed && Boolean(hasPreview ?? cost?.());
      if (unavailable !== undefined || asks) {
        setState({ id, isAsked: unavailable === undefined });
        return false;
      }
      // Clear the hover note, because the button may now show the opposite action, as when “Pause” becomes “Resume”.
      setState(null);
      perform(live, action);
      return true;
    },
  };
}
