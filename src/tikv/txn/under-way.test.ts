// Tests reads while batches are in flight. Every result must agree with the final records. That is what max_ts and the
// lock table are for, and the test fails if either is removed.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { getRequest, mutation, prewriteRequest } from '../../testing/model/must-store.ts';
import { ScheduledStore } from '../../testing/model/scheduled-store.ts';
import { MvccReader } from '../mvcc/reader.ts';

type Kind = 'one-phase' | 'async' | 'two-phase';

interface Step {
  readonly action: 'begin' | 'read' | 'apply' | 'go-on';
  readonly key: string;
  readonly kind: Kind;
  readonly n: number;
}

const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.record({
    action: fc.constantFrom('begin', 'read', 'read', 'apply', 'go-on'),
    key: fc.constantFrom('a', 'b'),
    kind: fc.constantFrom('one-phase', 'async', 'two-phase'),
    n: fc.nat({ max: 5 }),
  }),
  { maxLength: 50 },
);

/** Single-key transactions, readers, and a store whose batches are applied late and in any order. */
class World {
  /** One latch for all keys, so that a prewrite may have to wait while others read its key. */
  readonly store = new ScheduledStore({ latchSlots: 1 });
  readonly reads: { readonly key: string; readonly ts: number; readonly value: string | null }[] =
    [];
  readonly txns: {
    readonly key: string;
    readonly kind: Kind;
    readonly startTs: number;
    readonly cookie: number | null;
    isOver: boolean;
  }[] = [];
  tso = 0;

  step({ action, key, kind, n }: Step): void {
    const { store } = this;
    if (action === 'apply') {
      const one = store.proposed[n % Math.max(1, store.proposed.length)];
      if (one !== undefined) store.apply(one.id);
    } else if (action === 'read') {
      const ts = ++this.tso;
      const answer = store.answers.get(store.submit(getRequest(key, ts)) ?? 0);
      if (answer?.type === 'get') this.reads.push({ key, ts, value: answer.value });
    } else if (action === 'begin') this.#begin(key, kind);
    else this.#commitOne(n);
  }

  #begin(key: string, kind: Kind): void {
    const startTs = ++this.tso;
    const cookie = this.store.submit(
      prewriteRequest({
        primary: key,
        startTs,
        mutations: [mutation('Put', key, { value: `${startTs}` })],
        tryOnePc: kind === 'one-phase',
        useAsyncCommit: kind === 'async',
      }),
    );
    this.txns.push({ key, kind, startTs, cookie, isOver: kind === 'one-phase' });
  }

  /** Commits one of the transactions whose prewrite has finished. */
  #commitOne(n: number): void {
    const ready = this.txns.filter(
      ({ isOver, cookie }) => !isOver && this.store.answers.get(cookie ?? 0)?.type === 'prewrite',
    );
    const txn = ready[n % Math.max(1, ready.length)];
    if (txn === undefined) return;
    txn.isOver = true;
    const answer = this.store.answers.get(txn.cookie ?? 0);
    const minCommitTs = answer?.type === 'prewrite' ? answer.minCommitTs : 0;
    const commitTs = txn.kind === 'async' ? minCommitTs : ++this.tso;
    this.store.submit({ type: 'commit', keys: [txn.key], startTs: txn.startTs, commitTs });
  }

  /** Finishes all transactions, and counts the earlier reads that disagree with the final data. */
  contradicted(): number {
    this.store.applyAll();
    for (let n = 0; n < this.txns.length; n++) this.#commitOne(0);
    this.store.applyAll();
    const reader = new MvccReader(this.store.engine);
    return this.reads.filter(({ key, ts, value }) => reader.getValue(key, ts) !== value).length;
  }
}

function play(list: readonly Step[], sabotage: (world: World) => void = () => {}): number {
  const world = new World();
  for (const step of list) {
    sabotage(world);
    world.step(step);
  }
  return world.contradicted();
}

test('every read agrees with the final records', async () => {
  await fc.assert(
    fc.property(steps, (list) => {
      expect(play(list)).toBe(0);
    }),
    { numRuns: 400 },
  );
});

async function expectContradiction(sabotage: (world: World) => void): Promise<void> {
  const agrees = fc.property(steps, (list) => play(list, sabotage) === 0);
  await expect(fc.assert(agrees, { numRuns: 2000, seed: 1 })).rejects.toThrow('Counterexample');
}

test('without max_ts a commit lands below a read', async () => {
  await expectContradiction(({ store }) => (store.broken = ['mut:M27']));
});

test('without the lock table a read passes a commit that is under way', async () => {
  await expectContradiction(({ store }) => store.concurrency.lockTable.clear());
});

test('without lock checks, a read disagrees with the final records', async () => {
  await expectContradiction(({ store }) => (store.broken = ['mut:M20']));
});
