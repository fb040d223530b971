// Tests the Why panel in the page: its explanations, and its links to What if, rules, figures and traces.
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

test('an answer leads to What if, to the rule that decided, and to the trace', async () => {
  const { page, clock } = await askAboutSlowWrite();

  await page.click(page.css('.why-what-if'));
  expect(page.texts('.what-if .dialog-title')).toEqual(['What if you had not killed S1?']);
  await page.click('Back to your run');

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

  await page.click(page.css('[role=treeitem]'));
  await page.click('Watch the selected step');
  expect(page.window.location.search).toMatch(/^\?bench&trace=op-2/);
  expect(parseFloat(clock())).toBeLessThan(6);
  await page.click('Back to the trace');
  expect(page.window.location.search).toMatch(/^\?bench=trace&trace=op-2/);

  await page.click('Close the trace');
  expect(page.window.location.search).not.toContain('trace');
  expect(clock()).toBe('6.03 s');
});

test('a split vote leads to the figure of that election', async () => {
  const page = await openPage('?seed=1&storage=memory');
  // Wait after the kill, because a heartbeat that is still in flight would cancel the campaigns.
  await page.run('wait 1s', 'kill s1', 'wait 100ms');
  await page.run('campaign s2 r1', 'campaign s3 r1', 'put ann 1', 'wait 4s');
  await page.click('Why so slow?');

  await page.click('See the votes');
  expect(page.window.location.search).toMatch(/^\?bench=election&seed/);
  expect(page.text(page.css('main'))).toContain('Term 7: nobody wins');
});

test('Why needs a subject, and stops time until Esc or a command closes it', async () => {
  const page = await openPage('?bench&why=op-9&seed=1&storage=memory');
  const state = () => [page.texts('.why-panel').length, page.lab.status().playing];
  expect(page.text('Notices')).toContain('no operation 9');
  expect(page.window.location.search).not.toContain('why');
  await page.run('wait 1s', 'run');

  for (const closing of ['{Escape}', 'h']) {
    await page.press('2');
    await page.press('y');
    expect(state()).toEqual([1, false]);
    expect(page.text(page.css('.why-top'))).toContain('S2');
    await page.press(closing);
    expect(state(), closing).toEqual([0, true]);
  }
});

test('the rule that committed a write can be switched off before it, or written by hand', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'put ann 1', 'wait 1s');
  await page.click('Why?', { within: page.css('.headline-links') });
  await page.click(page.css('.why-rule button'));

  await page.click('What if this rule were off?');
  const [rule, at] = page.parameter('what-if')!.split('@');
  const [write] = (await page.lab.state()).timeline.writes;
  expect(rule).toMatch(/^raft\/commit/);
  expect(Number(at)).toBeLessThan(write!.endedAt!);
  await page.click('Close What if');

  await page.click('Write it yourself');
  expect(page.window.location.search).toMatch(/^\?rule=commit&/);
});

const LEGEND = '.why-panel .trace-bar-legend span';

test('a queue, Typical time and the headline open one breakdown, which leads to a slow request', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 1s', 'config set cpu.request-time 100');
  await page.run('load traffic 25/s --reads 100', 'wait 5s');

  for (const name of [/^S1: \d+ wait: where/, /^Typical time, .*: where/, /skipped: where/]) {
    page.find(name).focus();
    await page.press('{Enter}');
    expect(page.text(page.css('.why-about'))).toBe('One leader cannot keep up.');
    expect(page.text(page.css('.why-sentence'))).toMatch(/[89]\d%, goes to S1’s queue\.$/);
    expect(page.texts(LEGEND)[0]).toMatch(/^S1’s queue [89]\d%$/);
    // No “What if” is offered, because a replay without the load would have no traffic to compare.
    expect(page.texts('.why-what-if')).toEqual([]);
    expect(page.texts('.why-paused')).toEqual([]);
    await page.press('{Escape}');
    expect(page.document.activeElement).toBe(page.find(name));
  }

  await page.run('run');
  await page.click('Why?', { within: page.css('.headline-links') });
  expect(page.texts('.why-paused')).toEqual(['Time is paused while you read.']);
  expect(page.texts(LEGEND)[0]).toMatch(/^S1’s queue/);
  await page.click('Trace a slow request');
  const { seconds } = (await page.lab.state()).traffic;
  const { slowest } = seconds.toSorted((a, b) => (a.p99 ?? 0) - (b.p99 ?? 0)).at(-1)!;
  expect(page.window.location.search).toContain(`trace=op-${slowest}`);
  expect(page.text(page.css('.trace-panel'))).toContain('queue');
});

test('the breakdown of slow disks offers What if, and the console draws the same bar', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 1s', 'config set region-max-keys 1000', 'config set region-max-size 100000');
  await page.run('disk s2 slow 600ms', 'disk s3 slow 600ms', 'load traffic 60/s', 'wait 6s');
  await page.click(/^Typical time, /);
  const legend = page.texts(LEGEND);
  expect(legend[0]).toContain('the disks of S2 and S3');
  expect(page.text(page.css('.why-what-if'))).toContain('What if you had not?');

  await page.click('Close Why');
  await page.press('/');
  await page.press('why traffic{Enter}');
  expect(page.texts('.why-lead + .trace-bar .trace-bar-legend span')).toEqual(legend);
});

test('in a challenge, the breakdown shows the bottleneck and blames nothing on the student', async () => {
  const page = await openPage('?storage=memory&scene=keep-up&step=2');
  expect(page.texts('.traffic-skipped')).toEqual([expect.stringMatching(/^\d+ a second skipped$/)]);
  await page.click(/^S\d: \d\d wait: where/);
  expect(page.texts(LEGEND)[0]).toMatch(/^S\d’s queue/);
  const answer = page.css('.why-panel').textContent.replace('Time is paused while you read.', '');
  expect(answer).not.toMatch(/\byou\b|What if/i);
});

test('the count of active faults stays visible at every step, but offers no repair in the past', async () => {
  const { page } = await askAboutSlowWrite();
  await page.click(page.css('.why-steps li:first-child button'));
  await page.click('1 fault');
  expect(page.texts('[role=menuitem]')).toEqual([expect.stringContaining('S1')]);
  expect(page.texts('[role=menuitem]:not([aria-disabled=true])')).toEqual([]);
});
