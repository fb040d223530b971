// Runs operators, at most one per Region. An operator advances on each of its Region's heartbeats, and periodically in
// between. It ends when it succeeds, gets stuck or times out, when the Region changes unexpectedly, or when a more
// urgent operator replaces it. (PD: pkg/schedule/operator/operator_controller.go)

import type { Settings } from '../config.ts';
import { storeNode, type Micros, type RegionId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { isOn } from '../rules/decide.ts';
import type { PdEvent } from './event.ts';
import type { PdOrder, PdResponse } from './message.ts';
import {
  confVerChanged,
  deadEnd,
  mergeStepOf,
  missesItsKeys,
  orderOf,
  stepFinished,
  stepProblem,
  timeoutOf,
  type MergeStep,
} from './operator.ts';
import type { Operator, OperatorPlan, OperatorStep } from './operator-types.ts';
import type { Proposal } from './proposal.ts';
import type { KnownRegion, RegionTree } from './regions.ts';
import { stepMakesProgress } from './rules.ts';
import { nextStall, type StallRecord, type StallRecords } from './stalls.ts';
import { limitedMoves, type StoreLimits } from './store-limit.ts';
import { isUp, type StoreList } from './stores.ts';
import {
  generatingTime,
  isCopying,
  stallTimeoutOf,
  stuckReason,
  targetOfStep,
} from './stuck-step.ts';

export type PdSink = Sink<PdResponse | PdOrder, PdEvent>;

/** An order that has had no effect is sent again after this long. The real PD waits 2 to 5 seconds. */
const PUSH_AFTER = 500_000;

/** A Region with fewer bytes than this counts less against a store's limit. In the real PD, the threshold is 20 MiB. */
const SMALL_REGION = 160;

const PRIORITIES = ['low', 'medium', 'high', 'urgent'] as const;

export interface ControllerParts {
  /** Called for each merge that PD starts. */
  readonly onMerge: (step: MergeStep) => void;
  readonly sink: PdSink;
  readonly settings: Settings;
  /** The rules that are currently switched off. */
  readonly broken: { readonly rules: readonly string[] };
  readonly regions: () => RegionTree;
  readonly stores: () => StoreList;
  readonly limits: () => StoreLimits;
}

export type SavedOperators = ReturnType<OperatorController['save']>;

type Ending = Extract<PdEvent, { type: 'pd/operator-ended' }>['status'];

/**
 * Tracks how long an operator's current step has gone without progress. PD adds up the intervals between its periodic
 * checks instead of reading the clock, so a clock jump or a pause does not make a step look stuck.
 */
export interface StepWait {
  readonly length: Micros;
  /** How long the step had been waiting when the Region's last heartbeat arrived. */
  readonly heardAt: Micros;
}

const NO_WAIT: StepWait = { length: 0, heardAt: 0 };

export class OperatorController {
  readonly #parts: ControllerParts;
  readonly #operators: Map<RegionId, Operator>;
  /** When each operator's order was last sent to the Region's leader. */
  readonly #sent: Map<RegionId, Micros>;
  readonly #waits: Map<RegionId, StepWait>;
  readonly #setbacks: Map<RegionId, StallRecord>;
  #next: number;

  constructor(parts: ControllerParts, saved?: SavedOperators) {
    this.#parts = parts;
    this.#operators = new Map(saved?.operators.map((each) => [each.regionId, each]));
    this.#sent = new Map(saved?.sent);
    this.#waits = new Map(saved?.waits);
    this.#setbacks = new Map(saved?.setbacks);
    this.#next = saved?.next ?? 1;
  }

  get operators(): ReadonlyMap<RegionId, Operator> {
    return this.#operators;
  }

  get setbacks(): StallRecords {
    return this.#setbacks;
  }

  get #wantsProgress(): boolean {
    return isOn(stepMakesProgress, this.#parts.broken.rules);
  }

  /** Starts an operator, or a pair of them for a merge. Returns the reason if that is not possible. */
  add(proposal: Proposal): string | null {
    const merge = mergeStepOf(proposal);
    if (merge === null) return this.#start(proposal);
    const steps = [{ ...merge, isPassive: true }];
    const kinds = proposal.kinds.filter((kind) => kind === 'admin' || kind === 'merge');
    const passive = { ...proposal, regionId: merge.to.id, kinds, steps };
    const problem = this.#blocker(passive) ?? this.#start(proposal) ?? this.#start(passive);
    if (problem === null) this.#parts.onMerge(merge);
    return problem;
  }

  /** Returns a refusal if the Region already has an operator that is at least as urgent, and null otherwise. */
  #blocker(proposal: Proposal): string | null {
    const old = this.#operators.get(proposal.regionId);
    const level = (plan: Pick<OperatorPlan, 'priority'>) => PRIORITIES.indexOf(plan.priority);
    return old !== undefined && level(proposal) <= level(old)
      ? `Region ${proposal.regionId} already has an operator: ${old.desc}. Wait for it, or: operator remove ${proposal.regionId}`
      : null;
  }

  #start(proposal: Proposal): string | null {
    const { sink, regions } = this.#parts;
    const known = regions().byId(proposal.regionId);
    if (known === null) return `PD knows no Region ${proposal.regionId}.`;
    const old = this.#operators.get(proposal.regionId);
    const refusal = this.#blocker(proposal) ?? this.#chargeStoreLimits(proposal, known);
    if (refusal !== null) return refusal;
    const plan: OperatorPlan = {
      ...proposal,
      id: this.#next++,
      regionEpoch: known.region.epoch,
    };
    if (old !== undefined) this.#end(old, 'REPLACED', `${proposal.desc} is more urgent`);
    sink.emit({ type: 'pd/operator-created', operator: plan });
    const { now } = sink;
    const status = 'STARTED';
    const times = { createdAt: now, startedAt: now };
    this.#operators.set(plan.regionId, { ...plan, ...times, status, step: 0 });
    sink.emit({ type: 'pd/operator-started', operator: plan.id, regionId: plan.regionId });
    this.dispatch(known, 'create');
    return null;
  }

  /**
   * Charges the operator to the rate limits of its stores, or returns a refusal if one of them has reached its limit.
   * Urgent operators are never refused. (PD: ExceedStoreLimit)
   */
  #chargeStoreLimits({ steps, priority }: Proposal, { flow }: KnownRegion): string | null {
    const { now } = this.#parts.sink;
    const limits = this.#parts.limits();
    const isSmall = flow.size < SMALL_REGION;
    const moves = limitedMoves(steps);
    const full = moves.find(([store, type]) => !limits.has(store, type, isSmall, now));
    if (full !== undefined && priority !== 'urgent')
      return `S${full[0]} has reached its store limit for ${full[1]}.`;
    for (const [store, type] of moves) limits.take(store, type, isSmall, now);
    return null;
  }

  /** Cancels the Region's operator. Returns false if it has none. */
  cancel(regionId: RegionId, why: string): boolean {
    const operator = this.#operators.get(regionId);
    if (operator !== undefined) this.#end(operator, 'CANCELED', why);
    return operator !== undefined;
  }

  /** Advances the Region's operator past its finished steps, and sends the order for the next step to the leader. */
  dispatch(known: KnownRegion, from: 'heartbeat' | 'push' | 'create'): void {
    const operator = this.#advance(known);
    if (operator === null) return;
    const { sink } = this.#parts;
    const step = operator.steps[operator.step];
    if (step === undefined) return this.#end(operator, 'SUCCESS', null);
    const timeout = timeoutOf(operator);
    if (sink.now - operator.startedAt > timeout)
      return this.#end(operator, 'TIMEOUT', `it took longer than ${timeout / 1_000_000} s`);
    if (from === 'heartbeat') {
      const { length } = this.#waits.get(operator.regionId) ?? NO_WAIT;
      this.#waits.set(operator.regionId, { length, heardAt: length });
      const problem = this.#problemOf(operator, step, known);
      if (problem !== null) return this.#end(operator, 'CANCELED', problem);
    }
    const { region, leader } = known;
    if (leader === null) return;
    this.#sent.set(region.id, sink.now);
    const order = orderOf(step, region);
    if (order === null) return;
    sink.send(storeNode(leader.storeId), {
      type: 'pd-order',
      regionId: region.id,
      regionEpoch: region.epoch,
      targetPeer: leader,
      order,
    });
  }

  #problemOf(operator: Operator, step: OperatorStep, known: KnownRegion): string | null {
    const { stores, regions } = this.#parts;
    return (
      stepProblem(step, known, (id) => isUp(stores().get(id))) ??
      staleness(operator, known) ??
      (this.#wantsProgress ? deadEnd(step, known, regions()) : null)
    );
  }

  #advance(known: KnownRegion): Operator | null {
    let operator = this.#operators.get(known.region.id);
    if (operator === undefined) return null;
    const { sink, regions } = this.#parts;
    for (;;) {
      const step = operator.steps[operator.step];
      if (step === undefined || !stepFinished(step, operator, known)) break;
      if (this.#wantsProgress && missesItsKeys(step, regions(), known.region)) break;
      const { id, regionId } = operator;
      this.#waits.delete(regionId);
      sink.emit({
        type: 'pd/operator-step-finished',
        operator: id,
        regionId,
        step: operator.step,
      });
      operator = { ...operator, step: operator.step + 1 };
      this.#operators.set(regionId, operator);
    }
    return operator;
  }

  /** Runs periodically to repeat orders and cancel stuck operators. `passed` is the time since the previous call. */
  push(passed: Micros): void {
    const { sink, regions } = this.#parts;
    for (const [id, { forgottenAt }] of this.#setbacks)
      if (forgottenAt <= sink.now || !this.#wantsProgress) this.#setbacks.delete(id);
    for (const operator of [...this.#operators.values()]) {
      // The operator may have ended earlier in this loop, together with the other half of its merge.
      if (!this.#operators.has(operator.regionId)) continue;
      const known = regions().byId(operator.regionId);
      if (known === null) this.#end(operator, 'CANCELED', 'the Region is gone');
      else if (this.#wantsProgress && this.#cancelIfStalled(operator, known, passed)) continue;
      else if (sink.now - (this.#sent.get(operator.regionId) ?? 0) >= PUSH_AFTER)
        this.dispatch(known, 'push');
    }
  }

  /**
   * Adds `passed` to the time spent on the current step. If the step has now taken too long, this cancels the operator
   * and returns true.
   */
  #cancelIfStalled(operator: Operator, known: KnownRegion, passed: Micros): boolean {
    const { regionId, desc } = operator;
    const { settings, sink } = this.#parts;
    const context = { now: sink.now, settings, stores: this.#parts.stores() };
    const step = operator.steps[operator.step];
    if (step?.type === 'MergeRegion' && step.isPassive) return false;
    if (step === undefined || isCopying(step, known, context)) {
      this.#waits.delete(regionId);
      return false;
    }
    const { length: before, heardAt } = this.#waits.get(regionId) ?? NO_WAIT;
    const length = before + passed;
    this.#waits.set(regionId, { length, heardAt });
    const patience = stallTimeoutOf(settings);
    const allowed = patience + generatingTime(step, known, context);
    if (length <= allowed) return false;
    const isReported = 2 * heardAt >= length;
    const why = stuckReason(step, known, { stores: context.stores, isReported });
    const stuck = { desc, store: isReported ? targetOfStep(step) : null };
    const setback = nextStall(this.#setbacks.get(regionId), stuck, { now: sink.now, patience });
    this.#setbacks.set(regionId, setback);
    this.#end(
      operator,
      'CANCELED',
      `it made no progress for ${Math.floor((length - passed) / 1_000_000)} s: ${why}`,
    );
    return true;
  }

  #end(operator: Operator, status: Ending, why: string | null): void {
    const { id, regionId, desc } = operator;
    this.#operators.delete(regionId);
    this.#sent.delete(regionId);
    this.#waits.delete(regionId);
    const { sink } = this.#parts;
    sink.emit({ type: 'pd/operator-ended', operator: id, regionId, desc, status, why });
    this.#endOtherHalf(operator, status);
  }

  /** The two operators of a merge end together. (PD: removeRelatedMergeOperator) */
  #endOtherHalf(ended: Operator, status: Ending): void {
    const merge = mergeStepOf(ended);
    if (merge === null) return;
    const other = this.#operators.get(merge.isPassive ? merge.from.id : merge.to.id);
    if (other?.id !== ended.id + (merge.isPassive ? -1 : 1)) return;
    if (status !== 'SUCCESS')
      return this.#end(other, 'CANCELED', `the operator of Region ${ended.regionId} ended`);
    const { id: operator, regionId, steps } = other;
    for (let { step } = other; step < steps.length; step++)
      this.#parts.sink.emit({ type: 'pd/operator-step-finished', operator, regionId, step });
    this.#end(other, status, null);
  }

  save() {
    return {
      operators: [...this.#operators.values()],
      next: this.#next,
      sent: [...this.#sent],
      waits: [...this.#waits],
      setbacks: [...this.#setbacks],
    };
  }
}

/** Returns a reason to cancel the operator if something else changed the Region's members. (PD: checkStaleOperator) */
function staleness(operator: Operator, { region }: KnownRegion): string | null {
  const changes = region.epoch.confVer - operator.regionEpoch.confVer;
  return changes > confVerChanged(operator, region)
    ? 'something else changed the members of the Region'
    : null;
}
