// Captures what the user types before the palette's code has loaded. It uses a real input, so that pasting and IME
// composition work, and because a phone shows its keyboard only in direct response to a tap.

import { t } from '../../../language/translate.ts';
import { FIELDS, hasModifier, isInside } from '../../navigation/keys.ts';

/** A line submitted with Enter. Shift Enter sets `keepOpen`. */
export interface Entered {
  readonly text: string;
  readonly keepOpen: boolean;
}

interface Typed {
  readonly entered: readonly Entered[];
  readonly text: string;
}

/** Represents a line break in the single-line field, because a pasted table's columns depend on line breaks. */
export const LINE_BREAK = '↵';

const inOneLine = (text: string): string => text.replace(/\r?\n/g, LINE_BREAK);

declare global {
  interface Window {
    /** What a script in index.html holds of the user's typing while the page is loading. */
    loomTyped?: { readonly field: HTMLTextAreaElement; readonly entered: readonly Entered[] };
  }
}

let early: { readonly field: HTMLInputElement; readonly entered: Entered[] } | null = null;

export function startEarlyLine(text: string, entered: Entered[] = []): void {
  if (early !== null) return early.field.focus();
  const field = document.createElement('input');
  Object.assign(field, { className: 'palette-early', value: text, autocapitalize: 'off' });
  field.setAttribute('aria-label', t('Command'));
  field.addEventListener('keydown', (event) => {
    const isReopening = event.key === '/' && field.value === '';
    if (event.key === 'Tab' || isReopening) event.preventDefault();
    // The user is about to type another line, so the last one must not close the palette when it finally runs.
    if (isReopening) entered.push(...entered.splice(-1).map((it) => ({ ...it, keepOpen: true })));
    if (event.key !== 'Enter') return;
    entered.push({ text: field.value, keepOpen: event.shiftKey });
    field.value = '';
  });
  field.addEventListener('paste', (event) => {
    const pasted = event.clipboardData?.getData('text') ?? '';
    event.preventDefault();
    const { selectionStart: start, selectionEnd: end } = field;
    field.setRangeText(inOneLine(pasted), start ?? 0, end ?? 0, 'end');
  });
  document.body.append(field);
  field.focus();
  early = { field, entered };
}

/** Takes over what was typed while the page was loading, and returns whether the user has asked for the palette. */
export function adoptTyped(): boolean {
  const typed = window.loomTyped;
  if (typed === undefined) return false;
  delete window.loomTyped;
  const entered = typed.entered.map((line) => ({ ...line, text: inOneLine(line.text) }));
  startEarlyLine(inOneLine(typed.field.value), entered);
  typed.field.remove();
  return true;
}

/** Returns what puts a letter into the field after a click took its focus, which nobody sees, since the field is hidden. */
export function strayLetter(event: KeyboardEvent): (() => void) | null {
  const field = early?.field;
  if (!field || event.key.length > 1 || hasModifier(event) || isInside(event, FIELDS)) return null;
  return () => {
    field.focus();
    field.value += event.key;
  };
}

/** Whether a line was entered and has not run yet. */
export const hasEarlyLines = (): boolean => (early?.entered.length ?? 0) > 0;

/** Removes the field and returns what was typed into it, or null if there is no field. */
export function takeEarlyLine(): Typed | null {
  if (early === null) return null;
  const { field, entered } = early;
  early = null;
  field.remove();
  return { entered, text: field.value };
}

/** The id of the palette's own field. */
export const PROMPT_ID = 'palette-prompt';
