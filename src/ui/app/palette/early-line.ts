// Captures what the user types before the palette's code has loaded. It uses a real input, so that pasting and IME
// composition work, and because a phone shows its keyboard only in direct response to a tap.

import { t } from '../../../language/translate.ts';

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

let early: { readonly field: HTMLInputElement; readonly entered: Entered[] } | null = null;

export function startEarlyLine(text: string): void {
  if (early !== null) return early.field.focus();
  const field = document.createElement('input');
  const entered: Entered[] = [];
  Object.assign(field, { className: 'unseen palette-early', value: text, autocapitalize: 'off' });
  field.setAttribute('aria-label', t('Command'));
  field.addEventListener('keydown', (event) => {
    if (event.key === 'Tab' || (event.key === '/' && field.value === '')) event.preventDefault();
    if (event.key !== 'Enter') return;
    entered.push({ text: field.value, keepOpen: event.shiftKey });
    field.value = '';
  });
  field.addEventListener('paste', (event) => {
    const pasted = event.clipboardData?.getData('text') ?? '';
    event.preventDefault();
    const { selectionStart: start, selectionEnd: end } = field;
    field.setRangeText(pasted.replace(/\r?\n/g, LINE_BREAK), start ?? 0, end ?? 0, 'end');
  });
  document.body.append(field);
  field.focus();
  early = { field, entered };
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
