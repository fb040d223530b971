// The keys of a presenter's remote: forward and back. They are heard before all others while a scene is open.

import { FIELDS, hasModifier, isInside, listenToKeys } from '../navigation/keys.ts';
import { nextStep, previousStep } from './scene-player.ts';
import { useScene } from '../world/scene-store.ts';

const TURNS: Readonly<Record<string, () => void>> = {
  PageDown: nextStep,
  ArrowRight: nextStep,
  PageUp: previousStep,
  ArrowLeft: previousStep,
};

const TAKEN = `${FIELDS}, [role="menu"], [role="listbox"], [role="slider"], [role="tablist"], [role="radiogroup"], [role="tree"], [role="grid"]`;

/** Listens until the returned function is called. */
export const listenToPages = (): (() => void) =>
  listenToKeys('lesson', (event) => {
    if (event.defaultPrevented || hasModifier(event) || event.shiftKey) return null;
    if (useScene.getState().scene === null || isInside(event, TAKEN)) return null;
    return TURNS[event.key] ?? null;
  });
