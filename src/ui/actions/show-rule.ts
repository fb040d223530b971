// Opens a rule's source code over the side panel, and closes it when the user moves on to something else.

import { inNextTask } from '../clock/timers.ts';
import { FIELDS, isInside, listenToKeys } from '../navigation/keys.ts';
import { routeNow, useNavigation } from '../navigation/navigate.ts';
import type { Live } from '../state/cluster/live.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { closePalette, openPalette, usePalette } from '../state/selection/palette-store.ts';
import { usePanels } from '../state/selection/panels.ts';
import { closeRule, useShownRule, type ShownRule } from '../state/selection/shown-rule.ts';
import { useViewer } from '../state/selection/viewer-store.ts';
import { useWhy } from '../state/selection/why-store.ts';
import { onCommand } from './on-command.ts';

interface Store<State> {
  subscribe(listener: (now: State, before: State) => void): () => void;
}

/** Closes the rule's panel when one of these fields changes. Returns a function that unsubscribes. */
const closeOnChange = <State>(store: Store<State>, ...fields: (keyof State)[]): (() => void) =>
  store.subscribe((now, before) => {
    if (fields.some((field) => now[field] !== before[field])) closeRule();
  });

export function showRule({ source }: Live, shown: ShownRule, opener: HTMLElement): void {
  closePalette();
  useShownRule.setState({ shown, opener });
  const { history } = source;
  const stops = [
    closeOnChange(useNavigation, 'visit'),
    closeOnChange(useScene, 'live', 'steps', 'asking', 'world'),
    closeOnChange(usePanels, 'side', 'isSideHidden', 'isSheetOpen'),
    closeOnChange(useViewer, 'selection', 'panelOpen'),
    closeOnChange(useWhy, 'open'),
    closeOnChange(usePalette, 'opened'),
    source.subscribeStage(() => {
      if (source.history !== history) closeRule();
    }),
    onCommand(closeRule),
    listenToKeys('rule', (event) => (isEscapeFor(event) ? leaveRule : null)),
    useShownRule.subscribe(() => {
      for (const stop of stops) stop();
    }),
  ];
}

/** Whether this key press should close the rule. If a field, dialog, menu or tool is active, Esc goes there instead. */
function isEscapeFor(event: KeyboardEvent): boolean {
  const isCovered = routeNow().whatIf !== undefined || isInside(event, `${FIELDS},[role="menu"]`);
  return event.key === 'Escape' && !isCovered && useViewer.getState().tool === null;
}

/**
 * Closes the rule and returns to the panel or palette that opened it. The opening button can only take the focus once
 * it is visible again, so focusing waits for the next task.
 */
export function leaveRule(): void {
  const { opener } = useShownRule.getState();
  closeRule();
  if (opener?.closest('.palette')) openPalette();
  else inNextTask(() => opener?.focus());
}
