// Tests how a key press is formatted as a shortcut.

import { expect, test } from 'vitest';
import { shortcutOf } from './shortcut.ts';

const PLAIN = { code: '', shiftKey: false, altKey: false, ctrlKey: false, metaKey: false };

test.each([
  [{ key: 'k' }, 'K'],
  [{ key: 'D' }, 'D'],
  [{ key: 'D', shiftKey: true }, 'Shift D'],
  [{ key: '?', shiftKey: true }, '?'],
  [{ key: '=' }, '+'],
  [{ key: 'ArrowLeft', shiftKey: true }, 'Shift ←'],
  [{ key: '™', code: 'Digit2', altKey: true }, 'Alt 2'],
  [{ key: 'z', metaKey: true }, 'Ctrl Z'],
  [{ key: 'Z', ctrlKey: true, shiftKey: true }, null],
  [{ key: 'ArrowLeft', altKey: true }, null],
])('%o is %s', (press, shortcut) => {
  expect(shortcutOf({ ...PLAIN, ...press })).toBe(shortcut);
});
