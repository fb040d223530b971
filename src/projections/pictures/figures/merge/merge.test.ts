// Tests that the Merge figure shows the numbers that its lessons cite, does not give away a mystery lesson's answer, and
// handles a cluster with no merge.

import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import type { MergeFacts } from './merge-facts.ts';
import { MERGE } from './merge-figure.ts';
import { newWorld } from '../../../state/world.ts';
import { textOfParts } from '../../../topics/wording/line.ts';
import type { SceneSource } from '../../../../scenes/scene-format.ts';
import { atEachStep, playTry, sceneOf } from '../../../../testing/harness/drivers/figure-runs.ts';
import { mergeFails } from '../../../../lessons/scenes/merge-fails.ts';
import { twoBecomeOne } from '../../../../lessons/scenes/two-become-one.ts';
import { vanishedRegion } from '../../../../lessons/stories/vanished-region.ts';

async function factsOf(source: SceneSource): Promise<(step: string) => MergeFacts> {
  const steps = new Map<string, MergeFacts>();
  await atEachStep(sceneOf(source), 'merge', ({ where, run, ask }) => {
    steps.set(where, MERGE.facts(run, ask));
  });
  return (step) => must(steps.get(`${source.id}/${step}`), 'a step with the figure');
}

const verdictOf = (facts: MergeFacts): string => textOfParts(MERGE.verdict(facts).parts);

const boxesOf = ({ boxes, from: zero }: MergeFacts): string[] =>
  boxes.map(({ region, origin, from }) => `${region} ${origin} ${(from - zero) / 1000}`);

test('a merge whose target splits is frozen for 340 ms, and rolled back', async () => {
  const at = await factsOf(mergeFails);
  expect(verdictOf(at('owner'))).toBe('Region 1001 is frozen. c1 is waiting.');
  expect(at('owner').subject).toMatchObject({ epoch: 2, rollbackRequests: [{ at: 4_310_000 }] });
  expect(verdictOf(at('majority'))).toContain('3 of 3 have asked, so the rollback is on its way');
  expect(boxesOf(at('thaw'))).toEqual([
    '1001 born 0',
    '1 split 0',
    '1001 frozen 110',
    '1005 born 170',
    '1 split 170',
    '1001 thawed 450',
  ]);
  expect(verdictOf(at('thaw'))).toBe(
    'The merge is rolled back. c1’s write is saved after 5 rejections.',
  );
  expect(at('again').boxes.at(-1)).toMatchObject({ region: 1005, first: 0, last: 4 });
});

test('a split that comes after the merge in the log is refused', async () => {
  const { tried } = await playTry(sceneOf(mergeFails), 5, [{ name: '$late', value: 80 }]);
  expect(verdictOf(MERGE.facts(tried.run, { region: 1, show: [], highlight: [] }))).toBe(
    'The merge went through. It was in the log first, so the split was refused.',
  );
});

test('the source is drawn frozen when the lesson says that it rejects a write', async () => {
  const at = await factsOf(twoBecomeOne);
  const { boxes, operations } = at('freeze');
  expect(boxes.at(-1)).toMatchObject({ region: 1005, origin: 'frozen', to: null });
  expect(operations[0]?.attempts.at(-1)).toMatchObject({ answer: 'ProposalInMergingMode' });
  expect(verdictOf(at('take-over'))).toContain('S3 has not applied it');
  expect(at('one').subject).toMatchObject({ state: 'merged', lease: null });
});

test('a lease that outlives the freeze is revealed only once the question is answered', async () => {
  const at = await factsOf(vanishedRegion.scene);
  expect(MERGE.text(at('write'), false).join(' ')).not.toContain('lease');
  expect(MERGE.text(at('stale'), true).join(' ')).not.toContain('lease');
  expect(MERGE.text(at('cause'), false).join(' ')).toContain('S1 trusts its lease on Region 1001');
  expect(verdictOf(at('cause'))).toBe('S1 answered for Region 1001, which no longer exists.');
  expect(verdictOf(at('symptom'))).toBe('One Region serves these keys.');
});

test('an empty cluster has no boxes', () => {
  const run = { world: newWorld(), records: [], now: 0 };
  const facts = MERGE.facts(run, { region: 1, show: [], highlight: [] });
  expect(facts.boxes).toEqual([]);
  expect(verdictOf(facts)).toBe('There is no Region yet.');
});
