// Tests that an action, such as killing a store, works from the toolbar, the context menu and the keyboard. Each must
// record the expected console line (src/testing/fixtures/same-line.ts), emit the expected event and update the page.

import { expect, test, type Locator, type Page } from './test.ts';
import type { LoomEvent } from '../../src/sim/record.ts';
import { must } from '../../src/base/assert.ts';
import { SAME_LINES, START_CLUSTER } from '../../src/testing/fixtures/same-line.ts';
import { fromPanels } from './bench.ts';
import { commands, linesSince, messageInList } from './gestures.ts';
import { openStopped, run } from './live-page.ts';
import { shootThemes } from './shots.ts';

/** Performs an action through the UI. `message` is the id of an in-flight heartbeat, for actions that need a target. */
export type PerformAction = (page: Page, message: string) => Promise<void>;

export interface InputMethods {
  readonly button?: PerformAction;
  readonly menu?: PerformAction;
  readonly key?: PerformAction;
}

export interface TestedAction extends InputMethods {
  /** The action's name in same-line.ts. It can be any name if `lines` lists the expected console lines. */
  readonly name: string;
  readonly lines?: readonly string[];
  /** Whether the action needs the Links panel to be open. */
  readonly needsLinks?: boolean;
  /** How long to let time run afterward. */
  readonly wait?: string;
  /** Fields of an event that the journal must contain afterward. `MESSAGE` is a placeholder for the `sent` field. */
  readonly event?: Partial<Record<string, unknown>> & { readonly type: LoomEvent['type'] };
  /** An element that must be visible after the action. */
  readonly look?: (page: Page, message: string) => Locator;
}

/** Opens the test cluster, paused and with a leader. It uses one thread and in-memory disks, since neither is under test. */
export async function openTableCluster(page: Page, query = ''): Promise<void> {
  await openStopped(page, `?seed=${START_CLUSTER.seed}&host=one&storage=memory${query}`);
  for (const line of START_CLUSTER.lines) await run(page, line);
}

/** `one` uses a single input method per action, rotating through them. `others` uses all the remaining ones. */
export type InputCoverage = 'one' | 'others';

function methodsOf(
  action: TestedAction,
  turn: number,
  coverage: InputCoverage,
): (keyof InputMethods)[] {
  const ways = (['button', 'menu', 'key'] as const).filter((way) => action[way] !== undefined);
  return ways.filter((_, i) => (i === turn % ways.length) === (coverage === 'one'));
}

/** Performs every action with the selected input methods, always starting from the same point in virtual time. */
export async function doEach(
  page: Page,
  actions: readonly TestedAction[],
  coverage: InputCoverage,
): Promise<void> {
  await openTableCluster(page);
  if (actions.some(({ needsLinks }) => needsLinks)) await fromPanels(page, 'Links');
  const start = await page.evaluate(() => window.lab.export());
  for (const [turn, action] of actions.entries())
    for (const way of methodsOf(action, turn, coverage))
      await test.step(`${action.name}: ${way}`, async () => {
        const again = await page.evaluate(async (text) => {
          const answer = await window.lab.import(text);
          await window.lab.stop();
          return answer;
        }, start);
        expect(again).toMatchObject({ ok: true });
        await checkAction(page, action, must(action[way], way), way);
      });
}

async function checkAction(
  page: Page,
  action: TestedAction,
  act: PerformAction,
  way: string,
): Promise<void> {
  const row = SAME_LINES.find(({ name }) => name === action.name);
  const lines = action.lines ?? [must(row, action.name).recorded ?? must(row, action.name).line];
  const message = lines.some((line) => /MESSAGE|Msg/.test(line)) ? await messageInList(page) : '';
  const here = (line: string) => line.replace('MESSAGE', message);
  for (const line of row?.before ?? []) await run(page, here(line));
  const before = (await commands(page)).length;
  const next = await page.evaluate(async () => (await window.lab.events()).next);

  await act(page, message);
  const what = `${action.name}: ${way}`;
  expect(await linesSince(page, before, lines.length), what).toEqual(lines.map(here));
  if (action.wait !== undefined) await run(page, `wait ${action.wait}`);

  if (action.event !== undefined) {
    const [node = '', n] = message.split('#');
    const sent = action.event['sent'] === 'MESSAGE' ? { sent: { node, n: Number(n) } } : {};
    const events = await page.evaluate(
      async ({ since, type }) => {
        const { records } = await window.lab.events(since);
        return records.map(({ event }) => event).filter((event) => event.type === type);
      },
      { since: next, type: action.event.type },
    );
    expect(events, what).toContainEqual(expect.objectContaining({ ...action.event, ...sent }));
  }
  if (action.look !== undefined) await expect(action.look(page, message), what).toBeVisible();
  await shootThemes(page, `${action.name.replaceAll(/\W+/g, '-')}-${way}`);
}
