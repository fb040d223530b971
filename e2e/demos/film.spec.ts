// Tests the film toolkit: a caption covers nothing, and a wait for something that never happens fails with a clear
// message.

import { PICTURES, type Picture } from '../../src/projections/pictures/views/names.ts';
import { OUTSIDE } from '../../src/lab/verbs/program.ts';
import { expect, freshTest as test } from '../support/test.ts';
import { Demo } from './film.mjs';

test('a film waits for conditions, and reports clear errors for ones that it cannot show', async ({
  page,
  baseURL,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const demo = new Demo(page, baseURL ?? '', 50);
  await demo.open('?seed=7&host=one');
  await demo.chapter('Three computers');
  await demo.say('Every write is copied.');
  await expect(page.locator('p')).toHaveText('Every write is copied.');
  const [picture, caption] = await Promise.all(
    ['iframe', 'footer'].map((tag) => page.locator(tag).boundingBox()),
  );
  expect(picture?.height).toBe(584);
  expect(caption).toEqual({ x: 0, y: 584, width: 1280, height: 136 });
  await demo.see("leader('r1') != null");
  await expect(demo.see("leader('r1') == null", { seconds: 0.1 })).rejects.toThrow('was not seen');
  await expect(demo.see('leeder()')).rejects.toThrow('Did you mean `leader`?');
  await expect(demo.run('kill s9')).rejects.toThrow('There is no store s9');
  expect(demo.chapters.map(({ title }) => title)).toEqual(['Three computers']);

  // A transaction's keys appear in the picture automatically, and the next plain write removes them.
  for (const line of ['begin', 'put ann 70', 'put bob 130', 'commit']) await demo.run(line);
  await demo.run('stop');
  await demo.run("wait until {lock('ann') != null && lock('bob') != null}");
  const onLeader = demo.loom.locator('.replica-card[data-mark=leader]');
  await expect(onLeader.locator('.key-tile[data-state=locked]')).toHaveText([
    /ann.*→70/,
    /bob.*→130/,
  ]);
  await expect(demo.sentence).toContainText('locked');
  await demo.run('wait until {locks().length == 0 && quiet()}');
  await demo.run('put joe 55');
  await expect(demo.sentence).toContainText('c1 sends joe to the leader.');

  await demo.view('versions');
  await expect(demo.loom.locator('.keys[data-view=versions]')).toBeVisible();
  await demo.view('keys', 'bob');
  await expect(onLeader.locator('[data-space=txn][data-key=bob] b')).toHaveText('bob 130');
  await expect(demo.view('keys')).rejects.toThrow('needs 1 to 4 keys');
  await expect(demo.view('rign' as 'ring')).rejects.toThrow(/Use one of: .*auto, cards/);
  await expect(demo.next()).rejects.toThrow('No scene is open');
});

/** A selector for something that only this picture draws. Figures are identified by name. */
const DRAWN: Partial<Record<Picture, string>> = {
  cards: '.present .replica-card',
  answers: '.step-chip[data-large]',
  sides: '.cluster-picture',
  splits: '.cluster-picture[data-topic=sizes] .column-meter',
  locks: '.cluster-picture:not([data-topic=sizes])',
  freshness: '[data-view=freshness] [data-lane]',
  zones: '.cluster-picture',
  stores: '.cluster-picture [data-amount]',
  load: '.cluster-picture [data-names~="mark:rate"]',
  reads: '[data-view=logs] [data-ref="mark:data"]',
  cluster: '.cluster-picture',
  regions: '.cluster-picture',
  bank: '.bank-foot',
  program: '.program',
  steps: '.steps-view',
  // Only a lesson's step can supply a schedule, so elsewhere this picture says that there is none.
  schedule: '.schedule-view',
};

test('a demo can show every lesson picture, even inside another lesson', async ({
  page,
  baseURL,
}) => {
  const demo = new Demo(page, baseURL ?? '', 50);
  const show = async (name: Picture): Promise<void> => {
    await demo.view(name, ...(name === 'bank' ? ['ann'] : []));
    const drawn = DRAWN[name] ?? `[data-view=${name}]`;
    await expect(demo.loom.locator(drawn).first(), name).toBeVisible();
  };
  await demo.open('?seed=7&host=one');
  for (const line of ['stop', 'wait 3s', 'put bob 1', 'begin', 'put ann 70', 'commit', 'wait 1s'])
    await demo.run(line);
  await expect(demo.view('program')).rejects.toThrow("needs a program's calls");
  // End with a plain read, because the `answers` picture shows large responses only for requests outside a transaction.
  for (const line of [OUTSIDE.example, 'wait 1s', 'get bob']) await demo.run(line);
  for (const name of PICTURES) await show(name);

  await demo.open('?scene=first-split&host=one');
  for (const name of ['locks', 'logs', 'sides', 'splits'] as const) await show(name);
});
