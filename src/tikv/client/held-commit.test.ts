// Tests stepwise commits, which pause ("are held") at each step until the user continues. A trap is the related
// feature that kills the client at a chosen step.

import { expect, test } from 'vitest';
import {
  begin,
  ClientHarness,
  commit,
  del,
  get,
  insert,
  lock,
  intercept,
  put,
} from '../../testing/harness/drivers/client-harness.ts';
import { COMMIT_STEPS, type CommitStep } from './commit-step.ts';
import type { ClientRequest, TxnMode } from './request.ts';

const STEPWISE: ClientRequest = { type: 'commit', name: null, stepwise: true };
const KEYS = ['a', 'b', 'c'];

/** Client 1 has written three keys, and is about to commit. */
class Committer extends ClientHarness {
  op = 0;

  constructor(mode: TxnMode = {}, cuts = ['b', 'c']) {
    super(cuts);
    this.do(
      1,
      begin(mode),
      ...(mode.pessimistic ? [lock(...KEYS)] : []),
      ...KEYS.map((key) => put(key)),
    );
  }

  steps(type: 'client/commit-held' | 'client/trap-met' = 'client/commit-held'): CommitStep[] {
    return this.events.flatMap(({ event }) => (event.type === type ? [event.step] : []));
  }

  next(toEnd = false): void {
    this.clients[1]?.continueCommit(toEnd);
    this.run(50);
  }

  /** Steps the commit to `step`, or to its end if no step is given or the commit lacks that step. */
  stepTo(step?: CommitStep): this {
    this.op = this.begin(1, STEPWISE);
    this.run(50);
    for (const _ of COMMIT_STEPS) if (this.steps().at(-1) !== step) this.next();
    return this;
  }

  get result() {
    const values = KEYS.map((key) => this.value(key) ?? '-').join('');
    return { status: this.outcome(this.op)?.status, values, locks: Object.keys(this.locks()) };
  }
}

const COMMITTED = { status: 'ok', values: '111', locks: [] };
const ROLLED_BACK = { status: 'failed', values: '---', locks: [] };
const PATHS: readonly TxnMode[] = [{}, { asyncCommit: true }, { onePc: true }];
const MODES = PATHS.flatMap((mode): TxnMode[] => [mode, { ...mode, pessimistic: true }]);
const SHAPES = MODES.flatMap((mode) => [[], ['b', 'c']].map((cuts) => [mode, cuts] as const));

test.each(SHAPES)(
  '%j, split at %j: a stepwise commit pauses at the steps where a trap fires, after the same requests',
  (mode, cuts) => {
    const trappedSteps = COMMIT_STEPS.filter((step) => {
      const trapped = new Committer(mode, cuts);
      trapped.clients[1]?.setTrap(step);
      trapped.begin(1, commit);
      trapped.run(50);
      expect(new Committer(mode, cuts).stepTo(step).log).toEqual(trapped.log);
      return trapped.steps('client/trap-met').length > 0;
    });
    const held = new Committer(mode, cuts).stepTo();
    expect(held.steps()).toEqual(trappedSteps);
    expect(held.result).toEqual(COMMITTED);
  },
);

test.each(COMMIT_STEPS)('a split at %s repeats no step', (step) => {
  for (const mode of PATHS)
    for (const cuts of [[], ['b'], ['c']]) {
      const held = new Committer(mode, cuts).stepTo(step);
      held.split(cuts[0] === 'b' ? 'c' : 'b');
      for (const _ of COMMIT_STEPS) held.next();
      expect(held.steps()).toEqual(COMMIT_STEPS.filter((each) => held.steps().includes(each)));
      expect(held.result).toEqual(COMMITTED);
    }
});

test.each([
  [{}, 'between-locks', ROLLED_BACK],
  [{}, 'before-primary-commit', ROLLED_BACK],
  [{}, 'before-answer', COMMITTED],
  [{ asyncCommit: true }, 'between-locks', ROLLED_BACK],
  [{ asyncCommit: true }, 'before-answer', COMMITTED],
  [{ pessimistic: true }, 'between-locks', COMMITTED],
  [{ pessimistic: true }, 'before-primary-commit', COMMITTED],
  [{ pessimistic: true, asyncCommit: true }, 'between-locks', COMMITTED],
] as const)('%j, held at %s until a late reader comes, ends as %j', (mode, step, end) => {
  const held = new Committer(mode).stepTo(step);
  held.run(10_000);
  expect(held.callsOf('txn-heart-beat').length > 0).toBe('pessimistic' in mode);
  held.begin(2, begin());
  held.begin(2, get('a'));
  held.run(100);
  held.next(true);
  expect(held.result).toEqual(end);
});

test('a pessimistic commit that was held before its prewrites does not write expired locks', () => {
  const held = new Committer({ pessimistic: true }).stepTo('before-locks');
  held.run(10_500);
  held.next();
  held.do(2, begin(), get('a'));
  held.next(true);
  expect(held.result).toEqual(COMMITTED);
});

test('a conflict on the primary also ends the batches that were waiting for it', () => {
  const held = new Committer().stepTo('before-locks');
  held.write({ a: '2' });
  held.next();
  held.next();
  expect(held.steps()).toEqual(['before-locks']);
  expect(held.result).toEqual({ ...ROLLED_BACK, values: '2--' });
});

test('a uniqueness check that the primary waits for is not held', () => {
  const held = new Committer({ asyncCommit: true }, ['m', 'x']);
  held.do(1, ...['m', 'x', 'y'].flatMap((key) => [insert(key), del(key)]));
  const answer = { type: 'prewrite', minCommitTs: 0, onePcCommitTs: 0 } as const;
  held.do(1, get('z'));
  held.split('y');
  held.meddle = intercept('prewrite', 'm', { answer });
  expect(held.stepTo().result).toEqual(COMMITTED);
});

test('a commit without writes has no step', () => {
  expect(new ClientHarness().do(1, begin(), get('a'), STEPWISE).status).toBe('ok');
});

test.each(['between-locks', 'before-primary-commit'] as const)(
  'setting a trap at %s keeps the commit held, and the trap fires when it continues',
  (step) => {
    const held = new Committer().stepTo('between-locks');
    held.clients[1]?.setTrap(step);
    held.run(50);
    expect(held.result.locks).toEqual(['a']);
    held.next();
    expect(held.steps('client/trap-met')).toEqual([step]);
    expect(held.steps().at(-1)).toBe('between-locks');
  },
);

test('secondaries stay held through later transactions, until another commit is held', () => {
  const held = new Committer().stepTo('before-secondary-commit');
  held.do(1, begin(), put('x'), commit, begin(), put('y'));
  expect(held.result.locks).toEqual(['b', 'c']);
  held.stepTo('before-locks');
  expect(held.result).toEqual({ ...COMMITTED, status: undefined });
  held.next(true);
  expect(held.value('y')).toBe('1');
});

test('with mutation M21, the secondaries commit while the primary is held', () => {
  const held = new Committer();
  held.broken.rules = ['mut:M21'];
  expect(held.stepTo('before-primary-commit').result.values).toBe('-11');
});
