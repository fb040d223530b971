// Tests that text between backticks is rendered as code.

import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { Ticked } from './ticked.tsx';

test('only a pair of backticks is code, so a lone one in a file’s name stays', () => {
  const html = (text: string) => renderToStaticMarkup(createElement(Ticked, null, text));
  expect(html('Did you mean `say`?')).toBe('Did you mean <code>say</code>?');
  expect(html('Could not open ann`s.yaml.')).toBe('Could not open ann`s.yaml.');
});
