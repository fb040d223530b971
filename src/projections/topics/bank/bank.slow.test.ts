// Tests the bank's narration of transfers between two accounts on the real engine, with one sentence per phase.

// @ci
import { expect, test } from 'vitest';
import type { JournalRecord } from '../../../sim/record.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { transferInFocus } from './account-words.ts';
import { transferPrompt, narrateKeys } from '../../explanations/narrator/accounts.ts';
import { narrate } from '../../explanations/narrator/narrate.ts';
import { textOfParts } from '../wording/line.ts';
import { explainEvent } from '../../explanations/events/explain-event.ts';
import { foldRecord } from '../../fold/fold.ts';
import { newWorld } from '../../state/world.ts';
import { clientCard } from '../../pictures/cluster/client-card.ts';
import { txnNotes } from '../../pictures/cluster/txn-notes.ts';
import { txnWork } from '../../pictures/cluster/txn-work.ts';
import { replicaKey } from '../../pictures/cluster/replica-keys.ts';
import { leaderOf } from '../cluster/selectors.ts';
import { regionOfKey } from '../transactions/key-lookup.ts';
import { bankOf } from './bank.ts';
import { txnStages } from '../transactions/stages.ts';

type Lab = Awaited<ReturnType<typeof labOf>>;

const KEYS = ['ann', 'bob'];
const SETTINGS = { 'network.jitter': 0, 'disk.fsync-jitter': 0 } as const;

const reason = ({ world, conductor }: Lab): string | null =>
  narrateKeys(world, conductor.now, KEYS)?.then ?? null;

const lastCardStep = ({ world }: Lab, client: string): string | undefined =>
  clientCard(world, client, world.at).steps.at(-1)?.words;

/** The newest transaction's stages, with `!` at the commit point. */
const stages = ({ world }: Lab): string[] =>
  txnStages(world, world.transactions.list.at(-1)!).map(
    ({ kind, keys, decides }) => `${kind} ${keys.join(' ')}${decides ? '!' : ''}`,
  );

/** The longest text on the leader's tile for a key. */
function tileText({ world }: Lab, key: string): string {
  const leader = leaderOf(world, regionOfKey(world, key) ?? 0);
  if (leader === null) return '';
  const name = { space: 'txn', key } as const;
  const { state } = replicaKey(world, leader, name, world.at);
  const { role, news } = txnNotes(world, world.at, leader, { ...name, state, outcome: null });
  return [role[0], news[0]].join('; ');
}

/** Starts a cluster with two accounts, which are in different Regions if `isSplit`. */
async function bank(isSplit: boolean, records: JournalRecord[] = []) {
  const lab = await labOf(3, { clients: 2, settings: SETTINGS }, (more) => records.push(...more));
  const open = ['begin as open', 'put ann 100', 'put bob 100', 'commit open'];
  await runAll(lab, ["wait until {leader('r1')}", ...open, 'wait until {quiet()}']);
  if (isSplit)
    await runAll(lab, ['split bob --txn', 'wait 2s', 'read ann bob', 'c2: read ann bob']);
  await runAll(lab, ['wait 1s']);
  const now = () => bankOf(lab.world, lab.conductor.now, KEYS);
  const headline = () => narrateKeys(lab.world, lab.conductor.now, KEYS)?.what ?? '';
  /** Collects each distinct sentence while `ms` milliseconds pass. */
  const watch = async (ms: number, currentText = headline): Promise<string[]> => {
    const texts = [currentText()];
    for (let i = 0; i < ms; i += 10) {
      await lab.pass(10_000);
      if (texts.at(-1) !== currentText()) texts.push(currentText());
    }
    return texts;
  };
  return { lab, now, watch, headline };
}

test('during a transfer across two Regions, the stored total is briefly less than a read returns', async () => {
  const { lab, now, watch, headline } = await bank(true);
  const { world } = lab;
  expect(transferPrompt(world, world.at, KEYS, narrate(world, world.at).kind)).toBe(
    'Two accounts, 200 in all. Move some money.',
  );
  await runAll(lab, ['move 30 ann bob']);
  const sums = new Set<string>();
  const reasons = new Set<string | null>();
  const headlines = await watch(1200, () => {
    const { stored, read } = now();
    sums.add(`${stored} ${read}`);
    reasons.add(reason(lab));
    return headline();
  });
  expect(headlines).toEqual([
    '',
    'First, c1 reads both balances.',
    'c1 locks ann and bob.',
    'Both keys are locked.',
    'It is committed. bob is still locked.',
    'Both changed. No money is lost.',
  ]);
  expect([...sums]).toEqual(['200 200', '170 200']);
  expect([...reasons]).toContain(
    'Committing ann decided it all. A read that finds bob locked asks ann, and gets the new value.',
  );
  expect(tileText(lab, 'ann')).toBe('primary: decides for all; committed · was 100');
  expect(stages(lab)).toEqual(['read ann bob', 'prewrite ann bob', 'commit ann!', 'finish bob']);
  await runAll(lab, ['c2: read ann bob', 'wait 1s']);
  expect(lastCardStep(lab, 'c2')).toBe('ann = 70, bob = 130');
});

test('a reader’s card has the values that it got, and the writer’s says who finished its commit', async () => {
  const { lab } = await bank(true);
  await runAll(lab, ['kill c1 at before-secondary-commit', 'move 30 ann bob', 'wait 5s']);
  expect(tileText(lab, 'bob')).toBe('lock says: ask ann; locked by A · counts as 130');
  await runAll(lab, ['c2: begin', 'c2: get ann', 'c2: get bob', 'wait 2s']);
  expect(lastCardStep(lab, 'c2')).toBe('Read ann = 70 and bob = 130');
  expect(lastCardStep(lab, 'c1')).toBe('Commit bob: c2 helped');
});

test('a transaction that is run by hand has only the steps that it takes', async () => {
  const { lab } = await bank(false);
  await runAll(lab, ['begin', 'put ann 1', 'wait 1s']);
  expect(stages(lab)).toEqual(['prewrite ann', 'commit ann!']);
  await runAll(lab, ['c2: begin', 'c2: get bob', 'c2: put ann 2', 'wait 1s']);
  await runAll(lab, ['commit', 'wait 1s', 'c2: commit', 'wait 1s']);
  expect(stages(lab)).toEqual(['read bob', 'prewrite ann', 'commit ann!']);
});

test('in one Region both keys are locked by one entry, and committed by one', async () => {
  const { lab, watch } = await bank(false);
  await runAll(lab, ['move 30 ann bob']);
  expect(await watch(1200)).not.toContain('It is committed. bob is still locked.');
  expect(stages(lab)).toEqual(['read ann bob', 'prewrite ann bob', 'commit ann bob!']);
});

test('of two concurrent transfers, the second waits and retries, and no money is lost', async () => {
  const { lab, now, watch } = await bank(true);
  await runAll(lab, ['move 30 ann bob', 'wait 40ms', 'c2: move 30 ann bob']);
  const headlines = await watch(3000);
  expect(headlines.join('\n')).toMatch(/\w+ waits for \w+’s lock on \w+/);
  expect(headlines.at(-1)).toBe('Both changed. No money is lost.');
  expect(now().accounts.map(({ stored }) => stored)).toEqual(['40', '160']);
});

const DEATHS = [
  ['before-locks', 'c1 died before anything was locked', 'free free', '100 100'],
  ['between-locks', 'c1 died and left ann locked', 'locked free', '100 100'],
  ['before-primary-commit', 'c1 died and left ann and bob locked', 'locked locked', '100 100'],
  ['before-answer', 'c1 died after the commit point', 'committed locked', '70 130'],
  ['before-secondary-commit', 'c1 died after the commit point', 'committed locked', '70 130'],
] as const;

test('locks that were taken by hand hold no value, and show who waits for whom', async () => {
  const { lab, now, headline } = await bank(false);
  await runAll(lab, ['begin pessimistic as A', 'c2: begin pessimistic as B', 'wait 200ms']);
  await runAll(lab, ['lock ann &', 'c2: lock bob &', 'wait 500ms']);
  expect(headline()).toBe('A holds the lock on ann.');
  expect(now().accounts.map(({ state, other }) => [state, other])).toEqual([
    ['locked', null],
    ['locked', null],
  ]);
  await runAll(lab, ['lock bob &', 'wait 300ms']);
  expect([lastCardStep(lab, 'c1'), tileText(lab, 'bob')]).toEqual([
    'Lock bob: waits for B',
    'primary: decides for all; locked by B',
  ]);
});

test.each(DEATHS)('c1 dies %s: %s', async (step, says, left, then) => {
  const { lab, now, headline } = await bank(true);
  await runAll(lab, [`kill c1 at ${step}`, 'move 30 ann bob', 'wait 1500ms']);
  expect(headline()).toContain(says);
  // The timeline marks when the client actually died, not just the click that scheduled its death.
  expect(lab.world.timeline.faults.at(-1)?.at).toBe(now().tellers[0]?.deadSince);
  const { accounts } = now();
  expect(accounts.map(({ state }) => state).join(' ')).toBe(left);
  expect(accounts.map(({ read }) => read).join(' ')).toBe(then);
  expect(now().transfers.at(-1)?.killedAt).toBe(step);
  if (left.endsWith('locked'))
    expect(tileText(lab, 'bob')).toMatch(
      now().transfers.at(-1)?.committedAt
        ? /^lock says: ask ann; locked by A · counts as 130$/
        : /^lock says: ask ann; locked by A · expires in \d s$/,
    );
  // A later reader cleans up, and finds the predicted balances.
  await runAll(lab, ['wait 4s', 'c2: read ann bob', 'wait 2s']);
  expect(
    now()
      .accounts.map(({ stored }) => stored)
      .join(' '),
  ).toBe(then);
  expect(now().accounts.some(({ state }) => state === 'locked' || state === 'expired')).toBe(false);
});

/** Returns all the text that the bank view currently shows, in the picture and in the panel. */
function visibleText(lab: Lab, keys: readonly string[] = KEYS): string {
  const { world } = lab;
  const shown = bankOf(world, lab.conductor.now, keys);
  const { what, then } = narrateKeys(world, lab.conductor.now, keys) ?? {};
  return [
    what,
    then,
    ...keys.map((key) => tileText(lab, key)),
    ...shown.transfers.flatMap((txn) => {
      const { doing, steps } = txnWork(world, txn);
      return [`${txn.client} ${doing}`, ...steps.map(({ words }) => words)];
    }),
  ].join('\n');
}

/** Returns the event list's text for these records. */
function linesOf(records: readonly JournalRecord[]): string {
  const world = newWorld();
  return records
    .map((record) => {
      foldRecord(world, record);
      return textOfParts(explainEvent(world, record)?.parts ?? []);
    })
    .join('\n');
}

const TWO_PHASE_WORDING =
  /decides for|decided it all|will decide|ann is (not )?committed|ann was (never )?committed|Only ann/;

test('an async commit is decided by all its locks, and whoever recovers it only reads', async () => {
  const records: JournalRecord[] = [];
  const { lab, watch } = await bank(true, records);
  await runAll(lab, ['kill c1 at before-answer', 'move 30 ann bob async']);
  const texts = await watch(1000, () => visibleText(lab));
  await runAll(lab, ['c2: begin as C', 'c2: get ann', 'c2: get bob']);
  const later = await watch(4000, () => visibleText(lab));
  expect([...texts, ...later].join('\n')).not.toMatch(TWO_PHASE_WORDING);
  expect(later.join('\n')).not.toMatch(/(c2|Both clients) moves? |A writer has to wait/);
  expect(later.at(-1)).toContain('Every key was locked, so the transfer was committed.');
  const [txn] = bankOf(lab.world, lab.world.at, KEYS).transfers;
  expect(txn?.met[0]?.at).toBeGreaterThan(txn!.keys[0]!.expiresAt!);
  const lines = linesOf(records);
  expect(lines).toContain('committed bob: every key of A was locked');
  expect(lines).not.toContain('the primary of A is committed');
});

test.each(['async', 'pessimistic async'])('%s: the last lock is the commit point', async (mode) => {
  const { lab, now } = await bank(true);
  await runAll(lab, ['kill c1 at before-answer', `move 30 ann bob ${mode}`, 'wait 1500ms']);
  const txn = transferInFocus(now());
  expect(txn?.committedAt).not.toBeNull();
  expect(stages(lab).slice(1)).toEqual(['prewrite ann bob!', 'finish ann bob']);
});

test('a one-phase commit has no locks and no primary', async () => {
  const { lab, watch } = await bank(false);
  await runAll(lab, [
    'move 30 ann bob 1pc',
    "wait until {seen('client/txn-prewriting', e => e.path == '1pc')}",
  ]);
  const texts = await watch(600, () => visibleText(lab));
  expect(texts.join('\n')).not.toMatch(/decides for|[Ll]ocks (ann|bob)|Each lock|’s lock|primary/);
});

test('with a rule off, the bank does not claim that the total holds', async () => {
  const { lab, now, headline } = await bank(true);
  await runAll(lab, ['mutate M20 on', 'kill c1 at before-answer', 'move 30 ann bob', 'wait 1s']);
  expect(now()).toMatchObject({ read: 170, isWrong: true });
  expect(reason(lab)).toBe(
    'Reads ignore locks now. A read takes the old value of bob, although A is committed.',
  );
  await runAll(lab, ['mutate M20 off', 'mutate M23 on', 'wait 4s', 'c2: read ann bob', 'wait 1s']);
  expect(now()).toMatchObject({ stored: 170, isWrong: true });
  expect(headline()).toBe('Only part of A took effect.');
  expect(reason(lab)).toMatch(/^ann is committed without the rest of A/);
  expect(visibleText(lab)).not.toMatch(/had to follow|asked ann/);
});

test('readers that ignore locks are not said to clean up', async () => {
  const { lab } = await bank(true);
  await runAll(lab, ['mutate M20 on', 'kill c1 at between-locks', 'move 30 ann bob', 'wait 1s']);
  expect(reason(lab)).toContain('no reader will clean up');
});

test('keys that hold no numbers are not called accounts', async () => {
  const { lab, watch } = await bank(false);
  const doctors = ['amy', 'ben'];
  await runAll(lab, ['begin', 'put amy on', 'put ben on', 'commit', 'wait 1s']);
  const texts = await watch(1, () => visibleText(lab, doctors));
  await runAll(lab, ['begin', 'get amy', 'get ben', 'put amy off', 'put ben on', 'commit']);
  texts.push(...(await watch(1200, () => visibleText(lab, doctors))));
  expect(texts.join('\n')).not.toMatch(/account|money|transfer|total|adds? up|move/i);
});
