// Runs one scripted scenario with a student's rule in place, and then checks that the cluster still makes progress.

import { isTrue } from '../base/expression-interpreter.ts';
import { MEANINGS } from '../lab/dialects/meanings.ts';
import { startInMemory } from '../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../lab/lab.ts';
import type { RefusalKind } from '../lab/verbs/refusals.ts';
import { t } from '../language/translate.ts';
import { leaderOf, replicasOf, storesOf } from '../projections/topics/cluster/selectors.ts';
import type { Recording } from '../sim/recording.ts';
import type { Micros } from '../tikv/ids.ts';
import type { Exercise, RuleScenario } from './exercise.ts';
import { isAboutTransactions } from './scenarios.ts';
import type { RuleReproductionStep } from './verdict.ts';
import { RuleWitness, type RuleHarm } from './witness.ts';

/** Describes what a stuck cluster failed to do. `replica` is a lagging replica, and `talk` is endless messaging. */
export type RuleStall =
  | { readonly what: 'leader' | 'write' | 'read' | 'transaction' }
  | { readonly what: 'replica' | 'talk'; readonly store: string };

/** A snapshot of a run so far. */
export interface RunSnapshot {
  readonly recording: Recording;
  readonly hash: string;
  readonly steps: readonly RuleReproductionStep[];
}

export interface ScenarioResult extends RunSnapshot {
  readonly title: string;
  /** True for a scripted scenario, whose steps take time, and false for a random fault test, whose steps are instantaneous. */
  readonly isScenario: boolean;
  readonly witness: RuleWitness;
  /** The first safety violation, and the clients' wrong answers if there are any. */
  readonly harms: readonly RuleHarm[];
  readonly stall: RuleStall | null;
  /** The line at which the scenario stopped early, and why. With a correct rule, the last wait may legitimately time out. */
  readonly brokeOff: {
    readonly line: string;
    readonly kind: RefusalKind;
    readonly reason: string;
  } | null;
}

/** How long a healed cluster may take to serve a client. */
export const PROGRESS_TIMEOUT: Micros = 30_000_000;
const POLL_EVERY: Micros = 100_000;
const RETRY_PAUSE: Micros = 3_000_000;
/** A scenario is cut off after this many journal records. With a correct rule, none comes close. */
const RECORDS_MAX = 150_000;
/** The client that checks for progress after a scenario. Scenarios never use it. */
const PROBER = 'c3';

class CutOff extends Error {
  override readonly name = 'CutOff';
}

export async function playScenario(
  exercise: Exercise,
  text: string,
  scenario: RuleScenario,
): Promise<ScenarioResult> {
  const witness = new RuleWitness(exercise);
  const cluster = { stores: scenario.stores, clients: 3, settings: scenario.settings ?? {} };
  const lab = await startInMemory({
    dialect: MEANINGS.early.dialect,
    cluster,
    onRecords: (records) => {
      witness.take(records);
      if ((records.at(-1)?.n ?? 0) > RECORDS_MAX) throw new CutOff();
    },
    // Enable `paced`, because a teacher's script may contain the `run` or `stop` commands, which are otherwise rejected.
    lab: { paced: true },
  });
  await lab.give({ type: 'write-rule', rule: exercise.rule, text });
  const run = new ScenarioRun(lab, witness);
  let stall: RuleStall | null = null;
  try {
    await run.script(scenario.script);
    if (run.harmed === null) stall = await run.recover(isAboutTransactions(exercise.rule));
  } catch (error) {
    if (!(error instanceof CutOff)) throw error;
    stall = { what: 'talk', store: witness.wrongDecisions.at(-1)?.node ?? 's1' };
  }
  run.recordHarms();
  const { harms = [], ...snapshot } = run.harmed ?? run.snapshot();
  const mayBlameRuleForStall = harms.length === 0 && witness.hasStrayed;
  const { brokeOff } = run;
  return {
    title: scenario.title,
    isScenario: true,
    ...snapshot,
    witness,
    harms,
    stall: mayBlameRuleForStall ? stall : null,
    brokeOff,
  };
}

class ScenarioRun {
  /** A snapshot of the run at its latest safety violation, or null if there was none. */
  harmed: (RunSnapshot & { readonly harms: readonly RuleHarm[] }) | null = null;
  brokeOff: ScenarioResult['brokeOff'] = null;
  readonly #lab: ClusterLab;
  readonly #witness: RuleWitness;
  readonly #steps: RuleReproductionStep[] = [];

  constructor(lab: ClusterLab, witness: RuleWitness) {
    this.#lab = lab;
    this.#witness = witness;
  }

  snapshot(): RunSnapshot & { readonly harms?: readonly RuleHarm[] } {
    const { conductor } = this.#lab;
    return { recording: conductor.recording(), hash: conductor.hash(), steps: [...this.#steps] };
  }

  recordHarms(): void {
    const known = this.harmed?.harms ?? [];
    const notLinearizable =
      known.find(({ name }) => name === 'history') ?? this.#witness.linearizabilityViolation();
    const harms = [this.#witness.harm, notLinearizable].filter((harm) => harm !== null);
    if (harms.length > known.length) this.harmed = { ...this.snapshot(), harms };
  }

  #caption(text: string): void {
    const { now: at, records } = this.#lab.conductor;
    this.#steps.push({ at, records, text, kind: 'step' });
  }

  /** Runs the script. A caption is kept only if all its lines succeed, so that it never describes what did not happen. */
  async script(script: string): Promise<void> {
    for (const part of script.split(/^(?=\s*#)/m)) {
      const lines = part.split('\n').map((line) => line.trim());
      for (const line of lines.filter((each) => each !== '' && !each.startsWith('#'))) {
        const answer = await this.#lab.run(line);
        if (answer.ok) continue;
        this.brokeOff = { line, kind: answer.kind, reason: answer.reason };
        return this.recordHarms();
      }
      const caption = lines.find((line) => line.startsWith('#'));
      if (caption !== undefined) this.#caption(caption.slice(1).trim());
      this.recordHarms();
    }
  }

  /** Heals all faults, though a minority of the stores may stay down, and checks that the cluster still serves clients. */
  async recover(isTransactional: boolean): Promise<RuleStall | null> {
    const lab = this.#lab;
    const { world } = lab;
    const stores = storesOf(world);
    const down = stores.filter((id) => world.nodes[id]?.status === 'down');
    const commandsBefore = lab.conductor.commands.length;
    for (const { id, status } of Object.values(world.nodes))
      if (status === 'paused') await lab.give({ type: 'resume', node: id });
    if (Object.values(world.links).some(({ cut }) => cut)) await lab.run('heal');
    // Untranslated: this is a console line.
    await lab.run('release all');
    if (down.length * 2 >= stores.length)
      for (const node of down) await lab.give({ type: 'restart', node });
    if (lab.conductor.commands.length > commandsBefore) this.#caption(t('Every link works again.'));
    const hasLeader = () => leaderOf(world, 1) !== null;
    if (!(await this.#waitUntil(hasLeader))) return this.#stall({ what: 'leader' });
    const stall = isTransactional ? await this.#transact() : await this.#writeAndRead();
    if (stall !== null) return this.#stall(hasLeader() ? stall : { what: 'leader' });
    const laggingReplica = () =>
      replicasOf(world, 1).find(
        ({ store, applied }) =>
          world.nodes[store]?.status === 'up' && applied < (leaderOf(world, 1)?.applied ?? 0),
      );
    // The store to report as lagging. It stays S1 if none lags, as when the leader was stopped for endless messaging.
    let store = 's1';
    const isCaughtUp = (): boolean => {
      store = laggingReplica()?.store ?? store;
      return hasLeader() && laggingReplica() === undefined && this.#witness.floodingStore === null;
    };
    return (await this.#waitUntil(isCaughtUp)) ? null : { what: 'replica', store };
  }

  #stall(stall: RuleStall): RuleStall {
    const { floodingStore: store } = this.#witness;
    return store === null || stall.what === 'replica' ? stall : { what: 'talk', store };
  }

  async #writeAndRead(): Promise<RuleStall | null> {
    // Untranslated: this is a console line.
    if (!(await this.#succeedsInTime(['put zoe 9']))) return { what: 'write' };
    // Untranslated: this is a console line.
    return (await this.#succeedsInTime(['get zoe'])) ? null : { what: 'read' };
  }

  async #transact(): Promise<RuleStall | null> {
    // Untranslated: these are console lines.
    const lines = ['begin', 'get ann', 'put ann 9', 'commit'];
    return (await this.#succeedsInTime(lines)) ? null : { what: 'transaction' };
  }

  /** Runs the lines in order, starting over after any failure. Returns true if they all succeed before the timeout. */
  async #succeedsInTime(lines: readonly string[]): Promise<boolean> {
    const lab = this.#lab;
    const deadline = lab.conductor.now + PROGRESS_TIMEOUT;
    const lastOperationIs = (field: string): boolean => {
      const found = lab.evaluate(`client('${PROBER}').last.${field}`);
      return found.ok && isTrue(found.value);
    };
    for (let done = 0; done < lines.length;) {
      await lab.run(`${PROBER}: ${lines[done]}`);
      if (!(await this.#waitUntil(() => lastOperationIs('ended'), deadline))) return false;
      done = lastOperationIs('ok') ? done + 1 : 0;
      if (done > 0) continue;
      await this.#waitUntil(() => false, Math.min(deadline, lab.conductor.now + RETRY_PAUSE));
      if (lab.conductor.now >= deadline) return false;
    }
    return true;
  }

  async #waitUntil(isMet: () => boolean, deadline = this.#lab.conductor.now + PROGRESS_TIMEOUT) {
    const witness = this.#witness;
    while (!isMet()) {
      const isOver = witness.harm !== null || witness.floodingStore !== null;
      if (isOver || this.#lab.conductor.now >= deadline) return false;
      await this.#lab.pass(POLL_EVERY);
    }
    return true;
  }
}
