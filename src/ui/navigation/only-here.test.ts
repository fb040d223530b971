// Only this folder touches the browser's history, reads a route from the address, or listens to the whole page's keys.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const RESERVED = [
  /\bhistory\.(?:pushState|replaceState|back|forward|go|state)\b/,
  /\blocation\.(?:search|hash|assign|replace|reload)\b/,
  /\blocation(?:\.\w+)? = /,
  /popstate|hashchange/,
  /(?:(?<![.\w])|(?:window|document|body|globalThis)\.)(?:addEventListener\(\s*'|on)key(?:down|up|press)\b/,
];

const isReserved = (source: string): boolean => RESERVED.some((pattern) => pattern.test(source));

test('no other folder of the page does', () => {
  const ui = new URL('../', import.meta.url);
  const offenders = readdirSync(ui, { recursive: true, encoding: 'utf8' })
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path) && !path.startsWith('navigation'))
    .filter((path) => isReserved(readFileSync(new URL(path, ui), 'utf8')));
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
