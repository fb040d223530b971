// Detects from a run's journal whether an outcome, such as a split vote, happened. The Odds screen does this for every
// rerun, so each watcher does only the work that its outcome needs.

import { evaluate, isTrue } from '../../../base/expression-interpreter.ts';
import type { Expression } from '../../../base/expression.ts';
import { placedMistakeWords } from '../../../lab/conditions/evaluation.ts';
import { JournalTail } from '../../../lab/conditions/journal-tail.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { worldOnDisks } from '../../../projections/fold/world-on-disks.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import { newWorld, type World } from '../../../projections/state/world.ts';
import { allJudges, InvariantMonitor } from '../../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { ClusterStart } from '../../../sim/recording.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import {
  BEFORE_BOOT,
  BEFORE_REGION,
  electorateAfter,
  reachAfter,
  reachesMajority,
  type Electorate,
  type Reachability,
} from './reach.ts';
import {
  conditionVocabulary,
  type FailedOpOutcome,
  type RunOutcome,
  type SplitVoteOutcome,
  type ElectedOutcome,
} from './outcome.ts';
import { meaningsOfEdition } from '../../../lab/dialects/meanings.ts';
import type { Dialect } from '../../../projections/state/dialect.ts';

export type WatchResult = Read<{ readonly holds: boolean }>;

export interface OutcomeWatcher {
  /** The result, or null while the rest of the run can still change it. */
  readonly known: boolean | null;
  take(records: readonly JournalRecord[]): void;
  copy(): OutcomeWatcher;
  /** Evaluates the outcome at the end of the run. If omitted, an outcome that is still unknown counts as not having happened. */
  atEnd?(now: Micros): WatchResult;
}

export const resultOf = (watcher: OutcomeWatcher, now: Micros): WatchResult =>
  watcher.atEnd?.(now) ?? { ok: true, holds: watcher.known === true };

/** Creates a watcher whose state is a few plain fields. `update` must replace them rather than mutate their values. */
function watcherOf<State extends Pick<OutcomeWatcher, 'known'>>(
  state: State,
  update: (state: State, record: JournalRecord) => void,
): OutcomeWatcher {
  return {
    get known() {
      return state.known;
    },
    take: (records) => records.forEach((record) => update(state, record)),
    copy: () => watcherOf({ ...state }, update),
  };
}

const UNKNOWN: { known: boolean | null } = { known: null };

/** Whether the store that wrote this record stops being a candidate of the Region, if it was one. */
const retires = ({ event }: JournalRecord, region: RegionId): boolean =>
  (event.type === 'raft/became-follower' || event.type === 'raft/became-pre-candidate') &&
  event.region === region;

/**
 * Tracks the latest term, so that a late candidacy in a term that began before `since` is not seen as a new election.
 * Reruns fold no `World`, so it also tracks the stores that are `standing`. As in Why, only candidates that stand at the
 * same time and can each reach a majority split the vote. A watcher that starts in mid-run gets what is known `before`.
 */
export function voteWatcher(
  { region, since }: SplitVoteOutcome,
  before: { reach: Reachability; electorate: Electorate } = {
    reach: BEFORE_BOOT,
    electorate: BEFORE_REGION,
  },
): OutcomeWatcher {
  const start = { term: 0, hasBegun: false, isContested: false, standing: [] as NodeId[] };
  return watcherOf({ ...UNKNOWN, ...start, ...before }, (state, record) => {
    const { at, id, event } = record;
    const reach = reachAfter(state.reach, record);
    if (reach !== state.reach)
      state.standing = state.standing.filter((store) => reach.running.includes(store));
    if (retires(record, region)) state.standing = state.standing.filter((it) => it !== id.node);
    state.reach = reach;
    state.electorate = electorateAfter(state.electorate, region, record);
    if (event.type !== 'raft/became-candidate' && event.type !== 'raft/became-leader') return;
    if (event.region !== region || event.term < state.term || state.known !== null) return;
    const canWin = (store: NodeId): boolean => reachesMajority(reach, store, state.electorate);
    if (!state.hasBegun) {
      state.hasBegun = at >= since && event.term > state.term;
      state.term = event.term;
    } else if (event.term > state.term) state.known = state.isContested;
    else if (event.type === 'raft/became-leader') state.known = false;
    else state.isContested ||= canWin(id.node) && state.standing.some(canWin);
    if (state.hasBegun && canWin(id.node)) state.standing = [...state.standing, id.node];
  });
}

const winWatcher = ({ region, since, store }: ElectedOutcome): OutcomeWatcher =>
  watcherOf({ ...UNKNOWN }, (state, { at, id, event }) => {
    if (event.type === 'raft/became-leader' && event.region === region && at >= since)
      state.known ??= id.node === store;
  });

/** `ops` lists the operations that were requested at the same instant as the watched one. */
const operationWatcher = ({ at: requestedAt, rank }: FailedOpOutcome): OutcomeWatcher =>
  watcherOf({ ...UNKNOWN, ops: [] as readonly (number | null)[] }, (state, { at, event }) => {
    if (at === requestedAt && event.type === 'command/given' && event.command.type === 'request')
      state.ops = [...state.ops, event.op];
    if (event.type === 'client/op-ended' && event.op === state.ops[rank])
      state.known = event.outcome.status !== 'ok';
  });

class InvariantWatcher implements OutcomeWatcher {
  known: true | null = null;
  readonly #name: string | null;
  readonly monitor: InvariantMonitor;

  constructor(name: string | null) {
    this.#name = name;
    this.monitor = new InvariantMonitor(
      allJudges().filter((judge) => name === null || judge.name === name),
    );
  }

  take(records: readonly JournalRecord[]): void {
    if (this.monitor.observe(records).length > 0) this.known = true;
  }

  copy(): InvariantWatcher {
    const copy = new InvariantWatcher(this.#name);
    copy.known = this.known;
    copy.monitor.loadCopy(this.monitor.save());
    return copy;
  }
}

class ConditionWatcher implements OutcomeWatcher {
  readonly known = null;
  readonly #expression: Expression;
  /** The cluster state and the invariant watcher. Each is null unless the condition needs it. */
  readonly #world: World | null;
  readonly #invariants: InvariantWatcher | null;
  readonly #journal = new JournalTail();
  readonly #dialect: Dialect;

  constructor(
    expression: Expression,
    dialect: Dialect,
    world: World | null,
    invariants: InvariantWatcher | null,
  ) {
    this.#dialect = dialect;
    this.#expression = expression;
    this.#world = world;
    this.#invariants = invariants;
  }

  take(records: readonly JournalRecord[]): void {
    for (const record of records) {
      if (this.#world !== null) foldRecord(this.#world, record);
      this.#journal.take(record);
    }
    this.#invariants?.take(records);
  }

  copy(): OutcomeWatcher {
    const copy = new ConditionWatcher(
      this.#expression,
      this.#dialect,
      this.#world && keepWorld(this.#world),
      this.#invariants?.copy() ?? null,
    );
    copy.#journal.load(this.#journal.save());
    copy.#journal.recall(this.#journal);
    return copy;
  }

  atEnd(now: Micros): WatchResult {
    const world = { ...(this.#world ?? newWorld()), dialect: this.#dialect };
    const context = { world, journal: this.#journal, now: () => now };
    const verdicts = () => this.#invariants?.monitor.verdicts() ?? [];
    const found = evaluate(this.#expression, conditionVocabulary(context, verdicts));
    return found.ok
      ? { ok: true, holds: isTrue(found.value) }
      : refuse(placedMistakeWords(found.problem), 'bad-expression');
  }
}

/** The condition functions that do not read the cluster state. */
const WITHOUT_WORLD = new Set(['seen', 'count', 'first', 'last', 'ev', 'broken']);

function callsIn(part: unknown): string[] {
  if (typeof part !== 'object' || part === null) return [];
  const expression = part as Expression;
  const inner = Object.values(part).flatMap(callsIn);
  return expression.type === 'call' ? [expression.name, ...inner] : inner;
}

function conditionWatcher(expression: Expression, plan: ClusterStart): OutcomeWatcher {
  const calls = callsIn(expression);
  const world = calls.every((name) => WITHOUT_WORLD.has(name)) ? null : worldOnDisks(plan.base);
  const invariants = calls.includes('broken') ? new InvariantWatcher(null) : null;
  return new ConditionWatcher(
    expression,
    meaningsOfEdition(plan.edition).dialect,
    world,
    invariants,
  );
}

export function newWatcher(outcome: RunOutcome, plan: ClusterStart): OutcomeWatcher {
  switch (outcome.kind) {
    case 'split-vote':
      return voteWatcher(outcome);
    case 'elected':
      return winWatcher(outcome);
    case 'failed-op':
      return operationWatcher(outcome);
    case 'broken-rule':
      return new InvariantWatcher(outcome.name);
    case 'condition':
      return conditionWatcher(outcome.expression, plan);
  }
}
