// Handles the forward and back keys of a presenter's remote. They take priority over other shortcuts while a lesson is
// open.

import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { nextStep, previousStep } from '../../actions/lesson/scene-player.ts';
import { useScene } from '../../state/lesson/scene-store.ts';

/** Advancing past a question forfeits it, so in an assignment a stray key press is ignored. */
function forward(): void {
  const { asking, predicted, touched } = useScene.getState();
  if (!asking || predicted || touched || routeNow().screen !== 'task') nextStep();
}

const KEY_ACTIONS: Readonly<Record<string, () => void>> = {
  PageDown: forward,
  ArrowRight: forward,
  PageUp: previousStep,
  ArrowLeft: previousStep,
};

const KEY_HANDLING_WIDGETS = `${FIELDS}, [role="menu"], [role="listbox"], [role="slider"], [role="tablist"], [role="radiogroup"], [role="tree"], [role="grid"]`;

/** Clicking a store or a square leaves the focus in the picture, but the remote's page keys must still work. */
// Untranslated: These are a key name prefix and a selector.
const isHandledByWidget = (event: KeyboardEvent): boolean =>
  isInside(event, KEY_HANDLING_WIDGETS) &&
  !(event.key.startsWith('Page') && isInside(event, '.cluster-table, .squares'));

/** Listens until the returned function is called. */
export const listenToPageKeys = (): (() => void) =>
  listenToKeys('lesson', (event) => {
    if (event.defaultPrevented || hasModifier(event) || event.shiftKey) return null;
    if (useScene.getState().scene === null || isHandledByWidget(event)) return null;
    return KEY_ACTIONS[event.key] ?? null;
  });
