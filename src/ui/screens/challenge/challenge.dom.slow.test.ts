// Tests playing challenges and drills in the page: goals, budgets, hints, allowed commands and hand-ins.
// @ci
import { expect, test } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { FIRST_STEP, customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';
import {
  headlineOf,
  lastCommands,
  queryOf,
  storedProgress,
} from '../../../testing/dom/learner-page.ts';

const CHALLENGE = {
  task: 'Stop S2 and S3.',
  solved: 'Both are down.',
  goals: [
    { text: 'S2', when: "!store('s2').up" },
    { text: 'S3', when: "!store('s3').up" },
  ],
  allow: ['kill'],
  solution: [['kill s2', 'kill s3']],
};

const RULES = [
  { rule: 'raft/vote-log', text: 'Compare logs' },
  { rule: 'raft/vote-once', text: 'Vote once' },
];

function openChallenge(fields: object, cluster: object = {}): Promise<DomPage> {
  const challenge = { ...CHALLENGE, ...fields };
  const link = customLessonLink({
    script: [FIRST_STEP],
    cluster: { stores: 3, ...cluster },
    challenge,
  });
  return openPage(`?storage=memory${link}`);
}

async function kill(page: DomPage, store: string): Promise<void> {
  await page.click('Kill');
  await page.click(new RegExp(`^${store}, `), { role: 'button' });
}

test('a win counts its actions and hints, and leads to the next challenge', async () => {
  const page = await openPage('?scene=stop-writes&storage=memory');
  expect(page.texts('button', 'What you may do')).toEqual([
    'Pause',
    'Kill',
    'Restart',
    'Cut',
    'Write bob',
  ]);

  await page.click('Show a hint');
  expect(page.texts('.hint strong')).toEqual(['Hint 1 of 2.']);

  await page.run('kill s1', 'kill s2', 'kill s3');
  await page.click('Write bob');
  expect(await lastCommands(page)).toEqual(['put bob 30']);
  expect(page.texts('.budget [data-done=true]')).toHaveLength(4);

  await page.click('Pause');
  await page.run('wait 2050ms');
  expect(page.texts('[role=timer]')).toEqual(['If this lasts another 3.0 s, you win.']);

  await page.click('Speed up');
  expect(page.lab.status()).toMatchObject({ playing: true, speed: 4_500_000 });

  await page.run('wait 4s');
  expect(page.text(/^Challenge:/)).toMatch(/4 actions, 1 hint Nobody can write.*Fewer than three/);
  expect(storedProgress(page)).toMatchObject({ challenges: { 'stop-writes': 4 } });

  await page.click('Next challenge: Two leaders at once');
  expect(queryOf(page)).toBe('scene=two-leaders');
});

test('the page rejects an action beyond the budget, and one from a program fails the attempt', async () => {
  const page = await openChallenge({ budget: { actions: 1, time: '60s' }, hints: ['A', 'B'] });
  const seconds = Number.parseInt(page.text(page.css('.budget-time')));
  await page.click('Pause');
  expect(page.lab.status().playing).toBe(false);

  await page.click('Show a hint');
  await page.click('Next hint');
  await kill(page, 'S3');
  await kill(page, 'S2');
  await page.run('wait 2s');
  expect(page.texts('.goals li, .budget')).toEqual([
    'S2, not yet',
    'S3, done',
    `1 of 1 actions, ${seconds - 2} s left`,
  ]);

  await page.run('kill s1');
  expect(page.texts('.referee')).toEqual(['Referee: this attempt failed']);

  await page.click('Try again');
  expect(page.texts('.hint, .budget')).toEqual([
    'Hint 1 of 2. A Hint 2 of 2. B',
    `0 of 1 actions, ${seconds} s left`,
  ]);
});

test('the status line says that no actions are left as soon as, and only while, that is true', async () => {
  const page = await openChallenge({ budget: { actions: 2 } });
  const status = (): string => page.text(page.css('.challenge-line'));
  await kill(page, 'S1');
  expect(status()).not.toContain('No actions left');
  await page.run('kill s2');
  expect(status()).toBe('No actions left. Wait for the result, or start again.');
  await page.click('Pause');
  expect(status()).toBe('No actions left. Press Run to see the result, or start again.');

  await page.click('Start again');
  expect(status()).not.toContain('No actions left');
  await page.run('kill s2', 'kill s3', 'wait 10ms');
  expect(page.text()).toContain(CHALLENGE.solved);
  expect(page.text()).not.toContain('No actions left');
});

test('a challenge offers to read the learner’s first key and the latest one', async () => {
  const page = await openPage('?scene=lose-a-write&step=2&storage=memory');
  for (const key of ['joe', 'max', 'pam']) await page.click(`Write ${key}`);
  expect(page.texts('button', 'What you may do').filter((name) => name.startsWith('Read'))).toEqual(
    ['Read joe', 'Read pam'],
  );
});

test('a hand-in carries the name, hints and commands to another browser', async () => {
  const page = await openChallenge({ budget: { actions: 5 }, hints: ['A', 'B', 'C'] });
  await page.click('Show a hint');
  await page.run('kill s3', 'kill s2', 'wait 1s');
  await page.click('Hand in this attempt');
  await page.fill('Your name', 'Ada L');
  await page.click('Save a file to hand in');
  expect(page.downloads[0]?.name).toMatch(/^Ada-L-counting\./);

  await page.click('Copy the link to hand in');
  const teacher = await openPage(await page.clipboard());
  expect(teacher.text(/^Handed in:/)).toMatch(/^Ada L Solved.*Actions 2 of 5 Hints 1 of 3/);
  expect(teacher.texts('.handed-lines code')).toEqual(['kill s3', 'kill s2']);

  await teacher.click('Try it yourself');
  expect(headlineOf(teacher)).toBe(CHALLENGE.task);
});

test('each client’s buttons send its own requests, and only one rule is off at a time', async () => {
  const page = await openChallenge(
    { allow: ['kill', 'put', 'get', 'read'], rules: RULES },
    { clients: 2 },
  );
  await page.fill('Key', ' joe ');
  await page.fill('Value', '7');
  for (const name of ['c2: Write joe = 7', 'c1: Read joe', 'c2: Read both']) await page.click(name);
  expect(await lastCommands(page, 3)).toEqual(['c2: put joe 7', 'get joe', 'c2: read ann bob']);

  await page.click('Compare logs');
  await page.click('Vote once');
  expect(page.texts('.break-rules s')).toEqual(['Vote once']);
  expect(await lastCommands(page, 2)).toEqual([
    'mutate raft/vote-log off',
    'mutate raft/vote-once on',
  ]);

  await page.click('Start again');
  expect(await lastCommands(page)).toEqual(['put ann 100']);
});

test('a drill’s command line always allows queries, rejects forbidden verbs, and recalls its lines', async () => {
  const page = await openChallenge({ allow: ['kill', 'join'], budget: { actions: 3 } });
  expect(page.lab.status().speed).toBe(1_000_000);
  expect(page.texts('optgroup option')).toEqual([
    'store',
    'region',
    'operator show',
    'scheduler show',
    'join s4',
  ]);

  await page.fill('Pick a command', 'store');
  await page.click('Send');
  expect(page.text('Answer')).toMatch(/^» store .*s3/i);

  for (const line of ['pause s1', 'join s4']) {
    await page.fill('Command', line);
    await page.press('{Enter}');
  }
  expect(await lastCommands(page, 2)).toEqual(['put ann 100', 'join s4']);
  expect(page.texts('.budget')).toEqual(['1 of 3 actions']);
  expect(page.find('Command')).toHaveProperty('value', '');

  for (const key of ['Up', 'Up', 'Up', 'Down']) await page.press(`{Arrow${key}}`);
  expect(page.find('Command')).toHaveProperty('value', 'pause s1');
});

test('busy stores get buttons for more capacity in place of a command line', async () => {
  const allow = ['kill', 'transfer-leader', 'join'];
  const page = await openChallenge({ allow }, { config: { 'cpu.request-time': 10 } });
  expect([page.has('Command'), page.has('Split a Region')]).toEqual([false, false]);

  await page.click('Move a leader');
  expect(page.texts('.leader-moves .menu-item')).toEqual(['→ S2', '→ S3']);

  await page.click(/S1 → S3/);
  await page.click('Add a store');
  expect(await lastCommands(page, 2)).toEqual(['transfer-leader r1 s3 at s1', 'join s4']);
});

test('a drill offers each allowed command for the right stores, and shows PD’s refusal', async () => {
  const page = await openChallenge({ allow: ['kill', 'store', 'scheduler', 'unsafe'] });
  const offered = (word: string) => page.texts('option').filter((line) => line.includes(word));
  expect(offered('unsafe')).toEqual(['unsafe remove-failed-stores show']);
  expect(offered('config')).toEqual([]);

  await page.run('kill s2');
  expect(offered('s2')).toEqual([
    'scheduler add evict-leader-scheduler s2',
    'scheduler remove evict-leader-scheduler s2',
    'store delete s2',
    'store cancel-delete s2',
    'unsafe remove-failed-stores s2 --dry-run',
    'unsafe remove-failed-stores s2',
  ]);

  await page.fill('Pick a command', 'store delete s3');
  await page.click('Send');
  expect(page.text('What you may do')).toContain('S3 cannot be removed');
  expect(page.find('Command')).toHaveProperty('value', 'store delete s3');
});

test('a win stops time, names the rule that was off, and can be tried again', async () => {
  const page = await openChallenge({ rules: RULES });
  await page.click('Vote once');
  await page.run('kill s2', 'kill s3', 'wait 10ms');
  expect(page.texts('.challenge-because')).toEqual(['Rule off: Vote once']);
  expect(page.lab.status().playing).toBe(false);

  await page.run('wait 1s');
  await page.click('Show the winning moment');
  expect(page.has('Show the winning moment')).toBe(false);

  await page.click('Try it with another rule');
  expect(page.texts('.goals li')).toEqual(['S2, not yet', 'S3, not yet']);
});

test('two clients in a built-in challenge use the same key', async () => {
  const page = await openPage('?scene=read-old&storage=memory');
  for (const name of ['c2: Write ann = 200', 'c1: Read ann']) await page.click(name);
  expect(await lastCommands(page, 2)).toEqual(['c2: put ann 200', 'get ann']);
  expect(page.has('c1: Write ann = 300')).toBe(true);
});

test('a transfer occupies only its own client', async () => {
  const page = await openPage('?scene=leave-a-lock&step=99&storage=memory');
  await page.click(/^c2: Move/);
  expect((await lastCommands(page))[0]).toMatch(/^c2: move /);
  expect(page.all(/^c\d: Move/).map((each) => each.hasAttribute('disabled'))).toEqual([
    false,
    true,
  ]);
});
