// Builds the steps table of the Transactions view: picks the transactions and keys to show, and puts the rows in journal
// order. (transactions.md#the-table)

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { isEmptyKey } from '../../state/mvcc.ts';
import { isSetupOp } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';
import type { TxnStep } from '../../topics/attempts/attempt.ts';
import { txnHistoryOf } from '../../topics/attempts/attempts.ts';
import { fullHistory, type KeyHistory } from '../../topics/attempts/key-histories.ts';
import { newestOverlap, shownUnitsOf, type WorkUnit } from '../../topics/attempts/units.ts';
import { JUDGED_MAX, verdictOf, type SerialVerdict } from '../../topics/attempts/verdict.ts';
import { versionsNow } from '../../topics/transactions/key-lookup.ts';
import { nameWord, tsWord } from '../../topics/transactions/txn-words.ts';
import { incidentRows, type CommandPerspective } from './incident-rows.ts';
import { stackKeys, type KeyStack } from './key-stacks.ts';
import { newRow, type StepsRow } from './row.ts';
import { isStepwise, stepRows } from './step-rows.ts';
import { MODE_WORDS } from './step-words.ts';
import { plainWriteRows } from './plain-write-rows.ts';

export interface StepsTableOptions {
  /** Keys to show even if no transaction uses them. The last has the highest priority. */
  readonly keys?: readonly Bytes[];
  /** How many older transactions to show in addition to the newest. */
  readonly older?: number;
  /** Whether each step is expanded, by `TxnStep.n`. By default, only the newest is, and only if `isWorthUnfolding`. */
  readonly folds?: Readonly<Record<number, boolean>>;
  /** Shows only the newest group of overlapping transactions, without mentioning that earlier ones are hidden. */
  readonly isNewestOnly?: boolean;
  /** Shows only the transaction with this start timestamp, with its steps expanded. */
  readonly only?: number;
  /** Overrides the serializability verdict on the newest transactions. Null hides the verdict. */
  readonly verdict?: SerialVerdict | null;
  /** Rows for anything not in the journal, such as a schedule step that was never issued. */
  readonly extraRows?: readonly StepsRow[];
  readonly keysShown?: number;
  readonly perspectiveAt?: CommandPerspective;
}

export interface StepsTable {
  readonly clients: readonly NodeId[];
  readonly rows: readonly StepsRow[];
  readonly stacks: readonly KeyStack[];
  readonly hiddenKeys: number;
  readonly hiddenTransactions: number;
  readonly verdict: SerialVerdict | null;
}

const KEYS_SHOWN = 4;
/** The maximum number of steps to show per transaction. Older steps are left out. */
const STEPS_SHOWN = 60;

/** Builds the table. A `WorkUnit` is a transaction as the user sees it, and `isSetup` marks one that prepares data. */
export function stepsTable(world: World, now: Micros, options: StepsTableOptions = {}): StepsTable {
  const { only, older = 0, keysShown = KEYS_SHOWN } = options;
  const all = shownUnitsOf(world);
  const eligible = (options.isNewestOnly ? newestOverlap(all) : all).filter(
    ({ isSetup, attempts }) => !isSetup || attempts.some((attempt) => isUserScan(world, attempt)),
  );
  const units =
    only === undefined
      ? eligible.filter(
          ({ status }, index) => status === 'open' || index >= eligible.length - JUDGED_MAX - older,
        )
      : all.filter(({ attempts }) => attempts.some(({ startTs }) => startTs === only));
  const ranked = rankedKeys(world, units, options.keys ?? []);
  const keys = ranked.slice(0, keysShown).toSorted();
  const logged = txnHistoryOf(world).keys;
  const histories = new Map(keys.map((key) => [key, fullHistory(world, key, logged.get(key))]));
  const verdict = options.verdict === undefined ? verdictOf(world, all) : options.verdict;
  const anomalySteps = verdict?.type === 'wrong' ? verdict.anomaly.steps : [];
  const rows = rowsOf(world, units, histories, options).map((row) =>
    anomalySteps.includes(row.step ?? -1) && !row.isPart ? { ...row, isMarked: true } : row,
  );
  return {
    clients: [...new Set(['c1', 'c2', ...Object.keys(world.clients)])].toSorted(),
    ...stackKeys(world, now, histories, rows),
    hiddenKeys: ranked.length - keys.length,
    hiddenTransactions: eligible.length - units.length,
    verdict,
  };
}

/** Whether an attempt is a scan from the request form, which borrows an internal transaction's timestamp. */
const isUserScan = (world: World, { steps: [first] }: WorkUnit['attempts'][number]): boolean =>
  first?.does === 'scan' && !isSetupOp(world, first.op);

/** Ranks the keys to show: the newest step's, then those that several transactions use, then the most recent. */
function rankedKeys(world: World, units: readonly WorkUnit[], wanted: readonly Bytes[]): Bytes[] {
  const uses = units
    .flatMap((unit) =>
      unit.attempts.flatMap(({ steps }) => steps.map(({ n, keys }) => ({ n, keys, unit }))),
    )
    .toSorted((a, b) => b.n - a.n);
  const users = new Map<Bytes, Set<WorkUnit>>();
  for (const { keys, unit } of uses)
    for (const key of keys) users.set(key, (users.get(key) ?? new Set<WorkUnit>()).add(unit));
  const contested = [...users].flatMap(([key, each]) => (each.size > 1 ? key : []));
  const stored = versionsNow(world).flatMap((rows) => (isEmptyKey(rows) ? [] : rows.key));
  const newest = uses.find(({ keys }) => keys.length > 0)?.keys.slice(0, 2) ?? [];
  return [
    ...new Set([
      ...newest,
      ...wanted.slice(-1),
      ...contested,
      ...users.keys(),
      ...wanted.toReversed(),
      ...stored,
      ...world.samples.raw,
    ]),
  ];
}

function rowsOf(
  world: World,
  units: readonly WorkUnit[],
  histories: ReadonlyMap<Bytes, KeyHistory>,
  options: StepsTableOptions,
): StepsRow[] {
  const steps = units.flatMap(({ attempts }) =>
    attempts
      .flatMap((attempt) => attempt.steps.map((step) => ({ attempt, step })))
      .slice(-STEPS_SHOWN)
      .map(({ attempt, step }) => ({ step, ...stepRows({ world, histories, attempt, step }) })),
  );
  const others = [
    ...units.flatMap((unit) => startRow(world, unit)),
    ...incidentRows(world, units, [...histories.keys()], options.perspectiveAt),
    ...plainWriteRows(units, histories),
    ...(options.extraRows ?? []),
  ];
  const allUnfolded = inOrder([...others, ...steps.flatMap(({ unfolded }) => unfolded)]);
  const newestStepN = Math.max(...steps.map(({ step }) => step.n));
  const chosen = steps.flatMap(({ step, folded, unfolded, isSimple }): readonly StepsRow[] => {
    const first = allUnfolded.findIndex((row) => row.step === step.n);
    const together = allUnfolded.slice(first, first + unfolded.length);
    // Expand the step if something else happened in the middle of it, because a single row cannot show that.
    if (folded === null || together.some((row) => row.step !== step.n)) return unfolded;
    if (isSimple) return [folded];
    const isOpen =
      options.folds?.[step.n] ??
      (options.only !== undefined || (step.n === newestStepN && isWorthUnfolding(world, step)));
    return isOpen
      ? together.map((row, i) => (i === 0 ? { ...row, fold: 'open' } : row))
      : [{ ...folded, fold: 'closed' }];
  });
  return inOrder([...others, ...chosen]);
}

/** Whether to expand a step by default: it ran into a lock, or it is a commit that the user ran step by step. */
const isWorthUnfolding = (world: World, step: TxnStep): boolean =>
  step.parts.some(({ type }) => type === 'met') || isStepwise(world, step);

const inOrder = (rows: readonly StepsRow[]): StepsRow[] => rows.toSorted((a, b) => a.n - b.n);

function startRow(world: World, { name, client, n, mode, attempts }: WorkUnit): StepsRow[] {
  const startTs = attempts[0]?.startTs ?? null;
  if (name === '' || startTs === null) return [];
  const label =
    mode === 'none'
      ? t('{name} uses no transaction', { name: nameWord(name) })
      : t('{name} starts at {ts}', { name: nameWord(name), ts: tsWord(world, startTs) });
  const more = attempts.flatMap(({ steps }) => steps).length - STEPS_SHOWN;
  // Note the transaction's mode in its first row, because the column heading shows only the newest transaction's mode.
  const modeNote = mode === 'none' || mode === 'optimistic' ? undefined : MODE_WORDS[mode]()[0];
  const note =
    more > 0 ? t('{more, plural, one {# step} other {# steps}} left out', { more }) : modeNote;
  return [newRow({ type: 'start', n, client, txn: name, startTs, label, note })];
}
