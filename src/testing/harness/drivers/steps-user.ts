// Simulates a seeded user of the Transactions tab, without a page. It presses the columns' buttons in random order, and
// the oracle checks the table after each action.

import { below, between, newRng, pick, type Rng } from '../../../base/rng.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { Histories } from '../../../lab/histories/histories.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { writeRecording } from '../../../lab/recording/recording-format.ts';
import type { ManualStep, StepRequest } from '../../../projections/explanations/actions/offer.ts';
import {
  columnOf,
  nextHelp,
  proposedValue,
  type UnblockAction,
} from '../../../projections/explanations/actions/step-column.ts';
import { stepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import { stepsText } from '../../../projections/pictures/steps/steps-text.ts';
import { leaderOfKey } from '../../../projections/topics/transactions/key-lookup.ts';
import type { Command } from '../../../sim/command.ts';
import { InvariantMonitor } from '../../../sim/judges/invariant-monitor.ts';
import { MODES, type Mode } from '../../../sim/mark.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { tableProblems } from '../oracles/steps-oracle.ts';
import { StepsTruth } from '../oracles/steps-truth.ts';
import { labOfRecording } from './lab-of.ts';
import { firstVisit } from './new-user.ts';
import type { Meanings } from '../../../lab/dialects/meanings.ts';

const ROUNDS = 3;
const PRESSES_TO_FINISH = 60;

/** Matches the error messages that tell the user how to continue. */
const NEXT_STEP_HINTS = /Roll back\.|Write a value instead\.|had to read the key first/;

export class StepsUser {
  lab!: ClusterLab;
  truth = new StepsTruth();
  readonly #violated: unknown[] = [];
  readonly #lines: string[] = [];
  readonly #counts: Record<string, number>;
  readonly #rng: Rng;
  readonly #clients: readonly string[];
  readonly #keys: readonly string[];
  #modes: readonly Mode[] = MODES;

  private constructor(seed: number, counts: Record<string, number>) {
    this.#counts = counts;
    this.#rng = newRng(seed, 'steps');
    this.#clients = ['c1', 'c2', 'c3', 'c4'].slice(0, pick(this.#rng, [2, 2, 3, 4]));
    this.#keys = ['ann', 'bob', 'amy', 'joe', 'zed'].slice(0, pick(this.#rng, [2, 2, 3, 3, 5]));
  }

  static async start(
    seed: number,
    counts: Record<string, number> = {},
    meanings?: Meanings,
  ): Promise<StepsUser> {
    const user = new StepsUser(seed, counts);
    let monitor = new InvariantMonitor();
    user.lab = await firstVisit(
      seed,
      (records) => {
        if (records[0]?.n === 0) {
          user.truth = new StepsTruth();
          monitor = new InvariantMonitor();
        }
        // Tolerate a missing-lock violation if console commands were typed, because they let a pessimistic transaction
        // commit a key that it never locked.
        const isExpected = ({ facts }: { facts: object }): boolean =>
          'missingLock' in facts &&
          user.#lines.some((line) => /^(c\d: )?(txn-put|commit)/.test(line));
        user.#violated.push(...monitor.observe(records).filter((each) => !isExpected(each)));
        for (const record of records) user.truth.records.push(record);
      },
      meanings,
    );
    return user;
  }

  /** Throws at the first failed check. Each round ends all transactions, so that there is a verdict to check. */
  async play(): Promise<void> {
    const rng = this.#rng;
    if (this.#clients.length > 2)
      for (const node of this.#clients.slice(1)) await this.run(`join ${node}`);
    for (let round = 0; round < ROUNDS; round++) {
      this.#modes = pick(rng, [MODES, [pick(rng, MODES)]]);
      const disturbPercent = pick(rng, [0, 15, 40]);
      for (let left = between(rng, 6, 20); left > 0; left--) {
        const client = pick(rng, [
          ...new Set(['c1', 'c2', ...Object.keys(this.lab.world.clients)]),
        ]);
        await (below(rng, 100) < disturbPercent ? this.#disturb(client) : this.#press(client));
        if (!this.lab.dialect.convertsSamples && below(rng, 100) < disturbPercent / 2)
          await this.#writePlainly();
      }
      await this.#finish({ mayFail: true });
    }
    const { length } = this.truth.txns;
    const hasCommitted = (): boolean =>
      this.truth.txns
        .slice(length)
        .some(({ startTs, end }) => end === 'committed' && this.truth.stored.commits.has(startTs));
    for (let tries = 0; !hasCommitted(); tries++) {
      if (tries === 3) this.#fail('no transaction commits');
      await this.#step('c1', { does: 'write', key: 'ann', value: '1' });
      await this.#finish();
    }
  }

  /** Puts or deletes a key from a client that has no transaction, if there is one. */
  async #writePlainly(): Promise<void> {
    const { world } = this.lab;
    const client = Object.keys(world.clients).find((each) => {
      const { state, isOpen } = columnOf(world, each);
      return state === 'ready' && !isOpen;
    });
    const key = pick(this.#rng, this.#keys);
    const line = pick(this.#rng, [`put ${key} 7`, `put ${key} 80`, `delete ${key}`]);
    if (client !== undefined) await this.run(`${client}: ${line}`);
  }

  /** Ends every open transaction with the controls that the tab offers, and throws if they are not enough. */
  async #finish({ mayFail = false } = {}): Promise<void> {
    for (let presses = 0; presses < PRESSES_TO_FINISH; presses++) {
      const { world } = this.lab;
      const columns = Object.keys(world.clients).map((client) => columnOf(world, client));
      const busy = columns.filter(({ state, isOpen }) => state !== 'ready' || isOpen);
      const able = busy.filter(({ state, help }) => state === 'ready' || state === 'held' || help);
      const next = nextHelp(world);
      if (next) await this.#help(next);
      else if (busy.length === 0) return;
      else if (able.length === 0) this.#fail(`no next step: ${JSON.stringify(columns)}`);
      else {
        const { client, state, mode } = pick(this.#rng, able);
        const stepwise = mode !== 'none' && mayFail && below(this.#rng, 2) === 0;
        if (state === 'held' && !mayFail)
          await this.#step(client, { does: 'commit', stepwise: false });
        else if (state !== 'ready') await this.#press(client);
        else if (!(await this.#step(client, { does: 'commit', stepwise })))
          await this.#step(client, { does: 'rollback' });
      }
    }
    this.#fail('the offers lead nowhere');
  }

  /** Presses a random button in the client's column. */
  async #press(client: string): Promise<unknown> {
    const rng = this.#rng;
    const { world } = this.lab;
    const { state, help, isOpen, mode } = columnOf(world, client);
    if (state === 'held')
      return this.#give(
        below(rng, 6) === 0
          ? { type: 'kill', node: client }
          : { type: 'continue-commit', client, toEnd: below(rng, 5) === 0 },
      );
    if (state !== 'ready') return help && this.#help(help);
    const key = pick(rng, this.#keys);
    const value = pick(rng, ['100', 'x', `${below(rng, 99)}`, `${below(rng, 99)}`]);
    const endings: ManualStep[] = [
      { does: 'commit', stepwise: false },
      { does: 'commit', stepwise: mode !== 'none' },
      pick<ManualStep>(rng, [{ does: 'rollback' }, { does: 'commit', stepwise: mode !== 'none' }]),
    ];
    return this.#step(
      client,
      pick<ManualStep>(rng, [
        { does: 'read', key },
        { does: 'read', key },
        { does: 'write', key, value },
        { does: 'write', key, value: proposedValue(world, client, key) },
        { does: 'write', key, by: pick(rng, [10, -30]) },
        { does: pick(rng, ['lock', 'delete'] as const), key },
        { does: 'insert', key: pick(rng, [key, 'amy', 'zed']), value },
        { does: 'scan', from: pick(rng, ['', '', 'b']), to: pick(rng, ['', 'c']) },
        ...(isOpen ? endings : []),
      ]),
    );
  }

  /** Does something other than a step, such as killing a node, waiting, typing commands, or undoing. */
  #disturb(client: string): Promise<unknown> {
    const rng = this.#rng;
    const { world } = this.lab;
    const key = pick(rng, this.#keys);
    const toggle = async (node: string | null): Promise<unknown> => {
      const status = world.nodes[node ?? '']?.status;
      return node && status && this.#give({ type: status === 'up' ? 'kill' : 'restart', node });
    };
    const help = nextHelp(world);
    return pick<() => Promise<unknown>>(rng, [
      () => toggle(client),
      () => toggle(leaderOfKey(world, key)),
      () => toggle(pick(rng, ['pd1', 'pd1', 's1', 's2', 's3'])),
      () => this.run(`wait ${pick(rng, ['50ms', '300ms', '4s', '21s'])}`),
      () => this.run(pick(rng, ['try move', 'try conflict'])),
      () => this.#type(client, key),
      () => this.#type(client, key),
      () => (below(rng, 3) === 0 ? this.#reload() : this.#undo()),
      () => (help ? this.#help(help) : this.#press(client)),
    ])();
  }

  /** Types a few random requests into the console. It does not wait for responses, so they queue up at the client. */
  async #type(client: string, key: string): Promise<void> {
    const rng = this.#rng;
    const past = pick(rng, [null, ...this.truth.stored.commits.values()]);
    if (this.lab.world.samples.raw.length > 0) await this.run('try prepare');
    for (let left = between(rng, 1, 3); left > 0; left--) {
      const request = pick<ClientRequest>(rng, [
        { type: 'begin', name: null, ...pick(rng, [{}, { pessimistic: true } as const]) },
        { type: 'txn-get', key },
        { type: 'txn-put', key, value: '7' },
        { type: 'lock', keys: ['bob', 'ann'], wait: pick(rng, [null, 0]) },
        { type: 'read', keys: pick(rng, [[key], ['bob', 'ann']]), at: null },
        { type: 'read', keys: [key], at: past },
        { type: 'move', amount: 5, from: 'bob', to: 'ann', pessimistic: true },
        { type: pick(rng, ['commit', 'rollback'] as const), name: null },
        { type: 'gc', safePoint: past },
      ]);
      await this.run(printCommand({ type: 'request', client, request }));
    }
    if (below(rng, 3) > 0) await this.run('settle within 8s');
  }

  async #reload(): Promise<void> {
    const { lab } = this;
    const copy = await labOfRecording(writeRecording(lab.conductor.recording()));
    const [before, after] = [lab, copy].map(({ world }) => JSON.stringify(stepsTable(world, 0)));
    if (before !== after || lab.hash() !== copy.hash()) this.#fail('a replay differs');
    await lab.conductor.give({ type: 'power-cut', kept: [] });
    this.#check('reload');
  }

  async #undo(): Promise<void> {
    const { histories, conductor } = this.lab;
    const own = conductor
      .recording()
      .commands.filter(({ mark, command }) => !mark?.isOpening && command.type !== 'power-cut');
    if (own.length === 0 || !(histories instanceof Histories)) return;
    const older = pick(this.#rng, [null, pick(this.#rng, own.slice(-12))]);
    const undone = await histories.undo(older);
    if (!undone.ok) this.#fail(`undo is refused: ${undone.reason}`);
    this.#check(older ? `undo-older ${printCommand(older.command)}` : 'undo');
  }

  async #step(client: string, step: ManualStep): Promise<boolean> {
    const { mode, isOpen } = columnOf(this.lab.world, client);
    const path = pick<StepRequest['way']>(this.#rng, [
      {},
      {},
      {},
      { asyncCommit: true },
      { onePc: true },
      { asyncCommit: true, onePc: true },
    ]);
    const way = isOpen && mode !== 'none' ? {} : { mode: pick(this.#rng, this.#modes), ...path };
    const refusal = await this.run(printTry({ type: 'step', client, step, way }));
    if (refusal === null) return true;
    const { world } = this.lab;
    const hasHelp =
      nextHelp(world) !== null ||
      Object.keys(world.clients).some((each) => columnOf(world, each).help);
    if (!NEXT_STEP_HINTS.test(refusal) && !(world.samples.raw.length > 0 && hasHelp))
      this.#fail(`a step is refused: ${refusal}`);
    return false;
  }

  async #give(command: Command): Promise<void> {
    const refusal = await this.run(printCommand(command));
    if (refusal !== null) this.#fail(`a control is refused: ${refusal}`);
    await this.run('settle within 8s');
  }

  async #help(help: UnblockAction): Promise<unknown> {
    if ('command' in help) return this.#give(help.command);
    if ('request' in help) return this.#step(help.request.client, help.request.step);
    if (help.until > 0 && help.until <= this.lab.conductor.now)
      this.#fail('it offers to wait for the past');
    await this.run(
      `wait ${Math.max(1, Math.ceil((help.until - this.lab.conductor.now) / 1000))}ms`,
    );
    return this.run('settle within 8s');
  }

  /** Runs a console line, and returns the reason if it is rejected, or else null. */
  async run(line: string): Promise<string | null> {
    const answer = await this.lab.run(line);
    this.#check(answer.ok ? line : `${line} # ${answer.reason}`);
    return answer.ok ? null : answer.reason;
  }

  #check(line: string): void {
    const { world, conductor } = this.lab;
    this.#lines.push(line);
    const kind = /^(?:c\d: )?(try \w+|kill|restart|wait|settle|continue|reload|undo\S*)/.exec(
      line,
    )?.[1];
    for (const what of ['actions', kind ?? 'console'])
      this.#counts[what] = (this.#counts[what] ?? 0) + 1;
    this.truth.catchUp(conductor.recording());
    if (this.#violated.length > 0)
      this.#fail(`a safety check fails: ${JSON.stringify(this.#violated)}`);
    const all = [true, false].map((isOpen) => ({
      older: Infinity,
      folds: new Proxy({}, { get: () => isOpen }),
    }));
    for (const ask of this.#lines.length % 4 === 0 ? [...all, {}] : all) {
      const [wrong] = tableProblems(
        this.truth,
        stepsTable(world, conductor.now, ask),
        this.#counts,
      );
      if (wrong !== undefined) this.#fail(wrong);
    }
  }

  #fail(what: string): never {
    const table = stepsText(stepsTable(this.lab.world, this.lab.conductor.now));
    throw new Error([what, this.#lines.join('\n'), table].join('\n\n'));
  }
}
