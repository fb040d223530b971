// Tests an experiment on the page: the guess, the runs, their files, and navigating from a dot to its run and back.

import { writeFileSync } from 'node:fs';
import { must } from '../src/base/assert.ts';
import { experimentChart } from '../src/experiments/chart/experiment-chart.ts';
import { plotDataOf, DEFAULT_CHART_VIEW } from '../src/experiments/chart/plot-data.ts';
import { experimentCsv } from '../src/experiments/csv.ts';
import { experimentFragment } from '../src/experiments/experiment-link.ts';
import { writeExperimentText } from '../src/experiments/experiment-text.ts';
import { THIS_THREAD } from '../src/experiments/jobs.ts';
import { runExperiment } from '../src/experiments/run-experiment.ts';
import { builtInExperiment } from '../src/lessons/experiments/all.ts';
import { experimentWith } from '../src/testing/fixtures/experiment-fields.ts';
import { fromBar, menuEntry, nodeOf, noticeBar } from './support/bench.ts';
import { dropOn } from './support/files.ts';
import { openStopped } from './support/live-page.ts';
import { itemRow, openItem } from './support/road.ts';
import { axeFindings } from './support/screen-page.ts';
import { shoot, shootThemes } from './support/shots.ts';
import { faultsAtEverySize, SIZES } from './support/sweep.ts';
import { expect, test, type Locator, type Page } from './support/test.ts';
import { fingerOn } from './support/gestures.ts';

const QUERY = '?host=one&storage=memory';

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true }).first();

const chartOn = (page: Page): Locator => page.getByRole('application');

const waitForResults = (page: Page): Promise<void> =>
  page.locator('[data-stage=result]').waitFor({ timeout: 120_000 });

async function downloadText(page: Page, name: string): Promise<string> {
  const download = page.waitForEvent('download');
  await button(page, name).click();
  return Buffer.concat(await (await (await download).createReadStream()).toArray()).toString();
}

/** Lists the chart's layout and accessibility problems at every size, ending at the default size. */
async function faultsOfChart(page: Page): Promise<string[]> {
  await page.locator('.plot-area').first().waitFor();
  const found = await faultsAtEverySize(page, { sizes: SIZES.toReversed(), hasCluster: false });
  return [...found, ...(await axeFindings(page))];
}

test('a course experiment takes a guess by keyboard, fits every size, and is marked complete', async ({
  page,
}) => {
  const { title, ask } = must(builtInExperiment('commit-paths'), 'the experiment');
  await openStopped(page, `${QUERY}&course`);
  await openItem(page, 'commit-paths', 'experiment');
  await expect(page).toHaveTitle(`${title} · Loom`);
  await expect(button(page, 'Run the experiment')).toBeDisabled();
  for (const slider of await page.getByRole('slider').all()) {
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowUp');
    await expect(slider).toHaveAttribute('aria-valuetext', /^about \d+\sms/);
  }
  expect(await faultsOfChart(page)).toEqual([]);
  await button(page, 'Run the experiment').press('Enter');
  await waitForResults(page);
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await expect(chartOn(page)).toHaveAttribute('data-dots', '150');
  await expect(chartOn(page)).toContainText('Your guess');
  expect(await faultsOfChart(page)).toEqual([]);

  await button(page, 'Measure').click();
  await menuEntry(page, /entries/i).click();
  await button(page, 'Show as a table').click();
  await expect(page.getByRole('table', { name: /entries/i }).getByRole('row')).toHaveCount(16);
  await page.getByText('Test yourself').click();
  await button(page, ask?.options.find(({ id }) => id === ask.answer)?.text ?? '').click();
  expect(await axeFindings(page)).toEqual([]);
  await button(page, 'Course').click();
  await expect(itemRow(page, title)).toContainText('Answered correctly');
});

test('the page’s runs match Node’s, and a dot opens its run without storing a cluster', async ({
  page,
}) => {
  const experiment = must(builtInExperiment('distance'), 'the experiment');
  await openStopped(page, '?host=one&experiment=distance');
  const databases = (): Promise<number> =>
    page.evaluate(async () => (await indexedDB.databases()).length);
  const ownHash = await page.evaluate(() => window.lab.hash());
  await button(page, 'Skip the guess').click();
  const runs = await runExperiment(experiment, { threads: THIS_THREAD });
  await waitForResults(page);
  expect(await downloadText(page, 'CSV')).toBe(experimentCsv(experiment, runs));
  expect(await downloadText(page, 'SVG')).toContain('<title>Time for one write</title>');
  const stored = await databases();

  const plotted = plotDataOf(experiment, runs, DEFAULT_CHART_VIEW);
  const { dots } = experimentChart(plotted, must(await chartOn(page).boundingBox(), 'the chart'));
  for (const { x, y, run } of dots.filter((_, i) => i % 37 === 25)) {
    await chartOn(page).click({ position: { x, y } });
    await button(page, 'Watch this run').click();
    await expect(noticeBar(page)).toContainText('You are looking at the past.');
    const condition = `pow(${plotted.measure.value} - ${plotted.valueOf(run)}, 2) < 0.0000001`;
    const answer = await page.evaluate(
      (holds) => window.lab.until(holds, { within: '1ms' }),
      condition,
    );
    expect(answer, condition).toMatchObject({ met: true });
    await page.goBack();
    await expect(page.locator('.run-card')).toContainText(`Seed ${run.seed} at`);
    await chartOn(page).press('Escape');
  }

  for (const key of ['ArrowRight', 'ArrowRight', 'End', 'Enter']) await chartOn(page).press(key);
  await expect(page.getByRole('button', { name: /speed/i })).toContainText('1/200 speed');
  await button(page, 'Back to now').click();
  await page.keyboard.press('i');
  await expect(page.getByRole('dialog')).toHaveAccessibleName(/^What if the experiment had not/);
  await expect(page.getByRole('dialog')).toContainText('First difference');
  await page.keyboard.press('Escape');
  await fromBar(nodeOf(page, 's1'), 'Why?');
  await expect(page.getByRole('region', { name: 'Why', exact: true })).toContainText('leader');
  await button(page, 'Back to the chart').click();
  await expect(chartOn(page)).toHaveAttribute('data-dots', '140');
  expect(await databases()).toBe(stored);
  expect(await page.evaluate(() => window.lab.hash())).toBe(ownHash);
});

test('an opened run shows its outcome, and links to Why and to its odds', async ({ page }) => {
  const experiment = experimentWith({
    cluster: { stores: 3, config: { 'network.latency': 150, 'raftstore.prevote': false } },
    vary: { $n: [1] },
    seeds: 1,
    script: [
      { until: '300ms' },
      { do: 'set-timer s1 1s s2 2s s3 2s', until: '2s' },
      { do: ['kill s1', 'set-timer s2 1500ms s3 1500ms'], until: '6s' },
    ],
  });
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`./${QUERY}${experimentFragment(experiment)}`);
  await button(page, 'Skip the guess').click();
  await waitForResults(page);
  for (const key of ['ArrowRight', 'Enter']) await chartOn(page).press(key);
  const note = page.getByRole('region', { name: 'This run' });
  await expect(note).toContainText('The vote split');
  await shoot(page, 'watched');
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(note.getByRole('button', { name: 'Why?' })).toBeInViewport({ ratio: 1 });
  await shootThemes(page, 'watched-phone');
  await button(page, 'Play from here').click();
  await expect(note).toBeHidden();
  await page.setViewportSize({ width: 1280, height: 720 });
  await note.getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByRole('region', { name: 'Why', exact: true })).toContainText('split');
  await shoot(page, 'watched-why');
  await page.keyboard.press('Escape');
  await note.getByRole('button', { name: 'When was it decided?' }).click();
  await expect(page).toHaveURL(/\?odds=split-vote/);
});

test('a dropped experiment file keeps its successful runs, and an invalid file shows an error', async ({
  page,
}, info) => {
  const experiment = experimentWith({ script: [{ until: '1ms', expect: '$n == 1' }] });
  const file = info.outputPath('small.yaml');
  writeFileSync(file, writeExperimentText(experiment));
  await openStopped(page, QUERY);
  await dropOn(page, page.locator('main'), [file]);
  await button(page, 'Skip the guess').click();
  await expect(button(page, 'Run 2 more each')).toBeEnabled();
  // The button becomes disabled during the runs, so the focus must move to the headline immediately.
  const focused = await button(page, 'Run 2 more each').evaluate(async (more: HTMLElement) => {
    more.focus();
    more.click();
    await Promise.resolve();
    return document.activeElement?.tagName;
  });
  expect(focused).toBe('H1');
  await expect(chartOn(page)).toHaveAttribute('data-dots', '8');
  await expect(page.locator('.trial-failed')).toContainText(/4 runs failed.*\$n = 2 and seed 1/);
  await button(page, 'Watch seed 1').click();
  await expect(page.getByRole('region', { name: 'This run' })).toContainText('$n == 1');
  await page.reload();
  await expect(page.getByRole('slider')).toHaveCount(2);

  writeFileSync(file, writeExperimentText({ file: { ...experiment.file, seeds: 'many' } }));
  await dropOn(page, page.locator('main'), [file]);
  await expect(noticeBar(page)).toContainText(/small\.yaml.*Line \d+/);
  for (const [address, reason] of [
    ['&experiment=replica', /Use one of: .*replicas/],
    ['&experiment=week/2.yaml', /no experiment at \/week\/2\.yaml/],
    [experimentFragment(experiment).slice(0, -20), /link/],
  ] as const) {
    await page.goto(`/${QUERY}${address}`);
    await expect(page.getByRole('main')).toContainText(reason);
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('touch can draw the guess, cancel and resume the runs, and open one', async ({ page }) => {
    const experiment = experimentWith({
      seeds: 30_000,
      script: [{ until: '10s' }],
      measure: { up: 'now > 0' },
    });
    await openStopped(page, QUERY + experimentFragment(experiment));
    const box = must(
      await page.getByRole('group', { name: 'Your guess' }).boundingBox(),
      'the axes',
    );
    const finger = await fingerOn(page);
    // Timestamp the touch events a second apart. Chromium treats a quick stroke as a fling, and swallows the next tap.
    const began = Date.now() / 1000 - 3;
    await finger.down({ x: 70, y: box.y + 200 }, began);
    await finger.move({ x: 360, y: box.y + 100 }, began + 1);
    await finger.up(undefined, began + 2);
    await button(page, 'Run the experiment').tap();
    await expect(chartOn(page)).toHaveAttribute('data-dots', /\d\d/);
    await button(page, 'Cancel').press('Enter');
    const before = (await downloadText(page, 'CSV')).trim().split('\n');
    await button(page, 'Continue').tap();
    await expect
      .poll(async () => Number(await page.getByRole('progressbar').getAttribute('value')))
      .toBeGreaterThan(before.length);
    await button(page, 'Cancel').press('Enter');
    const after = (await downloadText(page, 'CSV')).trim().split('\n');
    expect(after).toEqual(expect.arrayContaining(before));
    expect(new Set(after).size).toBe(after.length);

    const historyStore = must(await chartOn(page).getByText('Yes').boundingBox(), 'the shelf');
    await page.touchscreen.tap(historyStore.x + 50, historyStore.y + historyStore.height);
    await button(page, 'Watch this run').tap();
    await button(page, 'Back to the chart').tap();
    await expect(button(page, 'Continue')).toBeVisible();
  });
});
