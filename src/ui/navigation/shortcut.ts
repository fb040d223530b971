// A key press as the table of actions writes it: “K”, “Shift H”, “Alt 1”, “Ctrl Z”, “Space”, “←”.
// Untranslated file: it names keys.

type Press = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'altKey' | 'ctrlKey' | 'metaKey'>;

const NAMES: Readonly<Record<string, string>> = {
  ' ': 'Space',
  Escape: 'Esc',
  ArrowLeft: '←',
  ArrowRight: '→',
  '-': '−',
  // It is the + key without Shift.
  '=': '+',
};

/** Null for a combination that belongs to the browser. */
export function shortcutOf({
  key,
  code,
  shiftKey,
  altKey,
  ctrlKey,
  metaKey,
}: Press): string | null {
  const isLetter = /^[a-z]$/i.test(key);
  if (altKey) {
    // On a Mac, Alt turns a digit into another sign, so only the code tells which it is.
    const digit = /^Digit(\d)$/.exec(code)?.[1];
    return digit === undefined || ctrlKey || metaKey ? null : `Alt ${digit}`;
  }
  const name = isLetter ? key.toUpperCase() : (NAMES[key] ?? key);
  if (ctrlKey || metaKey) return shiftKey ? null : `Ctrl ${name}`;
  // A sign such as ? already includes its Shift. Caps Lock does not count as Shift.
  return shiftKey && (isLetter || key.startsWith('Arrow')) ? `Shift ${name}` : name;
}
