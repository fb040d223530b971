// Simulates the permanent loss of a majority during a mixed storm (a randomized fault test). The administrator attempts
// an unsafe recovery during or after the other faults, and retries only if a fault disturbed the attempt.

import { between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { storesOf } from '../../projections/topics/cluster/selectors.ts';
import { isRecovering } from '../../projections/state/recovery.ts';
import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { storeNode, type Micros, type NodeId, type StoreId } from '../../tikv/ids.ts';
import { takeForecast, recoveryProblem, resolvedFinalState } from '../recovery/postconditions.ts';
import { RecoveryLedger } from '../recovery/ledger.ts';
import { forecastProblems, isDamaged, type ForecastSnapshot } from '../recovery/oracle.ts';
import type { StormViolation, Storm } from '../run/storm-run.ts';
import { joining } from './actions.ts';

/** How long after a fault ends it can still disturb a recovery, because the survivors are catching up. */
const AFTERMATH: Micros = 3_000_000;

interface Attempt {
  readonly since: Micros;
  /** The predicted data loss. Null if an earlier attempt already rolled keys back, because the checker models only one loss. */
  readonly forecast: ForecastSnapshot | null;
}

/** Every command counts as a fault, except client requests and the recovery itself. */
const isFault = (command: Command): boolean =>
  command.type !== 'request' &&
  !(command.type === 'pd' && command.request.type === 'remove-failed-stores');

export class MajorityLoss {
  readonly #rng: Rng;
  /** The stores that stay down. The array is shared with the test driver. */
  readonly #lost: NodeId[];
  /** Whether the administrator waits for the other faults to end before recovering. */
  readonly #waitsForFaults: boolean;
  readonly #ledger = new RecoveryLedger();
  #dueAt: Micros;
  /** When the storm last began or ended a fault. */
  #lastFaultAt: Micros = 0;
  #currentAttempt: Attempt | null = null;
  /** The final recovery attempt, which no fault disturbed. */
  #finalAttempt: Attempt | null = null;
  /** Whether the majority has been lost yet. */
  hasStruck = false;

  constructor(seed: number, lost: NodeId[]) {
    this.#rng = newRng(seed, 'disaster');
    this.#lost = lost;
    this.#dueAt = between(this.#rng, 3_500_000, 9_000_000);
    this.#waitsForFaults = chance(newRng(seed, 'patience'), 500_000);
  }

  /** Whether any keys have been recovered from a survivor or recreated empty. */
  get hasRecovered(): boolean {
    return this.#ledger.restoredRanges.length > 0;
  }

  note(record: JournalRecord): void {
    const { event, at } = record;
    this.#ledger.note(record);
    if (event.type === 'command/given' && isFault(event.command)) this.#lastFaultAt = at;
  }

  async act(storm: Storm): Promise<void> {
    const { conductor, world } = storm;
    if (conductor.now < this.#dueAt) return;
    this.#dueAt = conductor.now + between(this.#rng, 500_000, 3_500_000);
    if (!this.hasStruck) return this.#strike(storm);
    if (this.#waitsForFaults || isRecovering(world.recovery)) return;
    const stuck = await this.#conclude(storm);
    if (stuck !== null) storm.breaches.push(stuck);
    if (this.#finalAttempt === null) this.#currentAttempt = await this.#attempt(storm);
  }

  async #strike({ conductor, world }: Storm): Promise<void> {
    this.hasStruck = true;
    const { region } = pick(this.#rng, Object.values(world.regions));
    const voters = region.peers
      .filter(({ role }) => role !== 'Learner')
      .map(({ storeId }) => storeNode(storeId));
    // Spare the replicas that are furthest behind, so that the recovery loses as much as possible.
    const applied = (node: NodeId) => world.replicas[node]?.[region.id]?.applied ?? 0;
    const sparedCount = chance(this.#rng, 100_000) ? 0 : Math.floor(voters.length / 2);
    const doomed = voters.toSorted((a, b) => applied(a) - applied(b)).slice(sparedCount);
    this.#lost.push(...doomed.filter((node) => !this.#lost.includes(node)));
    for (const node of doomed) await conductor.give({ type: 'kill', node });
    if (storesOf(world).every((node) => this.#lost.includes(node)))
      await conductor.give(joining(world));
  }

  #failedStoreIds({ nodes, pd }: World): StoreId[] {
    // Leave out stores that PD does not know, because even one unknown store makes it reject the whole command.
    return this.#lost.map((node) => nodes[node]?.number ?? 0).filter((id) => id in pd.stores);
  }

  async #attempt(storm: Storm): Promise<Attempt> {
    const { conductor, world } = storm;
    const stores = this.#failedStoreIds(world);
    const since = conductor.now;
    const forecast = this.hasRecovered ? null : takeForecast(storm, stores);
    await storm.askPd({ type: 'remove-failed-stores', stores, timeout: 15_000_000 });
    return { since, forecast };
  }

  #hasFault({ nodes, links, holds }: World): boolean {
    return (
      holds.length > 0 ||
      Object.values(links).some(({ cut, changed }) => cut || changed) ||
      Object.values(nodes).some(
        ({ id, status, diskFault }) =>
          !this.#lost.includes(id) && (status !== 'up' || diskFault.type !== 'none'),
      )
    );
  }

  /** Checks a finished recovery attempt. If PD accepted it and no fault disturbed it, it is final and must have succeeded. */
  async #conclude(storm: Storm): Promise<StormViolation | null> {
    const { world } = storm;
    const attempt = this.#currentAttempt;
    this.#currentAttempt = null;
    if (attempt === null || (world.recovery.run?.stages[0]?.at ?? -1) < attempt.since) return null;
    if (this.#lastFaultAt > attempt.since - AFTERMATH || this.#hasFault(world)) return null;
    this.#finalAttempt = attempt;
    return recoveryProblem(storm, attempt.since);
  }

  /** Makes one recovery attempt after the faults have ended. Returns what is stuck, or null. */
  async recover(storm: Storm): Promise<StormViolation | null> {
    const { world } = storm;
    if (this.#finalAttempt !== null) return null;
    const isDisconnected = (id: StoreId): boolean => world.pd.stores[id]?.state !== 'Up';
    // Wait a moment, because a newly started PD assumes that every store is connected.
    await storm.conductor.advance(storm.conductor.now + 500_000);
    await storm.settle(
      '',
      () => !isRecovering(world.recovery) && this.#failedStoreIds(world).every(isDisconnected),
    );
    this.#finalAttempt = await this.#attempt(storm);
    return recoveryProblem(storm, this.#finalAttempt.since);
  }

  /** Audits the disks once the cluster has settled. `hasTorn` means that a committed transaction is wholly or partly missing. */
  async audit(storm: Storm): Promise<{ hasTorn: boolean; breaches: readonly StormViolation[] }> {
    if (!this.hasStruck) return { hasTorn: false, breaches: [] };
    const ledger = this.#ledger;
    const finalState = await resolvedFinalState(storm, []);
    if (typeof finalState === 'string') return { hasTorn: false, breaches: [finalState] };
    const snapshot = this.#finalAttempt?.forecast ?? null;
    const txns = [...ledger.txns.values()];
    return {
      hasTorn: this.hasRecovered && txns.some((txn) => isDamaged(txn, ledger, finalState)),
      breaches: snapshot ? forecastProblems({ ledger, snapshot, finalState }) : [],
    };
  }
}
