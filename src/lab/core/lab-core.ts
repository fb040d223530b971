// The core of the lab (the API to a running cluster). It issues commands to the conductor (simulation driver), advances
// time until a condition holds, and tracks the current state. The console and links live elsewhere, because the page's
// first screen does not need them. The lab owns no clock or thread: the page calls it through `browser`, and the CLI
// and tests call it directly. Calls are served in order. While a condition is waiting, other calls may run between
// inputs, and their commands are recorded at that point. Programs, which may have several calls in progress, go through
// client/program.ts.

import { workQueue } from '../../base/work-queue.ts';
import { asSetup } from '../../sim/mark.ts';
import { isDrawnFrom, type FigureRun } from '../../projections/pictures/figures/kit/run.ts';
import { paragraph, t } from '../../language/translate.ts';
import { refusalWords } from '../../projections/topics/commands/refusal-words.ts';
import { mistakeWords } from '../../projections/topics/wording/expression-mistake-words.ts';
import { assert, must } from '../../base/assert.ts';
import { evaluate } from '../../base/expression-interpreter.ts';
import { parseExpression } from '../../base/expression-parser.ts';
import type { Value, Vocabulary } from '../../base/expression.ts';
import type { Marked } from '../../sim/mark.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { PdCommand } from '../../tikv/pd/command.ts';
import type { Command } from '../../sim/command.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { RECORDING_FORMAT, type Recording } from '../../sim/recording.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { openOperations } from '../../projections/topics/cluster/selectors.ts';
import { worldOnDisks } from '../../projections/fold/world-on-disks.ts';
import { newWorld, type World } from '../../projections/state/world.ts';
import type { Dialect } from '../../projections/state/dialect.ts';
import { meaningsOfEdition } from '../dialects/meanings.ts';
import { consoleNamesIn } from '../console/world-names.ts';
import type { Evaluation } from '../conditions/evaluation.ts';
import type { Upstream } from '../recording/feed.ts';
import { CommandValidator, keyLengthProblem } from '../recording/gate.ts';
import type { Goal } from '../conditions/goal.ts';
import { JournalTail } from '../conditions/journal-tail.ts';
import type * as labParts from './deferred-parts.ts';
import type { NameMeant, ConsoleNames } from '../syntax/console-names.ts';
import type {
  EventsAnswer,
  IdleAnswer,
  LabVersion,
  RunAnswer,
  StepAnswer,
  UntilAnswer,
  UntilOptions,
} from '../verbs/answers.ts';
import type { Allowance } from '../commands/allowance.ts';
import { printCommandIn } from '../commands/print-command.ts';
import { refuse, writeRecording, type Read } from '../recording/recording-format.ts';
import {
  lineRefused,
  type LineRefused,
  type RefusalKind,
  type Refused,
} from '../verbs/refusals.ts';
import type { LineAction, HistoryRequest } from '../verbs/verb.ts';
import { leaderSplitProblem } from './leader-split.ts';
import { answered, Waits, type StartedCall } from './waits.ts';

/** The part of a challenge's referee (goal checker) that the lab uses. */
interface Supervisor {
  /** Every command is allowed until the challenge has begun. */
  readonly hasBegun: boolean;
  readonly allowance: Allowance;
  take(record: JournalRecord): void;
  refusal(command: Command): string | null;
}

export interface LabOptions {
  readonly loom: string;
  readonly build: string;
  /** The edition that a script or a program asked for. Defaults to the newest, even for a lesson that names another. */
  readonly edition?: number;
  /** What lines and conditions mean. Defaults to the edition's dialect in the library. */
  readonly dialect?: Dialect;
  /** Extra functions for conditions. */
  readonly functions?: Vocabulary['functions'];
  /** Whether the page advances time itself and handles `run`, `stop` and `speed`. */
  readonly paced?: boolean;
  /** Reports progress while replaying to create a link to a past moment, then null when done. May yield the thread. */
  readonly onLinking?: (place: LinkProgress | null) => Promise<void>;
}

/** Replay progress while creating a link: `done` out of `of` microseconds. */
export interface LinkProgress {
  readonly done: Micros;
  readonly of: Micros;
  /** Set if the replay is for `what-if` rather than a link. */
  readonly comparing?: true;
}

interface IssueOptions extends Marked {
  /** Sets the language of error messages. The client API passes `inEnglish`. */
  readonly inLanguage?: <T>(write: () => T) => T;
}

export class LabCore {
  readonly version: LabVersion;
  readonly world: World = newWorld();
  readonly journal = new JournalTail();
  readonly waits: Waits = new Waits(this);
  /** Handles console commands for histories (alternative timelines). Null if this cluster does not support them. */
  histories: {
    run(request: HistoryRequest): Promise<Read<{ text: string }>>;
    copyOfLab(): Promise<LabCore | null>;
  } | null = null;
  /** Whether the page should get the records of the current call in a single batch. */
  isUnseen = false;
  /** Whether commands are hidden work, as in a lesson's `setup` or a demo's `unseen`. */
  marksAsSetup = false;
  /** The remote cluster that this lab mirrors, or null if it runs its own. */
  upstream: Upstream | null = null;
  /** The edition, which affects the commands that lines such as `try` and `undo` issue. */
  readonly edition: number;
  readonly #options: LabOptions;
  /** Returns the lazily loaded code from deferred-parts.ts. */
  readonly #parts: () => typeof labParts;
  /** The names and functions that conditions can use. */
  #cachedVocabulary: Vocabulary | null = null;
  /** Variables such as `$term` that expressions can use, in addition to the built-in names. */
  readonly #variables: Record<string, () => Value> = {};
  #validator = new CommandValidator();
  #supervisor: Supervisor | null = null;
  #conductor: Conductor | null = null;
  /** Settles when the most recently queued call ends. The next call waits for it. */
  readonly #inTurn = workQueue();
  #queuedCalls = 0;
  #cancelCount = 0;

  constructor(options: LabOptions, parts: () => typeof labParts) {
    const { loom, build, edition = NEWEST_EDITION } = options;
    this.edition = edition;
    this.version = { loom, build, recording: RECORDING_FORMAT };
    this.#options = options;
    this.#parts = parts;
    this.dialect = options.dialect ?? meaningsOfEdition(edition).dialect;
  }

  get dialect(): Dialect {
    return this.world.dialect;
  }

  set dialect(dialect: Dialect) {
    Object.assign(this.world, { dialect });
  }

  /** Replaces the state, and keeps the dialect, which belongs to the lab. */
  #replaceWorld(world: World): void {
    Object.assign(this.world, world, { dialect: this.dialect });
  }

  get #vocabulary(): Vocabulary {
    if (this.#cachedVocabulary !== null) return this.#cachedVocabulary;
    const { world, journal } = this;
    const now = (): Micros => {
      this.waits.wasClockRead = true;
      return this.conductor.now;
    };
    const builtIn = this.#parts().vocabularyOf({ world, journal, now });
    this.#cachedVocabulary = {
      names: Object.assign(this.#variables, builtIn.names),
      functions: Object.assign(builtIn.functions, this.#options.functions),
      readsNumbers: () => world.dialect.readsNumbers,
    };
    return this.#cachedVocabulary;
  }

  /** The conductor's `onRecords` callback. It must receive every record, in order, from the first. */
  take(records: readonly JournalRecord[]): void {
    for (const record of records) {
      foldRecord(this.world, record);
      this.journal.take(record);
      this.#supervisor?.take(record);
    }
  }

  /** Discards all records and cancels pending waits, so that another history can be loaded. */
  reset(): void {
    this.cancel();
    this.#replaceWorld(newWorld());
    this.journal.clear();
    this.#validator = new CommandValidator();
  }

  /** Initializes the state from existing disk contents. Call this before the first record. */
  begin(disks: NonNullable<Recording['base']>): void {
    this.#replaceWorld(worldOnDisks(disks));
  }

  /** Returns the state derived from the journal, in a form that `structuredClone` accepts. */
  save() {
    return { world: this.world, journal: this.journal.save() };
  }

  /** Restores a clone of the state from `save`. Call this before the first record. */
  load({ world, journal }: ReturnType<LabCore['save']>): void {
    this.#replaceWorld(world);
    this.journal.load(journal);
  }

  /** Installs a supervisor, which sees every record and may refuse commands. Call this before the first record. */
  supervise<T extends Supervisor>(create: (world: World, vocabulary: Vocabulary) => T): T {
    assert(this.world.records === 0, 'a supervisor sees every record');
    const supervisor = create(this.world, this.#vocabulary);
    this.#supervisor = supervisor;
    return supervisor;
  }

  /** Attaches the conductor whose records the lab has been receiving. */
  attach(conductor: Conductor): void {
    assert(conductor.records === this.world.records, 'a lab takes every record of its conductor');
    this.#conductor = conductor;
  }

  /** What the supervisor still allows, so that an action with several commands can be refused as a whole. */
  get allowance(): Allowance | undefined {
    return this.#supervisor?.hasBegun ? this.#supervisor.allowance : undefined;
  }

  get isPaced(): boolean {
    return this.#options.paced === true;
  }

  get conductor(): Conductor {
    return must(this.#conductor, 'a conductor');
  }

  /** Runs calls one at a time. Anything else that advances the conductor (pacing, stepping) must use this too. */
  async serve<T>(work: () => Promise<T> | T): Promise<T> {
    this.#queuedCalls += 1;
    try {
      return await this.#inTurn(work);
    } finally {
      this.#queuedCalls -= 1;
    }
  }

  /** Like `serve`, but the page gets the call's records in a single batch. */
  serveUnseen<T>(work: () => Promise<T>): Promise<T> {
    return this.serve(() => {
      this.isUnseen = true;
      return work().finally(() => (this.isUnseen = false));
    });
  }

  /** Ends every pending wait. */
  cancel(): void {
    this.#cancelCount += 1;
    this.waits.cancel();
    this.upstream?.wake();
  }

  /** Milliseconds of virtual time. */
  now(): number {
    return this.conductor.now / 1000;
  }

  hash(): string {
    return this.conductor.hash();
  }

  state(): World {
    return this.world;
  }

  events(since = 0): EventsAnswer {
    return {
      first: this.journal.first,
      next: this.journal.total,
      records: this.journal.since(since),
    };
  }

  /** Returns PD's refusal of a request without sending it, or null if PD would accept it. */
  async foreseePd(request: PdCommand): Promise<LineRefused | null> {
    const reason = await this.conductor.pdRefusalOf(request);
    return reason === null ? null : this.#pdRefused(reason);
  }

  #pdRefused(sentence: string): LineRefused {
    const { journalWords, readJournalSentence } = this.#parts();
    const detail = readJournalSentence(sentence)?.kind;
    const reasons = [journalWords(sentence)];
    // PD learns of a leader only from that leader's heartbeat, so the remedy lies with the stores.
    if (detail === 'no-known-leader')
      reasons.push(
        t('Restart or reconnect the stores that it needs for a majority, and wait for a leader.'),
      );
    const kind = detail === 'region-limit' ? 'too-many-regions' : 'pd-refused';
    return { ...this.refuse(kind, paragraph(reasons)), ...(detail && { detail }) };
  }

  refuse(kind: RefusalKind, reason: string): LineRefused {
    return lineRefused({ kind, reason }, this.now());
  }

  /** Starts a `wait until` command. A syntax error is reported at its position in the line. */
  beginUntilLine({
    expression,
    from,
    within,
  }: LineAction & { type: 'until' }): StartedCall<RunAnswer> {
    const parsed = parseExpression(expression, this.#vocabulary);
    if (!parsed.ok) {
      const { mistake, ...place } = parsed.problem;
      return answered({
        ...this.refuse('bad-expression', mistakeWords(mistake)),
        from: from + place.from,
        to: from + place.to,
      });
    }
    const { Goal, WITHIN } = this.#parts();
    const options = { text: expression, now: this.conductor.now, within: within ?? WITHIN };
    const goal = new Goal(parsed.expression, this.#vocabulary, options);
    const answer = (): RunAnswer => {
      const end = goal.answer(this.now());
      return end.met ? { ok: true, kind: 'time', at: end.at } : this.refuse(end.kind, end.why);
    };
    return { type: 'condition', goal, answer };
  }

  /**
   * Issues a command from a button, a console line, a script, a scene or `undo`. Replayed commands and host reports
   * bypass this method. Pass a function if the command depends on the state at the time that it runs.
   */
  async give(requested: Command | (() => Command), options: IssueOptions = {}): Promise<RunAnswer> {
    const resolve = (): Command => (typeof requested === 'function' ? requested() : requested);
    if (this.upstream !== null) return this.upstream.give(resolve());
    return this.serve(() => this.giveInTurn(resolve(), options));
  }

  /** Marks every command that `work` issues as hidden work. */
  async asHiddenWork<T>(work: () => Promise<T>): Promise<T> {
    const { marksAsSetup } = this;
    this.marksAsSetup = true;
    try {
      return await work();
    } finally {
      this.marksAsSetup = marksAsSetup;
    }
  }

  /** Like `give`, for a caller that is already inside `serve`. */
  async giveInTurn(command: Command, options: IssueOptions): Promise<RunAnswer> {
    const { inLanguage = (write) => write() } = options;
    const mark = this.marksAsSetup ? asSetup(options.mark) : options.mark;
    const refusal = inLanguage(() => this.#refusalOf(command));
    if (refusal !== null) return lineRefused(refusal, this.now());
    // Print the line first, because the command may change the kind of key that a plain line means.
    const line = printCommandIn(this.world, command);
    const { refused: earlierPdRefusal } = this.world.pd;
    const recordsBefore = this.journal.total;
    const issued = await this.conductor.give(command, { mark });
    const at = this.now();
    const { pd } = this.world;
    // Report a rejection by PD. The command stays in the recording, because PD did receive it.
    if (command.type === 'pd' && pd.refused !== null && pd.refused !== earlierPdRefusal)
      return this.#pdRefused(pd.refused.reason);
    if (!issued.ok) {
      const reason = inLanguage(() => refusalWords(issued.refusal));
      return this.refuse(issued.refusal.kind, reason);
    }
    // Find the command's record by type, because an automatic `upgrade` command may have been recorded before it.
    const commandRecord = this.journal
      .since(recordsBefore)
      .find(({ event }) => event.type === 'command/given' && event.command.type === command.type);
    const record = must(commandRecord, 'the record of a command').n;
    return { ok: true, kind: 'command', line, command, record, op: issued.op, at };
  }

  /** Returns why the command must not be sent to the cluster, or null if it is allowed. */
  #refusalOf(command: Command): Refused | null {
    const forbidden =
      this.#supervisor?.hasBegun === true ? this.#supervisor.refusal(command) : null;
    if (forbidden !== null) return refuse(forbidden, 'challenge-forbids');
    return (
      this.#validator.problem(command, this.conductor.commands) ??
      this.#noHeldCommitProblem(command) ??
      leaderSplitProblem(this.world, this.edition, command) ??
      keyLengthProblem(command)
    );
  }

  /** Rejects `continue` if the client has no paused commit. The simulator cannot check this, and would record a no-op. */
  #noHeldCommitProblem(command: Command): Refused | null {
    if (command.type !== 'continue-commit') return null;
    const { client } = command;
    const { clients, nodes, transactions } = this.world;
    if (clients[client] === undefined || nodes[client]?.status !== 'up') return null;
    if (transactions.list.some((txn) => txn.client === client && txn.heldAt)) return null;
    const reason = t(
      '{client} has no held commit. Use commit --step, and wait until it stops at a step.',
      { client },
    );
    return refuse(reason, 'no-held-commit');
  }

  pass(micros: Micros): Promise<void> {
    return this.waits.finish<void>(() => ({ type: 'duration', micros, answer: () => undefined }));
  }

  step(): Promise<StepAnswer> {
    return this.waits.finish(() => this.beginStep((answer) => answer));
  }

  /** Begins a single simulation step. `move` performs it, and returns false if nothing is left to run. */
  async beginStep<Answer>(
    answerOf: (step: StepAnswer, isCanceled: boolean) => Answer,
    move = (): Promise<boolean> | boolean => this.conductor.step(),
  ): Promise<StartedCall<Answer>> {
    if (this.upstream !== null)
      return answered(answerOf({ moved: await this.upstream.step(), at: this.now() }, false));
    let moved = false;
    return {
      type: 'step',
      take: async () => void (moved = await move()),
      answer: (isCanceled) => answerOf({ moved, at: this.now() }, isCanceled),
    };
  }

  evaluate(expression: string): Evaluation {
    return this.#parts().evaluateText(expression, this.#vocabulary);
  }

  /** Names the fields and events in an expression that do not exist. They are null, so `evaluate` does not object. */
  typosIn(expression: string): readonly string[] {
    const parsed = parseExpression(expression, this.#vocabulary);
    if (!parsed.ok) return [];
    return this.#parts().unknownFields(parsed.expression, expression, new Map()).problems;
  }

  /** Binds a value to a name, such as `$term`, for use in later expressions. */
  bind(name: string, value: Value): void {
    assert(/^\$[A-Za-z]\w*$/.test(name), 'a bound name begins with $');
    // Do not inline `read`. V8 allocates closures that are assigned directly to a property in the old generation, where
    // this one would keep the whole lab alive.
    const read = (): Value => value;
    this.#variables[name] = read;
  }

  /** Parses a condition for a caller that advances time itself. Returns an error message if it is invalid. */
  goal(expression: unknown, within: number | string | undefined): Goal | string {
    const { readGoal } = this.#parts();
    return readGoal(expression, { vocabulary: this.#vocabulary, now: this.conductor.now, within });
  }

  until(expression: string, options: UntilOptions = {}): Promise<UntilAnswer> {
    return this.waits.finish(() => this.beginUntil(expression, options.within));
  }

  beginUntil(expression: unknown, within: number | string | undefined): StartedCall<UntilAnswer> {
    const goal = this.goal(expression, within);
    return typeof goal === 'string'
      ? answered({ met: false, kind: 'bad-expression', at: this.now(), why: goal })
      : { type: 'condition', goal, answer: () => goal.answer(this.now()) };
  }

  /** Reports whether the lab is idle. `hasOpenCalls` lets the caller account for calls that have not reached the lab yet. */
  idle(hasOpenCalls = false): IdleAnswer {
    if (hasOpenCalls || this.#queuedCalls > 0 || !this.waits.isEmpty)
      return {
        idle: false,
        why: t('A command is still running, or a condition is still waiting.'),
      };
    const [open, ...others] = openOperations(this.world);
    if (open === undefined) return { idle: true };
    const why = t(
      'Operation {op} of {client} has no answer yet{more, plural, =0 {} other { (and {more} more)}}.',
      { op: open.op, client: open.client, more: others.length },
    );
    return { idle: false, why };
  }

  /** The recording with its hash, as canonical JSON text. */
  export(): string {
    return writeRecording(this.conductor.recording(), this.hash());
  }

  /** Returns the progress and cancellation hooks for a replay that starts now. */
  watcher() {
    const cancelsAtStart = this.#cancelCount;
    return {
      onProgress: this.#options.onLinking,
      isCanceled: () => this.#cancelCount !== cancelsAtStart,
    };
  }

  /** Returns the state and records needed to draw figures (diagrams of the run). */
  figureRun(): FigureRun {
    const records = this.journal.since(0).filter(isDrawnFrom);
    return { world: this.world, records, now: this.conductor.now };
  }

  names(): ConsoleNames {
    return { value: (expression) => this.#resolveName(expression), ...consoleNamesIn(this.world) };
  }

  /** Resolves an expression to a name, as in `kill {leader('r1')}`. Only the resolved name is recorded. */
  #resolveName(expression: string): NameMeant {
    const parsed = parseExpression(expression, this.#vocabulary);
    const result = parsed.ok ? evaluate(parsed.expression, this.#vocabulary) : parsed;
    if (!result.ok) return { problem: mistakeWords(result.problem.mistake) };
    const { value } = result;
    if (typeof value === 'string' || typeof value === 'number') return { text: `${value}` };
    return { problem: t('`{expression}` has no name as its value right now.', { expression }) };
  }
}
