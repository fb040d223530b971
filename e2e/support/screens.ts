// Lists every screen outside the lessons, with the steps that reach each of its states in any language.

import type { Locator, Page } from 'playwright/test';
import { writeAssignmentLink } from '../../src/grading/assignment-link.ts';
import { writeAssignmentText } from '../../src/grading/assignment-text.ts';
import { assignmentWith, generateClass, RULES } from '../../src/testing/fixtures/class.ts';
import { played, S1_LEADS } from '../../src/testing/fixtures/odds-runs.ts';
import { FIGURE_NAMES } from '../../src/projections/pictures/views/names.ts';
import { openBench, SLOW_WRITE, splits } from './bench-runs.ts';
import { fromPanels, menuEntry, nodeOf } from './bench.ts';
import { settled } from './settled.ts';
import { fileOf, openStopped, run } from './live-page.ts';

export interface LocalizedPage {
  readonly page: Page;
  readonly language: string;
  /** Translates an English message into the page's language. */
  readonly say: (english: string) => string;
  /** Names that the test has entered, such as students' names. They are never translated. */
  readonly names: string[];
}

export interface ScreenState {
  readonly name: string;
  /** Opens this state, starting from the previous one in a wide window. */
  readonly open: (reader: LocalizedPage) => Promise<unknown>;
  readonly shows: string;
  /** Set for a menu or dialog, which is supposed to cover the page. The test closes it with Escape. */
  readonly covers?: boolean;
  /** The state is unavailable on a phone, or closes when the window shrinks to that size. */
  readonly needsDesk?: boolean;
}

export interface Screen {
  readonly name: string;
  /** The screen's states, in order. Opening the first one loads the page. */
  readonly states: readonly ScreenState[];
}

const button = ({ page, say }: LocalizedPage, english: string): Locator =>
  page.getByRole('button', { name: say(english) }).first();

const click =
  (english: string) =>
  (reader: LocalizedPage): Promise<void> =>
    button(reader, english).click();

const load =
  (query: string, fragment = '') =>
  ({ page, language }: LocalizedPage): Promise<unknown> =>
    openStopped(page, `?host=one&storage=memory&lang=${language}&${query}${fragment}`);

const FIRST_SCREEN: readonly ScreenState[] = [
  { name: 'at rest', open: load('seed=1'), shows: '.learn .stage' },
  {
    name: 'after a kill',
    async open(reader) {
      await button(reader, 'Kill the leader').click();
      await reader.page.evaluate(() => window.lab.play('max'));
      await reader.page.getByRole('heading', { name: reader.say('Nothing is lost.') }).waitFor();
    },
    shows: '.learn .stage',
  },
];

const teachersPage = (name: string): ScreenState => ({
  name,
  async open(reader) {
    await button(reader, 'For teachers').click();
    await button(reader, name).click();
  },
  shows: '.desk-split',
});

const ROAD: readonly ScreenState[] = [
  { name: 'deeper lessons', open: load('course=lesson'), shows: '.road-item' },
  { name: 'a chapter’s activities', open: load('course=transactions'), shows: '.road-item' },
  {
    name: 'For operators',
    async open(reader) {
      await button(reader, 'Course').click();
      await button(reader, 'For operators').click();
    },
    shows: '.door',
  },
];

const TEACHERS: readonly ScreenState[] = [
  { name: 'the door', open: load('teachers'), shows: '.door' },
  { ...teachersPage('Handouts'), open: click('Handouts') },
  ...['Run sheet', 'Class links', 'Assignments', 'Gradebook'].map(teachersPage),
  { ...teachersPage('Write a lesson'), shows: '.editor', needsDesk: true },
  {
    name: 'a copy of a lesson',
    open: click('Copy a built-in lesson'),
    shows: '.dialog',
    covers: true,
    needsDesk: true,
  },
];

const WEEK = assignmentWith(
  [{ challenge: 'two-leaders' }, { lesson: 'write-done' }, { experiment: 'replicas' }],
  { title: '第一周' },
);

const addFiles = (page: Page, files: readonly { name: string; bytes: Uint8Array }[]) =>
  page
    .locator('input[type=file]')
    .setInputFiles(files.map(({ name, bytes }) => fileOf(name, bytes)));

const HOMEWORK: readonly ScreenState[] = [
  {
    name: 'the name',
    open(reader) {
      const link = writeAssignmentLink(WEEK);
      return load('', link.ok ? link.fragment : '')(reader);
    },
    shows: '.result-name',
  },
  {
    name: 'the tasks',
    async open({ page }) {
      await page.getByRole('textbox').fill('李明');
      await page.keyboard.press('Enter');
    },
    shows: '.tasks',
  },
  {
    name: 'a new name',
    async open(reader) {
      await click('Change the name')(reader);
      await reader.page.getByRole('textbox').fill('李明 1001');
    },
    shows: '.result-name',
  },
  {
    name: 'the gradebook',
    async open(reader) {
      // In this class of six, one student submits a classmate's file unchanged, and another submits a copy under their
      // own name.
      const students = await generateClass(WEEK, { size: 6, every: 1 });
      reader.names.push(...students.map(({ name }) => name));
      await load('teachers=gradebook')(reader);
      await addFiles(reader.page, [
        { name: '1.yaml', bytes: Buffer.from(writeAssignmentText(WEEK)) },
      ]);
      await reader.page
        .getByRole('heading', { name: reader.say('Who is in your class?') })
        .waitFor();
      await addFiles(
        reader.page,
        students.flatMap(({ file }) => file ?? []),
      );
      await reader.page.locator('.look-number').first().waitFor({ timeout: 120_000 });
    },
    shows: '.marks, .marks-list',
  },
];

const EXPERIMENT: readonly ScreenState[] = [
  { name: 'the guess', open: load('experiment=distance'), shows: '.plot-area' },
  {
    name: 'the result',
    async open(reader) {
      await button(reader, 'Skip the guess').click();
      await reader.page.locator('[data-stage=result]').waitFor({ timeout: 120_000 });
    },
    shows: '.plot-area',
  },
  { name: 'the setup', open: click('Change the setup'), shows: '[role=dialog]', covers: true },
];

const ODDS: readonly ScreenState[] = [
  {
    name: 'the answer',
    async open(reader) {
      const link = (await played(S1_LEADS)).link();
      await load('odds', link.ok ? link.fragment : '')(reader);
      await reader.page.locator('[data-stage=done]').waitFor({ timeout: 120_000 });
    },
    shows: '[data-stage=done]',
  },
  { name: 'the table', open: click('Show as a table'), shows: '.plot-table', needsDesk: true },
];

const RULE: readonly ScreenState[] = [
  { name: 'the editor', open: load('rule=vote'), shows: '.rules[data-screen=write]' },
  {
    name: 'a refutation',
    async open(reader) {
      const editor = reader.page.locator('.rule-editor').getByRole('textbox');
      await editor.fill(RULES['vote']?.[1] ?? '');
      await button(reader, 'Test my rule').click();
      await reader.page.locator('.rules[data-screen=refuted]').waitFor({ timeout: 120_000 });
    },
    shows: '.rules[data-screen=refuted]',
  },
];

const STAGE = '.bench .stage';
const openPanel = ({ page, say }: LocalizedPage, name: string) => fromPanels(page, say(name));

const bench = (lines: readonly string[]): ScreenState => ({
  name: 'nothing selected',
  open: ({ page, language }) => openBench(page, 3, lines, language),
  shows: STAGE,
});

async function choose({ page, say }: LocalizedPage, menu: string, entry: string): Promise<void> {
  await page.locator(menu).click();
  await menuEntry(page, say(entry)).click();
}

const panel = (name: string): ScreenState => ({
  name,
  open: (reader) => openPanel(reader, name),
  shows: STAGE,
});

const view = (name: string): ScreenState => ({
  name,
  // Dispatch the click directly, because the pseudo-locale's long labels make other elements cover the tabs.
  open: ({ page, say }) =>
    page
      .locator('.view-tabs')
      .getByRole('button', { name: say(name), exact: true })
      .dispatchEvent('click'),
  shows: STAGE,
});

const figure = (name: string): ScreenState => ({
  name: `the figure ${name}`,
  async open({ page }) {
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill(`figure ${name}`);
    await page.keyboard.press('Enter');
    await settled(page);
    await page.keyboard.press('Escape');
  },
  shows: '.figure',
});

const menu = (name: string, open: ScreenState['open']): ScreenState => ({
  name,
  open,
  shows: '[role=menu]',
  needsDesk: true,
  covers: true,
});

const menuAt = (name: string, opener: string): ScreenState =>
  menu(name, ({ page }) => page.locator(opener).first().click());

const dialog = (name: string, open?: ScreenState['open']): ScreenState => ({
  name,
  open: open ?? ((reader) => choose(reader, '.cluster-trigger', name)),
  shows: '[role=dialog]',
  covers: true,
});

const PANELS: readonly ScreenState[] = [
  bench(SLOW_WRITE),
  { name: 'a store selected', open: ({ page }) => nodeOf(page, 's3').click(), shows: STAGE },
  ...['Messages in flight', 'PD’s stores and moves'].map(panel),
  { name: 'Legend', open: click('Legend'), shows: STAGE },
  { name: 'Rules', open: ({ page }) => page.locator('.invariants-chip').click(), shows: STAGE },
  {
    name: 'Events and Links',
    async open(reader) {
      await reader.page.keyboard.press('Escape');
      for (const name of ['Events', 'Links']) await openPanel(reader, name);
    },
    shows: STAGE,
  },
  {
    name: 'Why',
    async open(reader) {
      await openPanel(reader, 'Close all panels');
      await button(reader, 'Why so slow?').click();
    },
    shows: '.bench-side[data-job=why]',
  },
  {
    name: 'a trace',
    open: (reader) => button(reader, 'Open the trace').click(),
    shows: '.waterfall',
  },
];

const VIEWS: readonly ScreenState[] = [
  bench([...splits(3), 'begin', 'put eve 1', 'commit', 'wait 1s', ...SLOW_WRITE]),
  ...['Transactions', 'Keys', 'Messages', 'Cluster'].map(view),
  { name: 'one Region', open: ({ page }) => page.keyboard.press('Alt+1'), shows: STAGE },
  ...FIGURE_NAMES.map(figure),
];

const OVERLAYS: readonly ScreenState[] = [
  bench(SLOW_WRITE),
  menuAt('the cluster’s menu', '.cluster-trigger'),
  menu('the Share menu', click('Share')),
  menuAt('the speed menu', '.speed-button'),
  menu('a store’s menu', ({ page }) => nodeOf(page, 's3').click({ button: 'right' })),
  menu('a client’s menu', ({ page }) => nodeOf(page, 'c1').click({ button: 'right' })),
  ...['New cluster', 'All clusters and recordings', 'Settings'].map((name) => dialog(name)),
  dialog('Export…', (reader) => openPanel(reader, 'Export…')),
  dialog('the palette', ({ page }) => page.keyboard.press('Control+k')),
  dialog('What if', ({ page }) => page.keyboard.press('i')),
  dialog('Help', click('Help')),
];

const afterLines = (name: string, ...lines: string[]): ScreenState => ({
  name,
  async open({ page }) {
    for (const line of lines) await run(page, line);
  },
  shows: STAGE,
});

const TRAFFIC: readonly ScreenState[] = [
  { name: 'the start', open: load('traffic'), shows: STAGE },
  afterLines('a full leader', 'load traffic 100/s', 'wait 7s'),
  afterLines('reads of six Regions', 'try divide', 'load traffic 100/s --reads 100', 'wait 7s'),
];

export const SCREENS: readonly Screen[] = [
  { name: 'the first screen', states: FIRST_SCREEN },
  { name: 'the road', states: ROAD },
  { name: 'the teachers’ pages', states: TEACHERS },
  { name: 'homework', states: HOMEWORK },
  { name: 'an experiment', states: EXPERIMENT },
  { name: 'the odds', states: ODDS },
  { name: 'a rule exercise', states: RULE },
  { name: 'the workbench’s panels', states: PANELS },
  { name: 'the workbench’s views', states: VIEWS },
  { name: 'the workbench’s menus and dialogs', states: OVERLAYS },
  { name: 'Traffic', states: TRAFFIC },
];
