// Lets Page Up, Page Down and the arrow keys step through a lesson, so that a presentation clicker works. They override
// other shortcuts while a lesson is open.

import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { nextStep, previousStep } from '../../actions/lesson/scene-player.ts';
import { useScene } from '../../state/lesson/scene-store.ts';

/** Goes to the next step, except at an open homework question, where a stray key press would forfeit the points. */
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

/** The picture lets Page Up and Page Down through, so that a presentation clicker keeps working. */
// Untranslated: These are a key name prefix and a selector.
const isHandledByWidget = (event: KeyboardEvent): boolean =>
  isInside(event, KEY_HANDLING_WIDGETS) &&
  !(event.key.startsWith('Page') && isInside(event, '.cluster-table, .squares'));

/** Starts listening for the lesson's navigation keys, and returns a function that stops listening. */
export const listenToPageKeys = (): (() => void) =>
  listenToKeys('lesson', (event) => {
    if (event.defaultPrevented || hasModifier(event) || event.shiftKey) return null;
    if (useScene.getState().scene === null || isHandledByWidget(event)) return null;
    return KEY_ACTIONS[event.key] ?? null;
  });
