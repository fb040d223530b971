// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

async function askAboutSlowWrite() {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'put ann 1', 'wait 1s', 'kill s1', 'put ann 2', 'wait 3s');
  await page.click('Why so slow?');
  return { page, clock: () => page.text(page.css('[data-testid=clock]')) };
}

test('Why blames the command, and its steps and reasons move the picture until it closes', async () => {
  const { page, clock } = await askAboutSlowWrite();
  expect(page.text(page.css('.why-sentence'))).toMatch(/^You killed S1, the leader/);
  expect(page.text(page.css('.why-what-if'))).toContain('kill S1');
  expect(page.texts('.why-number')).toEqual(['1', '2', '3', '4', '5']);

  await page.click(page.css('.why-steps li:nth-child(4) button'));
  expect(page.window.location.search).toContain('why=op-2&step=4');
  expect(page.texts('.why-step[aria-current] :is(.why-number, time)')).toEqual(['4', clock()]);

  await page.click(page.css('.why-fold summary'));
  await page.click(page.css('.why-chain li:last-child button'));
  expect(page.texts('.why-chain [aria-current=true]')).toContain(
    '3.031 You asked c1 to write ann = 2.',
  );

  await page.click('Close Why');
  expect(page.texts('.why-panel')).toEqual([]);
  expect(clock()).toBe('6.03 s');
});

test('an answer leads to the rule that decided, and to the trace', async () => {
  const { page } = await askAboutSlowWrite();

  await page.click(page.css('.why-rule button'));
  expect(page.texts('.rule-expression')).toEqual(['votes 2 > voters 3 / 2 → true']);
  expect(page.css('.rule-places a').getAttribute('href')).toMatch(
    /tikv\/raft-rs\/blob\/\w{40}\/src\/quorum\/majority.rs$/,
  );
  await page.click(page.css('.rule-top button'));
  expect(page.texts('.rule-cover')).toEqual([]);

  await page.click(page.css('.trace-button'));
  expect(page.window.location.search).toContain('trace=op-2');
  expect(page.text(page.css('.trace-panel'))).toContain('You killed S1');
});
