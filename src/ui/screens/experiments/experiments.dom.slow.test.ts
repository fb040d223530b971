// Tests the experiment screen: guessing, running, reading and saving results, and changing the setup.
// @ci
import { expect, test } from 'vitest';
import { experimentFragment } from '../../../experiments/experiment-link.ts';
import { EXPERIMENT_FILE } from '../../../experiments/experiment-file.ts';
import { readText } from '../../../scenes/format-text.ts';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { headlineOf, lastCommands, queryOf } from '../../../testing/dom/learner-page.ts';

/** A test experiment whose first two metrics are plain arithmetic, so that the chart's numbers are predictable. */
const SUMS = `
format: loom-experiment/1
id: sums
title: What is the sum?
cluster: { stores: 1 }
vary:
  $a: { values: [10, 20, 30], label: A }
  $b: { values: [1, 2], label: B, names: [Low, High], apart: true }
seeds: 3
script:
  - { draw: { $luck: { below: 900 } }, do: "put ann {{$a}}", until: 10ms }
measure:
  total: { value: $a + $b, label: Sum, range: [0, 100] }
  product: { value: $a * $b, label: Product }
  luck: { value: $luck, label: Luck }
theory: [{ name: Triple, value: 3 * $a, source: A book }]
conclusion: { when: "true", title: It adds up., say: So it does. }
ask:
  question: Does it grow?
  options: [{ id: flat, text: It is flat }, { id: grows, text: It grows }]
  answer: grows
`;

function openExperiment(text = SUMS): Promise<DomPage> {
  const read = readText(EXPERIMENT_FILE, text);
  if (!read.ok) throw new Error(read.reason);
  return openPage(`?storage=memory${experimentFragment(read.experiment)}`);
}

const guessOf = (page: DomPage): number[] =>
  page.all(/^A: /, { role: 'slider' }).map((each) => Number(each.getAttribute('aria-valuenow')));

function column(page: DomPage, head: string): string[] {
  const place = page.texts('thead th').indexOf(head) + 1;
  return page.texts(`tbody tr > :nth-child(${place})`);
}

async function savedRows(page: DomPage): Promise<number[][]> {
  await page.click('CSV');
  const [, ...lines] = (await page.downloads.at(-1)!.text()).trim().split('\n');
  return lines.map((line) => line.split(',').map(Number));
}

test('a guess needs every column, and is then shown beside the results', async () => {
  const page = await openExperiment();
  expect(page.text()).toContain('for “Low.” Then Loom will find out in 18 runs');

  for (const key of ['ArrowUp', 'End', 'ArrowRight', 'PageDown', 'ArrowUp'])
    await page.press(`{${key}}`);
  expect(guessOf(page)).toEqual([100, 92, 0]);
  expect(page.texts('.guess-count')).toEqual(['1 column to go']);
  expect(page.find('Run the experiment')).toHaveProperty('disabled', true);

  await page.click('Start over');
  expect(page.texts('.guess-count')).toEqual(['3 columns to go']);

  await page.drag('Your guess', [0, 0], [1000, 0]);
  for (const key of ['ArrowDown', 'ArrowLeft', 'Home', 'PageUp']) await page.press(`{${key}}`);
  await page.click('Run the experiment');
  await page.click('Show as a table');
  expect(headlineOf(page)).toBe('It adds up.');
  expect(column(page, 'Your guess')).toEqual(['100', '10', '98']);
  expect(column(page, 'Median')).toEqual(['11', '21', '31']);
  expect(column(page, 'Triple')).toEqual(['30', '60', '90']);
  expect(column(page, 'Runs')).toEqual(['3', '3', '3']);
  expect(page.texts('span.trial-source')).toEqual(['Source: A book']);

  await page.click('It is flat');
  await page.click('It grows');
  expect(page.text('Does it grow?')).toContain('Not quite. The answer is: It grows');
});

test('the table and the files follow the series, the measure and the number of runs', async () => {
  const page = await openExperiment();
  for (const name of ['Skip the guess', 'Show as a table', 'High', 'Measure', 'Product'])
    await page.click(name);
  expect(column(page, 'Median')).toEqual(['20', '40', '60']);

  await page.click('Run 3 more each');
  expect(page.texts('.plot-status')).toEqual(['18 runs, 6 at each point']);
  expect(await savedRows(page)).toHaveLength(36);

  await page.click('SVG');
  expect(page.downloads.map(({ name }) => name)).toEqual(['sums.csv', 'sums.svg']);
  expect(await page.downloads[1]!.text()).toContain('>Product (High)<');

  await page.click('Share');
  expect(await page.clipboard()).toBe(`https://loom.example/${page.window.location.hash}`);
});

test('the keys and the table choose runs by their rank, and Enter opens one', async () => {
  const page = await openExperiment();
  for (const name of ['Skip the guess', 'Measure', 'Luck']) await page.click(name);
  const [low, middle, high] = (await savedRows(page))
    .slice(0, 3)
    .toSorted((a, b) => a[5]! - b[5]!)
    .map(([, , seed]) => `Seed ${seed}`);

  page.find(/^The runs/).focus();
  for (const [key, card] of [
    ['ArrowRight', `${middle} .*Sum: 11`],
    ['End', `${high} .*Sum: 11`],
    ['ArrowRight', `${middle} .*Sum: 21 Product: 20`],
    ['ArrowDown', `${low} .*Sum: 21`],
  ] as const) {
    await page.press(`{${key}}`);
    expect(page.text(page.css('.run-card'))).toMatch(new RegExp(card));
  }
  await page.press('{Enter}');
  expect(queryOf(page)).toBe('watch');
  expect(await lastCommands(page)).toEqual(['put ann 20']);

  await page.click(/chart$/i);
  await page.click('Show as a table');
  const seeds = ['Lowest', 'Median', 'Highest'].map((name) => page.all(name)[0]?.title.slice(0, 6));
  expect(seeds).toEqual([low, middle, high]);
  const [from, to] = column(page, '80% of runs')[0]!.split(' to ').map(Number);
  expect(from).toBeLessThan(to!);

  await page.click(page.all('Highest')[2]!);
  expect(await lastCommands(page)).toEqual(['put ann 30']);
  expect(page.text()).toContain(high);
});

test('failed runs are counted, and the first two are named', async () => {
  const page = await openExperiment(SUMS.replace('10ms', '10ms, expect: $a + $b != 21'));
  await page.click('Skip the guess');
  expect(page.texts('.trial-failed h2, .trial-failed button')).toEqual([
    '3 runs failed',
    'Watch seed 1',
    'Watch seed 2',
  ]);

  await page.click('Watch seed 2');
  expect(await lastCommands(page)).toEqual(['put ann 20']);
  expect(page.text()).toContain('Seed 2');
});

test('each field of the setup reaches the file and the new experiment', async () => {
  const page = await openPage('?experiment=new&storage=memory');
  await page.fill('Runs at each point', '0');
  expect(page.find('Use this setup')).toHaveProperty('disabled', true);

  await page.click('Reset');
  expect(page.texts('.setup-status')).toEqual(['This setup has 3 points and 60 runs.']);

  for (const [name, value] of [
    ['Values, in ms', '40, 60'],
    ['One curve for each', 'clients'],
    ['Values', '1, 2'],
    ['Runs at each point', '7'],
    ['Start from', 'A client reads'],
    ['Measure', 'Requests sent'],
    ['Title of the chart', 'Tries'],
    ['Unit', 'calls'],
    ['Add a setting', 'disk.fsync'],
    ['Add a setting', 'network.jitter'],
    ['Stores', '1'],
  ] as const)
    await page.fill(name, value);
  await page.click('Use the default for disk.fsync');
  expect(page.texts('.setup-status')).toEqual(['This setup has 4 points and 28 runs.']);

  await page.click('Close');
  await page.click('Show the script');
  expect(page.texts('[role=tab][aria-selected=true]')).toEqual(['Script']);

  await page.click('Save as a file');
  const text = await page.downloads[0]!.text();
  expect(text).toMatch(/stores: 1.*network\.jitter.*get ann/s);
  expect(text).not.toContain('disk.fsync');
  expect(readText(EXPERIMENT_FILE, text)).toMatchObject({
    experiment: {
      x: { values: [40, 60] },
      series: { values: [1, 2] },
      measures: [{ value: 'op(2).attempts', label: 'Tries', unit: 'calls' }],
    },
  });

  await page.click('Use this setup');
  expect(page.window.location.hash).toMatch(/^#e=/);
  expect(page.text()).toContain('in 28 runs');
});

test('a value in the steps and a typed measure reach the script, without the old measure’s unit', async () => {
  const page = await openPage('?experiment=new&storage=memory');
  for (const [name, value] of [
    [
      'Along the x axis',
      page.texts('option').find((text) => text.startsWith('A value in the steps'))!,
    ],
    ['Name of the value', 'Deposit'],
    ['Unit of the value', 'coins'],
    [/^Steps:/, '- do: put ann {{$x}}'],
    [/^Expression/, '2 * $x'],
  ] as const)
    await page.fill(name, value);
  await page.click('Script');
  await page.click('Save as a file');
  const text = await page.downloads[0]!.text();
  expect(text).toContain('put ann {{$x}}');
  expect(readText(EXPERIMENT_FILE, text)).toMatchObject({
    experiment: {
      x: { label: 'Deposit', unit: 'coins' },
      measures: [{ value: '2 * $x', unit: '' }],
    },
  });
});

test('the script of a built-in experiment does not give its answer away', async () => {
  const page = await openPage('?experiment=replicas&storage=memory');
  await page.click('Change the setup');
  expect(page.texts('[role=tab][aria-selected=true]')).toEqual(['Form']);

  for (const name of ['Script', 'Save as a file']) await page.click(name);
  expect(await page.downloads[0]!.text()).not.toMatch(/^(conclusion|note|ask):/m);
});
