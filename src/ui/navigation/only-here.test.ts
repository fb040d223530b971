// Checks that only `ui/navigation` uses the browser's history, reads a route from the URL, or listens for global key
// presses.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesUnder } from '../../scripts/listing.mjs';

const RESERVED = [
  /\bhistory\.(?:pushState|replaceState|back|forward|go|state)\b/,
  /\blocation\.(?:search|hash|assign|replace|reload)\b/,
  /\blocation(?:\.\w+)? = /,
  /popstate|hashchange/,
  /(?:(?<![.\w])|(?:window|document|body|globalThis)\.)(?:addEventListener\(\s*'|on)key(?:down|up|press)\b/,
];

const isReserved = (source: string): boolean => RESERVED.some((pattern) => pattern.test(source));

test('no other folder in ui uses the history, the location or global key listeners', () => {
  const ui = join(import.meta.dirname, '..');
  const offenders = filesUnder(ui)
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path) && !path.startsWith('navigation'))
    .filter((path) => isReserved(readFileSync(join(ui, path), 'utf8')));
  expect(offenders).toEqual([]);
});

test.each([
  ["history.replaceState(null, '', address)", true],
  ['location.href = address', true],
  ["addEventListener('keydown', onKey)", true],
  ["document.addEventListener('keyup', onKey)", true],
  ["field.addEventListener('keydown', onKey)", false],
  ['location.origin === origin', false],
])('%s: %s', (source, reserved) => {
  expect(isReserved(source)).toBe(reserved);
});
