// Decides where the panel of a lesson or the first screen goes. As on the workbench, it takes over the text column, which
// stays mounted and comes back when the panel closes.

import { useEffect, useLayoutEffect } from 'react';
import { closePanel } from '../../actions/lesson/lesson-panel.ts';
import { inNextTask } from '../../clock/timers.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useIsRuleShown } from '../../state/selection/shown-rule.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useWhy } from '../../state/selection/why-store.ts';

// Untranslated: this is a selector.
const COLUMN = '.lesson, .first-visit';

export function useIsEventListOpen(): boolean {
  const isWhy = useWhy(({ open }) => open !== null);
  const isRule = useIsRuleShown();
  return (
    useViewer(({ panelOpen, selection }) => panelOpen && selection === null) && !isWhy && !isRule
  );
}

/** `left` is the text column. Only the event list, which runs along with the lesson, gets a wide window's third column. */
export function usePanelPlace(): 'left' | 'right' | undefined {
  const { threeColumns } = useScreenKind();
  const isOpen = useViewer(({ panelOpen }) => panelOpen);
  const isRule = useIsRuleShown();
  if (useIsEventListOpen() && threeColumns) return 'right';
  return isOpen || isRule ? 'left' : undefined;
}

/** Brings the covered text back when it has news, and returns the focus to it when the panel closes. */
export function useCoveredColumn(isCovered: boolean): void {
  const isAttemptOver = useAttempt(
    ({ attempt }) => attempt !== null && (attempt.solvedAt !== null || attempt.failed !== null),
  );
  useEffect(() => (isAttemptOver ? closePanel() : undefined), [isAttemptOver]);
  useLayoutEffect(() => {
    if (!isCovered) return undefined;
    const opener = document.activeElement;
    const stop = useScene.subscribe(({ phase }, before) => {
      if (before.phase === 'standing' && phase !== 'standing') closePanel();
    });
    return () => {
      stop();
      // Wait, because a panel may know a better place, such as the store that it described.
      inNextTask(() => focusColumn(opener));
    };
  }, [isCovered]);
}

/** Focuses the button that opened the panel, or else the column's heading, where Space and Enter press nothing. */
function focusColumn(opener: Element | null): void {
  const column = document.querySelector(COLUMN);
  if (column === null || document.activeElement !== document.body) return;
  if (opener instanceof HTMLElement && column.contains(opener))
    return opener.focus({ preventScroll: true });
  const heading = column.querySelector<HTMLElement>('h1, h2, .lesson-say');
  if (heading === null) return;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
}
