// Tests what makes a film ready for a stage: its words stay in the band, hidden work leaves no trace, the sample keys give
// way, and a stretch changes only its length.

import { mkdirSync, writeFileSync } from 'node:fs';
import { Stopwatch } from '../../src/cli/camera.ts';
import { stretchTo } from '../../src/cli/film-length.ts';
import { Demo } from '../../src/package/demo.ts';
import { STAGE_SIZE } from '../../src/package/stage.ts';
import { expect, freshTest as test } from '../support/test.ts';

const exact = true;
const DONE = 'ops().every(o => o.ended) && quiet()';

test.use({ viewport: STAGE_SIZE });

function writeStory(folder: string, lines: readonly string[]): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/story.loom`, lines.join('\n'));
}

for (const edition of [6, 7])
  test(`in edition ${edition}, unseen work leaves no trace, and has the same journal`, async ({
    page,
    baseURL,
  }) => {
    const demo = new Demo(page, baseURL!, Infinity);
    const work = async (): Promise<void> => {
      for (const line of ['delete joe', 'try move 30 ann bob', 'try split']) {
        await demo.run(line);
        await demo.see(DONE);
      }
      await demo.click('Kill a leader');
      await demo.wait('3s');
    };
    await demo.open('?bench&seed=7&present=0', { exact, edition });
    await demo.see("leader('r1') != null && quiet()");
    await demo.unseen(work);
    const hash = await demo.hash();
    await expect(demo.loom.locator('#root')).not.toContainText(
      /delete joe|moves 30|You (sent|asked|killed)|split at|took over/,
    );
    await demo.run('get ann');
    await expect(demo.loom.locator('#root')).toContainText('You asked to read ann');

    await demo.open('?bench&seed=7&present=0', { exact, edition });
    await demo.see("leader('r1') != null && quiet()");
    await work();
    expect(await demo.hash()).toBe(hash);
  });

test('unused sample keys give way to the author’s keys', async ({ page, baseURL }) => {
  const demo = new Demo(page, baseURL!, Infinity);
  await demo.open('?seed=7', { exact });
  await demo.view('cards');
  const tiles = demo.loom.locator('[data-mark=leader] .key-tile');
  await expect(tiles).toHaveText([/ann/, /bob/, /joe/]);
  await demo.run('put order 42');
  await demo.see(DONE);
  await expect(tiles).toHaveText([/order/]);
  await expect(demo.loom.locator('.ring-more')).toHaveText('3 more keys');
  await demo.run('get bob');
  await demo.see(DONE);
  await expect(tiles).toHaveText([/bob/, /order/]);
});

test('a story’s words stay text and fit the band, and its chapters are title cards', async ({
  page,
  baseURL,
}, { outputDir: folder }) => {
  const markup = '<b>Bold</b> & {braces} {{$x}} stay.';
  const chinese = '订单写在三块磁盘上。'.repeat(39);
  writeStory(folder, [
    'title Mine',
    'put order 42',
    `say ${markup}`,
    'title Later',
    'get order',
    `say ${chinese}`,
  ]);
  const shown: string[] = [];
  const take = new Stopwatch();
  const look = async (): Promise<void> => {
    const words =
      (await page.locator('h1').innerText()) || (await page.locator('footer').innerText());
    if (words !== shown.at(-1)) shown.push(words);
  };
  take.play = look;
  take.hold = look;
  const demo = new Demo(page, baseURL!, 1, { folder, take });
  await demo.open('?scene=story.loom', { exact });
  await demo.toTheEnd();
  expect(shown).toEqual(expect.arrayContaining([markup, 'Later', chinese]));
  expect(shown).not.toContain('');
  expect(shown.join()).not.toContain('Mine');
  expect(demo.chapters.map(({ title }) => title)).toEqual(['Later']);
  // The last page of the long sentence is on screen.
  const overflow = await page
    .locator('section')
    .evaluate((band) => [
      band.scrollHeight - band.clientHeight,
      band.scrollWidth - band.scrollLeft - band.clientWidth,
    ]);
  expect(overflow).toEqual([0, 0]);
});

test('a story that is fitted to a length has that length, and the same journal', async ({
  page,
  baseURL,
}, { outputDir: folder }) => {
  writeStory(folder, [
    'put a 1',
    'say It is stored.',
    'hide',
    'put b 2',
    'show',
    'get b',
    'say It is read.',
  ]);
  const hashes = new Set<string>();
  const measure = async (play: number, holds = 1): Promise<Stopwatch> => {
    const take = new Stopwatch();
    const demo = new Demo(page, baseURL!, 1, { folder, take, stretch: { play, holds } });
    await demo.open('?scene=story.loom', { exact });
    await demo.toTheEnd();
    hashes.add(await demo.hash());
    return take;
  };
  const { play, holds } = await stretchTo(20_000, async (factor) => (await measure(factor)).times);
  expect(play).toBeGreaterThan(holds);
  expect(Math.abs((await measure(play, holds)).now() - 20_000)).toBeLessThan(100);
  expect(hashes.size).toBe(1);
});

test('a log cell does not say what hidden work wrote', async ({ page, baseURL }) => {
  const demo = new Demo(page, baseURL!, Infinity);
  await demo.open('?seed=7', { exact });
  await demo.unseen(async () => {
    await demo.run('delete joe');
    await demo.see(DONE);
  });
  await expect(demo.loom.getByRole('button', { name: /^entry \d+, earlier/ })).toHaveCount(3);
  await expect(demo.loom.getByRole('button', { name: /delete joe/ })).toHaveCount(0);
  await demo.view('logs');
  await expect(demo.loom.locator('#root')).toContainText('earlier');
});
