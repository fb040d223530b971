// Converts a key press to the shortcut notation that actions use, such as “K”, “Shift H”, “Alt 1” or “←”.
// Untranslated file: it names keys.

type Press = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'altKey' | 'ctrlKey' | 'metaKey'>;

const NAMES: Readonly<Record<string, string>> = {
  ' ': 'Space',
  Escape: 'Esc',
  ArrowLeft: '←',
  ArrowRight: '→',
  '-': '−',
  // This is the + key without Shift.
  '=': '+',
};

/** Returns null for a combination that belongs to the browser. */
export function shortcutOf(press: Press): string | null {
  const { key, code, shiftKey, altKey, ctrlKey, metaKey } = press;
  const isLetter = /^[a-z]$/i.test(key);
  if (altKey) {
    // On a Mac, Alt turns a digit into a symbol, so only the key code identifies it.
    const digit = /^Digit(\d)$/.exec(code)?.[1];
    return digit === undefined || ctrlKey || metaKey ? null : `Alt ${digit}`;
  }
  const name = isLetter ? key.toUpperCase() : (NAMES[key] ?? key);
  if (ctrlKey || metaKey) return shiftKey ? null : `Ctrl ${name}`;
  // A symbol such as ? already implies Shift. Caps Lock does not count as Shift.
  return shiftKey && (isLetter || key.startsWith('Arrow')) ? `Shift ${name}` : name;
}
