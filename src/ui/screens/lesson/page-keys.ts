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

const TURNS: Readonly<Record<string, () => void>> = {
  PageDown: forward,
  ArrowRight: forward,
  PageUp: previousStep,
  ArrowLeft: previousStep,
};

const TAKEN = `${FIELDS}, [role="menu"], [role="listbox"], [role="slider"], [role="tablist"], [role="radiogroup"], [role="tree"], [role="grid"]`;

/** Clicking a store or a square leaves the focus in the picture, but the remote's page keys must still work. */
// Untranslated: These are a key name prefix and a selector.
const isTaken = (event: KeyboardEvent): boolean =>
  isInside(event, TAKEN) &&
  !(event.key.startsWith('Page') && isInside(event, '.cluster-table, .squares'));

/** Listens until the returned function is called. */
export const listenToPages = (): (() => void) =>
  listenToKeys('lesson', (event) => {
    if (event.defaultPrevented || hasModifier(event) || event.shiftKey) return null;
    if (useScene.getState().scene === null || isTaken(event)) return null;
    return TURNS[event.key] ?? null;
  });
