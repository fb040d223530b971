// Tests that a world (the state derived from the journal) contains no translated text, so it is the same in every
// language.

import { expect, test } from 'vitest';
import { ENGLISH, setLanguage } from '../../language/translate.ts';
import { liveWorld } from '../../testing/fixtures/world-of.ts';
import { storyOf } from '../explanations/story/story.ts';

test('folding translates no text', async () => {
  const written: string[] = [];
  setLanguage({ locale: 'en-US', translate: (message) => void written.push(message) });
  try {
    const { world, conductor } = await liveWorld(1);
    await conductor.advance(2_500_000);
    const put = { type: 'put', key: 'a', value: '1' } as const;
    await conductor.give({ type: 'request', client: 'c1', request: put });
    await conductor.give({ type: 'pd', request: { type: 'scatter-region', region: 99 } });
    await conductor.advance(3_000_000);
    await conductor.give({ type: 'mutate', rule: 'raft/vote-once', on: true });
    await conductor.give({ type: 'destroy', node: 's1' });
    expect(written).toEqual([]);
    expect(storyOf(world).map(({ text }) => text)).toContain('c1 wrote a = 1.');
    expect(written).not.toEqual([]);
  } finally {
    setLanguage(ENGLISH);
  }
});
