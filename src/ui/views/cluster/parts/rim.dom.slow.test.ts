// Tests the rims of the replicas' discs in the page: as time runs, when heartbeats stop, and in the past.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../../testing/dom/dom-page.ts';
import { openView } from '../../../../testing/dom/view-pages.ts';

function rimOf(page: DomPage, store: string) {
  const { mark, share, overdue } = page.css(`.rim[data-names="timer:${store}"]`).dataset;
  return { mark, share: Number(share), isOverdue: overdue !== undefined };
}

test('at the default speed, a follower’s rim drains and each heartbeat refills it', async () => {
  const page = await openView('regions', 'wait 1s', 'run');
  const shares: number[] = [];
  while (shares.length < 20) {
    await page.wait(250);
    expect(rimOf(page, 's2')).toMatchObject({ mark: 'timer', isOverdue: false });
    shares.push(rimOf(page, 's2').share);
  }
  const changes = shares.slice(1).map((share, i) => share - shares[i]!);
  expect(changes.filter((change) => change < 0).length).toBeGreaterThan(10);
  expect(changes.filter((change) => change > 0).length).toBeGreaterThanOrEqual(2);
  expect(rimOf(page, 's1')).toEqual({ mark: '', share: 0, isOverdue: false });
});

test('a rim is overdue without a leader, empty on a store that is down, and refilled in the past', async () => {
  const page = await openView('regions', 'wait 1s', 'kill s1', 'kill s3', 'wait 600ms');
  const overdue = rimOf(page, 's2');
  expect(overdue).toMatchObject({ mark: 'timer', isOverdue: true });
  expect(overdue.share).toBeLessThan(0.75);
  expect(rimOf(page, 's3').share).toBe(0);

  page.find('Playhead').focus();
  await page.press('{Shift>}{ArrowLeft}{/Shift}');
  expect(rimOf(page, 's2').isOverdue).toBe(false);
  expect(rimOf(page, 's2').share).toBeGreaterThan(0.75);

  await page.press('{End}');
  expect(rimOf(page, 's2')).toEqual(overdue);
});
