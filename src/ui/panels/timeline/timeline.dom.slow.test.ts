// Tests the timeline in the page: the playhead, stepping, speed, Run until, and the rows for writes and traffic.
// @ci
import { expect, test } from 'vitest';
import { recordsAfterStep, recordsBeforeStep } from '../../../projections/fold/whole-steps.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { lostLeader } from '../../../testing/dom/lost-leader.ts';

async function openRun(): Promise<DomPage> {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run(...lostLeader(await page.lab.now()), 'wait 2s');
  return page;
}

const clock = (page: DomPage): number => parseFloat(page.text(page.css('.clock')));
const millis = (micros: number | null): string => `${Math.round(micros! / 1000)} ms`;
const tick = (page: DomPage, second: number): Element | undefined =>
  [...page.css('.deck').querySelectorAll('.axis text')].find(
    (text) => page.text(text) === `${second} s`,
  );
const xOf = (page: DomPage, second: number): number =>
  Number(tick(page, second)?.getAttribute('x'));

test('keys and the pointer move the playhead, and leave the cluster in the present', async () => {
  const page = await openRun();
  for (const [keys, seconds] of [
    ['{Shift>}{ArrowLeft}{ArrowLeft}{/Shift}', 4],
    ['{ArrowLeft}', 3.9],
    ['{Shift>}{ArrowRight}{/Shift}', 4.9],
    ['{ArrowRight}', 5],
    ['{Home}', 0],
    ['{End}', 6],
  ] as const) {
    await page.press(keys);
    expect(clock(page), keys).toBe(seconds);
  }

  await page.drag(page.css('.timeline-scrub'), [xOf(page, 4), 50], [xOf(page, 3) + 2, 50]);
  const playhead = page.find('Playhead');
  expect(page.text(page.css('.timeline-pointed'))).toMatch(/^3.00 s: .*kill S1$/);
  expect(['min', 'now', 'max'].map((end) => playhead.getAttribute(`aria-value${end}`))).toEqual([
    '0',
    '3',
    '6',
  ]);
  expect(playhead.getAttribute('aria-valuetext')).toMatch(/^3.00 seconds, 3.0\ss ago$/);

  playhead.focus();
  await page.press('{PageDown}{PageUp}{Shift>}{ArrowDown}{/Shift}{ArrowUp}');
  expect(clock(page)).toBe(4.1);

  await page.click('Play from here', { within: 'Notices' });
  await page.wait(200);
  await page.click('Pause', { within: 'Time' });
  expect(clock(page)).toBeGreaterThan(4.1);
  expect(page.text('Notices')).toMatch(/Play from here.*starts a new history/);

  await page.click('Back to now');
  expect([clock(page), await page.lab.now()]).toEqual([6, 6000]);
});

test('time steps by one event or to a notable one, in both directions', async () => {
  const page = await openRun();
  const event = (): number => {
    page
      .css('.clock')
      .dispatchEvent(new page.window.PointerEvent('pointermove', { bubbles: true }));
    return Number(page.css('.clock').title.replaceAll(/\D/g, ''));
  };
  const present = event();
  const { records } = await page.lab.events();
  const before = recordsBeforeStep(records, present - 1);

  await page.click('Go back one event');
  expect(event()).toBe(before);
  await page.press(',');
  expect(event()).toBe(recordsBeforeStep(records, before - 1));
  await page.press('.');
  expect(event()).toBe(before);

  await page.drag(page.css('.timeline-scrub'), [xOf(page, 4), 50]);
  await page.press('n');
  const campaign = records.find(
    (each) => each.at > 3e6 && each.event.type === 'raft/became-candidate',
  );
  expect(event()).toBe(recordsAfterStep(records, campaign!.n));
  await page.press('n');
  await page.press('{Shift>}N{/Shift}');
  expect(event()).toBe(recordsAfterStep(records, campaign!.n));

  await page.press('{End}');
  await page.click('Go forward one event');
  expect(event()).toBeGreaterThan(present);
});

test('the speed menu sets the speed, the zoom and the size of a step', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  const lastTick = () => page.texts('.deck .axis text').at(-1);

  await page.click('1/10 speed');
  page.css('.speed-entry').focus();
  await page.press('{ArrowRight}{ArrowRight}{ArrowLeft}');
  expect(page.texts('.speed-button, .speed-entry')).toEqual([
    '¼ speed',
    'One real second is 250 ms',
  ]);

  page.find('Speed').focus();
  await page.press('{End}');
  await page.click(/^Hurry through waits/);
  expect(page.lab.status()).toMatchObject({ speed: 'max', autoPace: false });

  await page.click(/^Zoom in/);
  expect(lastTick()).toBe('6 s');
  await page.click(/^Zoom out/);
  expect(lastTick()).toBe('12 s');

  await page.click(/^Step by/);
  await page.click(/^One notable event/);
  await page.press('{Escape}');
  await page.click('Go forward one notable event');
  expect(page.text(page.css('ul[aria-label=Stores]'))).toContain('S1, candidate');

  page
    .css('.timeline-scrub')
    .dispatchEvent(new page.window.WheelEvent('wheel', { deltaY: -1, bubbles: true }));
  await page.settle();
  expect(lastTick()).toBe('6 s');
});

test('Run until points at a mistake, and stops time once its condition holds', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.click('1/10 speed');
  await page.click(/^Run until/);
  expect(page.find('Run')).toHaveProperty('disabled', true);

  await page.fill('Condition', 'now > banana');
  expect(page.text(page.css('.until-about'))).toContain('(character 7)');
  expect(page.find('Run')).toHaveProperty('disabled', true);

  await page.click("leader('r1') != null");
  await page.click('Run');
  const elected = (await page.lab.events()).records.find(
    ({ event }) => event.type === 'raft/became-leader',
  );
  expect(await page.lab.now()).toBe(elected!.at / 1000);
  expect(page.text('Notices')).toContain('This is true now');
  expect(page.has('Condition')).toBe(false);
});

test('the Writes row says how long each write took, and asks why about the chosen one', async () => {
  const page = await openRun();
  const why = () => page.parameter('why');
  const [, bob] = (await page.lab.state()).timeline.writes;
  const took = ((bob!.endedAt! - 3_500_000) / 1e6).toFixed(2);

  await page.click('Why so slow?', { within: 'Time' });
  expect(why()).toBe('op-2');
  expect(page.find(`c1, write bob = 2: done after ${took} s`).getAttribute('aria-selected')).toBe(
    'true',
  );

  const step = page.find(/^Step 2,/, { within: 'Time' });
  await page.click(step);
  expect(step.getAttribute('aria-label')).toContain(`at ${clock(page).toFixed(2)} seconds`);
  expect(page.texts('.timeline-step[aria-current]')).toEqual(['2']);
  expect(page.text('Notices')).toContain('step 2,');

  page.find(/^Writes\./).focus();
  await page.press('{ArrowLeft}{Enter}');
  expect(why()).toBe('op-1');
});

test('under traffic, keys choose a second of the curves and trace its slowest request', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 1s', 'load traffic 30/s', 'wait 3s');
  const { seconds } = (await page.lab.state()).traffic;
  const [first, middle, last] = [2, 3, 4].map((at) => seconds.find(({ second }) => second === at));
  expect(page.texts('.curve-figures dd')).toEqual([`${last!.done} a second`, millis(last!.median)]);
  const picker = page.find(/^Seconds of the load/);

  picker.focus();
  await page.press('{Home}');
  expect(page.texts('.curve-readout span')).toEqual([
    `At 2 s: ${first!.done} done, ${first!.wanted} wanted.`,
    `Median ${millis(first!.median)}, 99th percentile ${millis(first!.p99)}.`,
  ]);
  await page.press('{End}{ArrowLeft}');
  expect(picker.getAttribute('aria-valuenow')).toBe('3');

  await page.press('{Enter}');
  expect(page.window.location.search).toContain(`?bench=trace&trace=op-${middle!.slowest}&`);
});
