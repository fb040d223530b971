// Tests the iframe code that embeds Loom in another page, and copying it to the clipboard.

import { DomUtils, parseDocument } from 'htmlparser2';
import { expect, test, vi } from 'vitest';
import { embedCode } from '../../browser/page/embed-code.ts';
import { examplesOf } from '../../testing/manual.ts';
import { useCopyDialog } from './clipboard.ts';
import { copyEmbedCode } from './embed-code.ts';

const HOST = 'https://example.org/loom/';

const attribute = (code: string, name: string): string =>
  DomUtils.getElementsByTagName('iframe', parseDocument(code))[0]?.attribs[name] ?? '';

test.each([
  ['?scene=elect&step=3', '?embed&scene=elect&step=3'],
  ['?question=2#s=1.abc', '?embed&question=2#s=1.abc'],
  ['#m=1.abc', '?embed#m=1.abc'],
])('%s is embedded as %s', (link, embedded) => {
  expect(attribute(embedCode(HOST + link, 'A'), 'src')).toBe(HOST + embedded);
});

test.each([`"a" 'b'`, '`a`', '${a}', '{{a}}', '</iframe><b>', '&amp; \\n $&', '选举 🙂'])(
  '%s is escaped in the iframe’s attributes',
  (text) => {
    const code = embedCode(`${HOST}?${new URLSearchParams({ say: text })}`, text);
    expect(code).toMatch(/^<iframe(?: \w+="[^"'`<>${}\\]*")+><\/iframe>$/);
    expect(attribute(code, 'title')).toBe(`Loom: ${text}`);
    expect(new URL(attribute(code, 'src')).searchParams.get('say')).toBe(text);
  },
);

test('the manual shows the code that is copied', () => {
  const shown = examplesOf('hosting.md').find(({ code }) => code.includes('?embed'))?.code;
  expect(shown?.trim().replace('\n>', '>').replaceAll(/\s+/g, ' ')).toBe(
    embedCode(`${HOST}?scene=who-can-win`, 'Who can be elected?'),
  );
});

test.each([
  [HOST, 1],
  ['file:///home/ann/loom.html', 0],
])('under %s, the clipboard is written %i times', async (page, times) => {
  const writeText = vi.fn();
  vi.stubGlobal('location', new URL(page));
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  copyEmbedCode(page, 'A');
  await vi.waitFor(() => expect(useCopyDialog.getState().shown?.text).toBe(page));
  expect(writeText).toHaveBeenCalledTimes(times);
});
