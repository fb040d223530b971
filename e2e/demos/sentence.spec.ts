// Tests that a demo can click a button and read the page's headline, both in large type and on the normal page.

import { Demo } from '../../src/package/demo.ts';
import { expect, freshTest as test } from '../support/test.ts';

const EXACT = { exact: true, edition: 5 };

for (const size of ['present=1', 'present=0']) {
  test(`with ${size}, the Traffic view’s buttons change its headline`, async ({
    page,
    baseURL,
  }) => {
    const demo = new Demo(page, baseURL!, Infinity);
    await demo.open(`?traffic&seed=7&${size}`, EXACT);
    await demo.wait('4s');
    await expect(demo.sentence).toContainText('keeps up');
    await demo.click('More traffic');
    await demo.wait('4s');
    await expect(demo.sentence).not.toContainText('keeps up');
    await expect(demo.sentence).toBeVisible();
    await expect(demo.loom.locator('.present')).toHaveCount(size === 'present=1' ? 1 : 0);
  });

  test(`with ${size}, every screen has a readable headline`, async ({ page, baseURL }) => {
    const demo = new Demo(page, baseURL!, Infinity);
    await demo.open(`?seed=7&${size}`, EXACT);
    await demo.click('Kill the leader');
    await demo.see("leader('r1') == null");
    await expect(demo.sentence).toContainText('is down');

    await demo.view('ring');
    // The sentence must stay readable while a store's panel replaces the headline.
    await demo.click('store:s1');
    expect(await demo.sentence.innerText({ timeout: 1000 })).toContain('is down');

    await demo.open(`?bench=transactions&seed=7&${size}`, EXACT);
    await demo.see("leader('r1') != null && quiet()");
    if (size === 'present=1') await demo.view('steps');
    await demo.run('try step write ann 70');
    await demo.click('Commit');
    await expect(demo.sentence).toContainText('A committed ann = 70');
    await expect(demo.loom.locator('.steps-view')).toBeVisible();
  });
}
