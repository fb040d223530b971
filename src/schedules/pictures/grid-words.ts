// The text of the grids that show a schedule's result for every order and every crash.

import { paragraph, t } from '../../language/translate.ts';
import type { Wording } from '../../projections/explanations/narrator/narration.ts';
import { listed, nodeName, shown } from '../../projections/state/format.ts';
import type { Mode } from '../../sim/mark.ts';
import type { CommitStep } from '../../tikv/client/commit-step.ts';
import type { OrderList } from '../notation/orders.ts';
import { nameOfTxn } from '../notation/schedule.ts';
import type { ScheduleCrash, CrashPoint, CrashResult, CrashVictim } from '../runs/crashes.ts';
import type { OrderOutcome } from '../runs/outcome.ts';
import type { FastPath } from '../runs/prepared-cluster.ts';

export const MODE_TITLES: Readonly<Record<Mode, () => string>> = {
  none: () => t('No transactions'),
  'read-committed': () => t('Read committed'),
  optimistic: () => t('Optimistic'),
  pessimistic: () => t('Pessimistic'),
  'lock-reads': () => t('Lock reads too'),
};

export const OUTCOME_WORDS: Readonly<Record<OrderOutcome, () => string>> = {
  right: () => t('as if one ran first'),
  waited: () => t('one waits'),
  failed: () => t('one fails'),
  wrong: () => t('wrong result'),
};

export type OutcomeCounts = Readonly<Record<OrderOutcome, number>>;

export function countOutcomes(outcomes: readonly (OrderOutcome | undefined)[]): OutcomeCounts {
  const counts = { right: 0, waited: 0, failed: 0, wrong: 0 };
  for (const outcome of outcomes) if (outcome !== undefined) counts[outcome] += 1;
  return counts;
}

/** The largest number of orders that is shown exactly. Larger totals are shown as "over" this number. */
const EXACT_MAX = 1e12;

export const ordersTitle = ({ total, orders, isSample }: OrderList): string =>
  isSample
    ? t('{count, number} of {isExact, select, true {} other {over }}{total, number} orders', {
        count: orders.length,
        isExact: total <= EXACT_MAX,
        total: Math.min(total, EXACT_MAX),
      })
    : t('{count, plural, one {The only order} other {All # orders}}', { count: total });

/**
 * Summarizes how many orders gave a wrong result, failed or waited. For a sample, it never says that none are wrong.
 */
export function countWords(
  { wrong, failed, waited }: OutcomeCounts,
  isSample: boolean,
): readonly [verdict: string, ...costs: string[]] {
  const sampled = t('{count, number} wrong in the sample', { count: wrong });
  const exact = wrong === 0 ? t('None wrong') : t('{count, number} wrong', { count: wrong });
  return [
    isSample ? sampled : exact,
    ...(failed > 0 ? [t('{count, number} with a failure', { count: failed })] : []),
    ...(waited > 0 ? [t('{count, number} with a wait', { count: waited })] : []),
  ];
}

const COMMIT_POINTS: Readonly<Record<CommitStep, () => string>> = {
  'before-locks': () => t('Before the prewrites'),
  'between-locks': () => t('Between the prewrites'),
  'before-primary-commit': () => t('Before the primary’s commit'),
  'before-answer': () => t('After the primary’s commit'),
  'before-secondary-commit': () => t('Before the other commits'),
};

/** The points that need another name where no commit of the primary decides the transaction. */
const FAST_POINTS: Readonly<Record<FastPath, Partial<typeof COMMIT_POINTS>>> = {
  async: {
    'before-answer': () => t('After the prewrites'),
    'before-secondary-commit': () => t('Before the commits'),
  },
  '1pc': {
    'before-locks': () => t('Before its one request'),
    'before-answer': () => t('After its one request'),
  },
};

export const pathWords = (path: FastPath): string =>
  path === 'async'
    ? t('These transactions use async commit: each is committed once all its keys are locked.')
    : t('These transactions use one-phase commit, so all keys share one Region.');

export const pointWords = (point: CrashPoint): string =>
  point.type === 'commit'
    ? ((point.path && FAST_POINTS[point.path][point.step]) ?? COMMIT_POINTS[point.step])()
    : t('{done, plural, =0 {Before the first write} other {After write #}}', { done: point.done });

export function victimWords(victim: CrashVictim): string {
  if (victim.type === 'leader') return t('The leader of {key}', { key: shown(victim.key) });
  return victim.type === 'pd' ? nodeName('pd1') : t('The client');
}

export const LEFT_WORDS: Readonly<Record<CrashResult['left'], () => string>> = {
  all: () => t('all (context: of a transaction’s writes)'),
  nothing: () => t('nothing (context: of a transaction’s writes)'),
  half: () => t('half'),
};

export const noCrashWords = (txn: number): string =>
  t('{name} commits no write in this order and mode, so a crash has nothing to interrupt.', {
    name: nameOfTxn(txn),
  });

/** Says how many crashes leave the transaction partly applied. Returns null until every crash has been simulated. */
export function halvesWords({
  txn,
  squares,
}: {
  readonly txn: number;
  readonly squares: readonly (readonly (CrashResult | undefined)[])[];
}): string | null {
  const all = squares.flat();
  if (all.length === 0 || all.includes(undefined)) return null;
  return t(
    '{count, plural, =0 {No crash leaves} one {# crash leaves} other {# crashes leave}} half of {name}.',
    { count: all.filter((square) => square?.left === 'half').length, name: nameOfTxn(txn) },
  );
}

export function crashWords(
  { txn, point, victim }: ScheduleCrash,
  { left, answer, killed, read, stillLocked }: CrashResult,
): Wording {
  const name = nameOfTxn(txn);
  const values = read.map(([key, value]) =>
    value === null
      ? t('no {key}', { key: shown(key) })
      : `${shown(key)}\u00a0=\u00a0${shown(value)}`,
  );
  const node = victim.type === 'client' ? t('{name}’s client', { name }) : nodeName(killed);
  return {
    what: t(
      '{node} dies, and {left, select, all {all of {name} survives} half {half of {name} stays} other {nothing of {name} is left}}.',
      { node, left, name },
    ),
    then: paragraph([
      point.type === 'gap' && left === 'half'
        ? t('Each write committed alone, so nothing takes the earlier ones back.')
        : null,
      t(
        '{answer, select, committed {The client heard that it committed} failed {The client heard that it failed} other {The client never learned the outcome}}.',
        { answer },
      ),
      t('Afterward, the reader R got {values}.', { values: listed(values) }),
      stillLocked.length === 0
        ? null
        : t(
            'R already knew the outcome at {keys}, so it left that lock for a later client to remove.',
            { keys: listed(stillLocked.map(shown)) },
          ),
    ]),
  };
}
