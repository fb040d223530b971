// Tests the cluster picture when a raw key and a transactional key have the same name.

import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { ACCOUNTS, attributes, openView } from '../../../testing/dom/view-pages.ts';

const RAW = ['batch-put ann 1 bob 2', 'wait 1s'];

const spacesOf = (page: DomPage, tiles: string): (string | null)[] =>
  attributes(page, `.replica-card[data-mark=leader] ${tiles}`, 'data-space');

test('a first prewrite gets its own column at once, and leaves no tile behind', async () => {
  const page = await openView('regions&api=raw', ...RAW, 'hold MsgAppendResponse');
  await page.run('begin', 'put ann 100', 'commit', 'wait 200ms');
  expect(spacesOf(page, '[data-key=ann]')).toEqual(['raw', 'txn']);
  expect(page.texts('.column-title strong')).toEqual(['raw keys', 'transactional keys']);

  await page.run('release MsgAppendResponse', 'wait 2s');
  expect(spacesOf(page, '[data-key=ann]')).toEqual(['raw', 'txn']);
});

test('a highlight of the name marks the locked key, or else the one written last', async () => {
  const page = await openView('regions&api=raw', ...RAW, ...ACCOUNTS);
  const marked = () => spacesOf(page, "[data-names~='key:ann']");
  expect(marked()).toEqual(['txn']);

  await page.run('put ann 3', 'wait 1s');
  expect(marked()).toEqual(['raw']);

  await page.run(
    'join c2',
    'c1: begin pessimistic',
    'c1: lock ann',
    'wait 1s',
    'c2: put ann 4',
    'wait 1s',
  );
  expect(marked()).toEqual(['txn']);
});
