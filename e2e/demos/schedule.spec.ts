// Tests a deterministic demo of a transaction schedule, both in large type and on the normal page.

import { Demo } from '../../src/package/demo.ts';
import { Take } from '../../src/package/take.ts';
import { expect, freshTest as test } from '../support/test.ts';

const SERIAL = 'Same result as T1, then T2.';

/** Records the headline of each frame in which a step is being dragged, and the length of each pause. */
class DragRecorder extends Take {
  readonly dragged: string[] = [];
  readonly pauses: number[] = [];

  override async frame({ loom }: Parameters<Take['frame']>[0]) {
    this.dragged.push(...(await loom.locator('main:has([data-dragged]) h1').allTextContents()));
  }

  override async hold(_stage: unknown, ms: number) {
    this.pauses.push(ms);
  }
}

test('a demo drags a step, and gets the same run in both sizes', async ({
  page,
  baseURL,
}, info) => {
  const hashes = new Set<string>();
  for (const size of ['', '&present=0']) {
    const take = new DragRecorder();
    const demo = new Demo(page, `${baseURL}/`, 4, { take });
    await demo.open(`?schedule=lost-update&host=one${size}`, { exact: true });
    expect(demo.loom.url()).not.toContain('edition=');
    await demo.next();
    if (size === '') await expect(demo.loom.getByText('Step 1 of 6')).toBeVisible();
    await demo.toTheEnd();
    await expect(demo.sentence).toContainText('T2 fails');
    // The squares appear under a headline that the viewer has just read.
    if (size === '') expect(take.pauses.at(-1)).toBe(Math.min(...take.pauses));
    await demo.click('Pessimistic');
    await demo.say('Locks alone do not help.');
    await expect(demo.sentence).toContainText('Lost update');
    const before = await demo.hash();
    await demo.moveStep('r2(ann)', { after: 'c1' });
    await expect(demo.sentence).toContainText(SERIAL);
    expect(take.dragged.at(-1)).toBe(SERIAL);
    hashes.add(await demo.hash());
    expect(hashes).not.toContain(before);
    await demo.still(info.outputPath('still.png'));
    await demo.moveStep('r2(ann)', { before: 'w1(ann)' });
    expect(await demo.hash()).toBe(before);
  }
  expect(hashes.size).toBe(1);
});

/** Records the words beside the table in each frame. */
class WordsRecorder extends Take {
  readonly words = new Set<string>();

  override async frame({ loom }: Parameters<Take['frame']>[0]) {
    this.words.add(await loom.locator('.schedule-headline').innerText());
  }

  override async hold() {}
}

test('a caption in the headline’s place stays while the cursor travels', async ({
  page,
  baseURL,
}) => {
  const take = new WordsRecorder();
  const demo = new Demo(page, `${baseURL}/`, 4, { take });
  await demo.open('?schedule=write-skew&host=one', { exact: true, captions: 'headline' });
  await demo.unseen(() => demo.toTheEnd());
  await demo.say('Both doctors go home.');
  take.words.clear();
  await demo.click('Lock reads too');
  expect([...take.words]).toEqual([expect.stringContaining('Both doctors go home.')]);
  await expect(demo.sentence).toHaveText('');
});

test('a demo explains why it rejects a schedule or a move', async ({ page, baseURL }) => {
  const demo = new Demo(page, `${baseURL}/`, Infinity);
  await expect(demo.open('?schedule=r1(x&host=one', { exact: true })).rejects.toThrow('r1(x');
  await demo.open('?host=one', { exact: true });
  await expect(demo.moveStep('c1', { after: 'c2' })).rejects.toThrow('No schedule is open.');
  await expect(demo.schedule('r1(x) c1 w1(x)')).rejects.toThrow('already committed');
  await demo.schedule('write-skew');
  await expect(demo.loom.locator('.schedule-title')).toHaveText('Two doctors go home');
  await demo.schedule('r1(x) r1(x) w2(x=5) c2 c1', { mode: 'read-committed' });
  await expect(demo.moveStep('r1(x)', { after: 'c2' })).rejects.toThrow('as in r1(x)#2.');
  await expect(demo.moveStep('r3(x)', { after: 'c2' })).rejects.toThrow('There is no step r3(x).');
  await expect(demo.moveStep('c2', { before: 'w2(x)' })).rejects.toThrow('keep their order');
  await demo.moveStep('R1[x]#2', { after: 'c2' });
  await demo.toTheEnd();
  await expect(demo.loom.locator('[data-step]').nth(3)).toHaveAttribute('data-step', 'r1(x)');
  await expect(
    demo.loom.getByRole('button', { name: 'Read committed', exact: true }),
  ).toHaveAttribute('aria-pressed', 'true');
});
