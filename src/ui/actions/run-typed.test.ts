// Tests when a warning about a typed console line disappears.

import { expect, test } from 'vitest';
import { labOf } from '../../testing/harness/drivers/lab-of.ts';
import { useNavigation } from '../navigation/navigate.ts';
import { noticesNow } from '../platform/notices.ts';
import { closeOutdated } from '../panels/notices/close-outdated.ts';
import { staticSession } from '../app/static-page.ts';
import { WorldSource } from '../state/cluster/world-source.ts';
import { runTyped } from './run-typed.ts';

const lab = await labOf();
const session = Object.assign(staticSession({ records: [], at: 0 }), {
  run: (line: string) => lab.run(line),
});
const live = { session, source: new WorldSource(session) };

const warnings = (): string[] =>
  noticesNow().flatMap(({ topic, text }) => (topic === undefined ? [] : text));

test('a warning about a typed line disappears with the next line', async () => {
  await runTyped(live, 'put a “你好”');
  expect(warnings()).toEqual([expect.stringContaining('curly quotes')]);
  await runTyped(live, 'put a 1');
  expect(warnings()).toEqual([]);
});

test('a warning about a typed line disappears when the screen changes', async () => {
  closeOutdated(live);
  await runTyped(live, 'put a “你好”');
  useNavigation.setState({ route: { screen: 'scene', source: 'elect' }, visit: 'next' });
  expect(warnings()).toEqual([]);
});
