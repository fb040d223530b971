// Tests that a program's splits over gRPC stop at the limit of Regions, and that it is told why.

import { expect, onTestFinished, test } from 'vitest';
import { regionLimitWords } from '../../projections/topics/wording/region-limit-words.ts';
import { regionStart } from '../../testing/fixtures/many-regions.ts';
import { testPlayground } from '../../testing/playground/test-playground.ts';
import { REGIONS_MAX } from '../../tikv/pd/region-limit.ts';

test('SplitRegion and SplitRegions are refused at the limit', async () => {
  const { client, said, close } = await testPlayground();
  onTestFinished(close);
  const splitKeys = Array.from({ length: REGIONS_MAX }, (_, i) => regionStart(i));
  const split = async (keys: string[]) =>
    client.store(
      await client.route('raw', 'z'),
      'SplitRegion',
      { splitKeys: keys, isRawKv: true },
      'SplitRegion',
    );
  expect((await split(splitKeys.slice(1))).regions).toHaveLength(REGIONS_MAX);

  const reason = regionLimitWords(1);
  expect((await split(['z'])).regionError.message).toBe(reason);
  await expect(client.pd('SplitRegions', { splitKeys: ['z'] })).rejects.toThrow(reason);
  expect(said.join('\n')).toContain(reason);
  const written = await client.store(await client.route('raw', 'z'), 'RawPut', {
    key: 'z',
    value: '1',
  });
  expect(written.error).toBe('');
}, 300_000);
