// Tests that every kind of selection and of Why's subjects has a name that opens it, and that no name crashes the page.

import { expect, test } from 'vitest';
import type { WhySubject } from '../../projections/explanations/why/answer/subject.ts';
import { openPage } from '../../testing/dom/open-page.ts';
import type { Selection } from '../state/selection/viewer-store.ts';

const SELECTIONS: Readonly<Record<Selection['type'], readonly string[]>> = {
  node: ['node-s2', 'node-c1', 'node-pd1'],
  message: ['message-s1#40'],
  entry: ['entry-6'],
  key: ['key-bob', 'raw-ann', 'raw-a-b &ÿ'],
  transaction: ['start-ts-12'],
  dying: ['dying-c1'],
  event: ['event-40'],
  operation: ['op-1'],
  region: ['region-r1'],
  link: ['link-s1-s2', 'links-s1-s2'],
};

const SUBJECTS: Readonly<
  Record<
    Exclude<WhySubject['type'], 'key' | 'link' | 'message' | 'event' | 'operation'>,
    readonly string[]
  >
> = {
  store: ['store-s2-r1'],
  vote: ['vote-s2-r1'],
  'safe-ts': ['safe-ts-s2-r1'],
  'catch-up': ['catch-up-s2-r1'],
  out: ['out-s1', 'out-s1.s2-r1'],
  tie: ['tie-r1-7'],
  'nothing-lost': ['nothing-lost-r1'],
  entry: ['entry-6-r1'],
  region: ['leader-r1'],
  route: ['route-r1'],
  member: ['member-pd1'],
  traffic: ['traffic'],
  client: ['client-c1'],
  transaction: ['txn-A'],
};

const USES = [
  ...Object.values(SELECTIONS)
    .flat()
    .map((name) => ['select', name] as const),
  ...Object.values({ SELECTIONS, SUBJECTS })
    .flatMap((names) => Object.values(names).flat())
    .map((name) => ['why', name] as const),
];

async function openRun() {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 1s', 'put ann 1', 'wait 1s', 'begin', 'put bob 2', 'commit', 'wait 1s');
  await page.run('kill s1', 'wait 3s');
  const answer = await page.lab.run('share');
  if (!answer.ok || answer.kind !== 'link') return expect.fail('The run has a link.');
  const follow = async (use: string, name: string): Promise<void> => {
    const { history, PopStateEvent } = page.window;
    history.pushState(null, '', `?bench&${new URLSearchParams({ [use]: name })}${answer.fragment}`);
    page.window.dispatchEvent(new PopStateEvent('popstate'));
    await page.settle();
  };
  return { page, follow };
}

test('each name opens its subject, and a link from there has the same name', async () => {
  const { page, follow } = await openRun();
  for (const [use, name] of USES) {
    await follow(use, name);
    await page.press('c');
    expect(new URL(await page.clipboard()).searchParams.get(use)).toBe(name);
  }
}, 240_000);

test('a name with a wrong number or node leaves the workbench usable', async () => {
  const { page, follow } = await openRun();
  for (const [use, name] of USES) {
    const wrong = [
      name.replace(/\d+$/, '99999'),
      name.replace(/\d+$/, '0'),
      name.replace(/(?<=-)(s|c|pd)\d/, (node) => (node.startsWith('s') ? 'c1' : 's2')),
    ];
    for (const each of wrong.filter((changed) => changed !== name)) {
      await follow(use, each);
      expect(page.texts('[data-testid=clock]'), `${use}=${each}`).toHaveLength(1);
    }
  }
}, 240_000);
