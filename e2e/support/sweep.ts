// The layout sweep: checks the open screen for layout faults at every window size, with time stopped.

import type { Page, ViewportSize } from 'playwright/test';
import type { Exercise } from '../../src/exercises/exercise.ts';
import { RULE_ANSWERS } from '../../src/testing/fixtures/rule-answers.ts';
import { layoutFaults, type LayoutFault } from './layout-faults.ts';
import { hidePaint } from './live-page.ts';
import { settled } from './settled.ts';

export const SIZES = [
  { width: 1440, height: 900 },
  { width: 1366, height: 660 },
  { width: 1280, height: 720 },
  { width: 1024, height: 730 },
  { width: 900, height: 600 },
  { width: 390, height: 844 },
] as const;

/** A screen state: the buttons to press to get there from the previous state, and an element that shows it is open. */
interface Panel {
  readonly name: string;
  readonly press: readonly string[];
  readonly shows: string;
}

export const PANELS: readonly Panel[] = [
  { name: 'Timeline', press: ['Timeline'], shows: '.deck' },
  { name: 'Events', press: ['Timeline', 'Events'], shows: '.learn-events section' },
  { name: 'the workbench', press: ['Events', 'Workbench'], shows: '.bench .stage' },
];

export async function openPanel(page: Page, { press, shows }: Panel): Promise<void> {
  await page.setViewportSize(SIZES[0]);
  await settled(page);
  const buttons = page.locator('.learn-parts button, .lesson-link');
  // Dispatch the event directly. A real click would fail on a covered button, aborting the sweep instead of reporting it.
  for (const words of press)
    await buttons
      .filter({ hasText: RegExp(`^\\s*${words}\\s*$`) })
      .first()
      .dispatchEvent('click');
  await settled(page);
  await page.locator(shows).first().waitFor();
}

export async function faultsNow(page: Page, panel?: string): Promise<LayoutFault[]> {
  await settled(page);
  return page.evaluate(layoutFaults, panel);
}

interface Sweep {
  readonly sizes?: readonly ViewportSize[];
  readonly hasCluster?: boolean;
  /** The selector of an open panel, which must cut through nothing. */
  readonly panel?: string;
}

/** Lists the layout faults of the open screen, one line each, with the size at which they appear. */
export async function faultsAtEverySize(
  page: Page,
  { sizes = SIZES, hasCluster = true, panel }: Sweep = {},
): Promise<string[]> {
  await settled(page);
  await page.evaluate(() => window.lab.stop());
  const found: string[] = [];
  for (const size of sizes) {
    await page.setViewportSize(size);
    for (const { kind, what } of await faultsNow(page, panel))
      if (hasCluster || kind !== 'missing cluster')
        found.push(`${size.width}×${size.height}: ${kind}: ${what}`);
  }
  return found;
}

/**
 * Checks the layout of a rule exercise: the editor with the correct rule, then an unsafe rule's counterexample. Neither
 * shows a cluster.
 */
export async function sweepRule(page: Page, { name, answer }: Exercise): Promise<string[]> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`/?host=one&storage=memory&${new URLSearchParams({ rule: name, answer })}`);
  await hidePaint(page);
  const found: string[] = [];
  const look = async (screen: string): Promise<void> => {
    await page.locator(`.rules[data-screen=${screen}]`).waitFor();
    for (const fault of await faultsAtEverySize(page, { hasCluster: false }))
      found.push(`On the screen “${screen}” at ${fault}`);
  };
  await look('write');
  const unsafe = RULE_ANSWERS.find(({ exercise, kind }) => exercise === name && kind === 'unsafe');
  await page
    .locator('.rule-editor')
    .getByRole('textbox')
    .fill(unsafe?.text ?? '');
  await page.getByRole('button', { name: 'Test my rule' }).click();
  await look('refuted');
  return found;
}
