// Executes the `try` command, which runs a one-click action such as a write or a transfer. Preparing the cluster for the
// action can fail in many ways, so it is first dry-run on a copy. Runs are deterministic, so success on the copy
// guarantees success on the real cluster, and a failure changes nothing. The preparation runs in one piece, so it can
// take time past the end of a wait that a program has pending.

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import {
  BALANCE,
  type ActionPlan,
  type ActionSetup,
} from '../../projections/explanations/actions/offer.ts';
import { isIdle } from '../../projections/explanations/actions/obstacles.ts';
import { endedSentence } from '../../projections/topics/clients/outcome-words.ts';
import {
  leaderOf,
  openOperations,
  operation,
  replicasOf,
} from '../../projections/topics/cluster/selectors.ts';
import { duration } from '../../projections/state/format.ts';
import { SETUP_TXN } from '../../projections/state/samples.ts';
import type { World } from '../../projections/state/world.ts';
import { heldLocks } from '../../projections/topics/transactions/transaction.ts';
import type { Command } from '../../sim/command.ts';
import { opensWithSamples, type Mark, type StepMark } from '../../sim/mark.ts';
import type { ClientRequest, ClientResult } from '../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { LabCore } from '../core/lab-core.ts';
import { isSampleName } from '../sample-data/sample-writes.ts';
import { runStep, spreadKeys, STEP_WITHIN, type IssueCommand } from './run-step.ts';
import { planOf, type PlannedRequest } from '../commands/zone-fault.ts';
import { settleInTurn } from '../core/settle.ts';
import type { RunAnswer } from '../verbs/answers.ts';
import type { LineRefused } from '../verbs/refusals.ts';
import {
  ageOf,
  isStaleRead,
  type StaleReadRequest,
} from '../../projections/topics/transactions/staleness.ts';
import { regionOfKey, versionsOfKey } from '../../projections/topics/transactions/key-lookup.ts';
import { microsOf } from '../../tikv/config.ts';
import { allowanceRefusal, type Allowance } from '../commands/allowance.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { yieldCommand } from '../../projections/explanations/actions/requests-offer.ts';

const SETUP_WITHIN: Micros = 20_000_000;
/** A transfer that a fault holds up for longer than this makes the user's request queue behind it. */
const YIELD_WITHIN: Micros = 5_000_000;
const POLL_INTERVAL: Micros = 10_000;
/** A poll interval short enough for a command to catch a message in flight. */
const FAST_POLL: Micros = 1000;
/** Extra time for followers to apply an entry, which they do one message delay after the leader. */
const SETTLE_TIME: Micros = 100_000;
/** The longest wait for a stale read to become possible. */
const STALE_READY_WITHIN: Micros = 10_000_000;
/** A margin for the client's estimate of PD's time, which lags by the network delay. */
const ESTIMATE_LAG: Micros = 500_000;

/** Runs a one-click action without interruption, unless the cluster is a remote playground, whose time cannot be paused. */
export const runTry = (
  lab: LabCore,
  tryRequest: PlannedRequest,
  allowance?: Allowance,
): Promise<RunAnswer> =>
  lab.upstream === null
    ? lab.serveUnseen(() => runAction(lab, tryRequest, allowance))
    : runAction(lab, tryRequest, allowance);

/** Returns a refusal if the commands exceed a challenge's allowance, or else null. */
export function refuseIfForbidden(
  lab: LabCore,
  allowance: Allowance | undefined,
  commands: readonly Command[],
): LineRefused | null {
  const reason = allowanceRefusal(allowance, commands);
  return reason === null ? null : lab.refuse('challenge-forbids', reason);
}

async function runAction(
  lab: LabCore,
  tryRequest: PlannedRequest,
  allowance?: Allowance,
): Promise<RunAnswer> {
  const offer = planOf(lab.world, tryRequest);
  if (!offer.ok) return lab.refuse('cannot-try', offer.reason);
  const refused = refuseIfForbidden(lab, allowance ?? lab.allowance, offer.commands);
  if (refused !== null) return refused;
  const failure = lab.upstream === null ? await dryRun(lab, offer, allowance) : null;
  if (failure !== null)
    return lab.refuse(failure.kind, paragraph([failure.reason, t('Nothing has changed.')]));
  const answer = await new ActionRun(lab, allowance).run(offer);
  // A relative write such as `+10` may have run only the read that it needs. If so, plan it again to do the write.
  if (!offer.isReadFirst || !answer.ok) return answer;
  const retryOffer = planOf(lab.world, tryRequest);
  if (retryOffer.ok && !retryOffer.isReadFirst) return runAction(lab, tryRequest, allowance);
  if (tryRequest.type === 'step' && !isIdle(lab.world, tryRequest.client))
    return lab.refuse(
      'cannot-try',
      t(
        'The write had to read the key first, and that read is waiting. Finish the write once it has its value.',
      ),
    );
  const reason = t('The write had to read the key first, and went no further.');
  return lab.refuse('cannot-try', paragraph([reason, retryOffer.ok ? null : retryOffer.reason]));
}

/** Returns how the action would fail, if that would leave a trace in the cluster or its recording. Otherwise null. */
async function dryRun(
  lab: LabCore,
  plan: ActionPlan,
  allowance?: Allowance,
): Promise<LineRefused | null> {
  const { setup, waits, clients, commands } = plan;
  const needsWholeCopy =
    setup !== null ||
    waits !== undefined ||
    // A request to PD or a label may be refused after the commands before it have run.
    commands.slice(1).some(({ type }) => type === 'pd' || type === 'label') ||
    // Starting a client could exceed a challenge's limits.
    (allowance !== undefined && clients.length > 0);
  const [first] = commands;
  // A request that PD refuses would stay in the recording.
  if (!needsWholeCopy) return first?.type === 'pd' ? lab.foreseePd(first.request) : null;
  const copy = await lab.histories?.copyOfLab();
  const answer = copy && (await new ActionRun(copy, allowance).run(plan));
  return answer?.ok === false ? answer : null;
}

class ActionRefused extends Error {
  readonly answer: LineRefused;

  constructor(answer: LineRefused) {
    super(answer.reason);
    this.answer = answer;
  }
}

class ActionRun {
  readonly #lab: LabCore;
  readonly #limit: Micros;
  readonly #allowance: Allowance | undefined;
  readonly #issued: Command[] = [];

  constructor(lab: LabCore, allowance?: Allowance) {
    this.#allowance = allowance;
    this.#lab = lab;
    this.#limit = lab.conductor.now + SETUP_WITHIN;
  }

  /** Returns the answer to the action's last non-setup command. */
  async run(plan: ActionPlan): Promise<RunAnswer> {
    const { hint, clients, setup, commands, waits } = plan;
    try {
      if (!commands.some(({ type }) => type === 'load')) await this.#takeFromRequests(clients);
      await (setup === null ? this.#startClients(clients) : this.#prepare(setup, clients));
      if (plan.step !== undefined) return await this.#takeStep(plan, plan.step);
      let answer: RunAnswer = { ok: true, kind: 'text', text: hint, at: this.#lab.now() };
      for (const command of commands) {
        if (command.type === 'request' && isStaleRead(command.request))
          await this.#awaitStaleReady(command.request);
        if (command.type === waits?.before)
          await this.#waitFor(() => waits.until(this.#lab.world), FAST_POLL);
        const role = roleIn(plan, command, this.#lab.edition);
        const issued = await this.#issue(toPresentLeader(this.#lab.world, command), role);
        if (role !== 'setup') answer = issued;
      }
      if (plan.settles) await settleInTurn(this.#lab, STEP_WITHIN);
      return answer;
    } catch (error) {
      if (error instanceof ActionRefused) return error.answer;
      throw error;
    }
  }

  async #takeStep(plan: ActionPlan, step: StepMark): Promise<RunAnswer> {
    const give: IssueCommand = (command, mark) => this.#issue(command, mark.role, mark.step);
    // Spread the keys over two Regions, except in a challenge or a playground, whose Regions must not be changed.
    if (plan.border && this.#allowance === undefined && this.#lab.upstream === null)
      await spreadKeys(this.#lab, plan.border, give);
    return runStep(this.#lab, plan, step, give);
  }

  async #prepare(
    { client, convert, create, space, locate }: ActionSetup,
    clients: readonly NodeId[],
  ): Promise<void> {
    const { world } = this.#lab;
    await this.#startClients([client]);
    const pairs = await this.#readSamples(client, convert);
    await this.#startClients(clients);
    const type = space === 'raw' ? 'put' : 'txn-put';
    const writes: SetupRequest[] = [
      ...pairs.map(([key, value]): SetupRequest => [{ type: 'txn-put', key, value }, 'convert']),
      ...create.map((key): SetupRequest => [{ type, key, value: BALANCE }, 'setup']),
    ];
    const needsTxn = space === 'txn' && writes.length > 0;
    await this.#send(client, needsTxn ? [BEGIN, ...writes, COMMIT] : writes);
    if (convert.length > 0)
      await this.#send(client, [[{ type: 'batch-delete', keys: convert }, 'convert']]);
    const read: ClientRequest =
      space === 'raw'
        ? { type: 'batch-get', keys: locate }
        : { type: 'read', keys: locate, at: null };
    if (locate.length > 0) await this.#send(client, [[read, 'setup']]);
    const written = new Set([...pairs.map(([key]) => key), ...create]);
    await this.#waitFor(() => !heldLocks(world).some(({ key }) => written.has(key)));
    await this.#advance(SETTLE_TIME);
  }

  /**
   * Waits until a stale read can see the keys that Loom just wrote. They have no older versions, and safe-ts takes two
   * rounds to reach a follower. If a fault holds back safe-ts, the read proceeds anyway and shows the effect.
   */
  async #awaitStaleReady({ keys, read }: StaleReadRequest): Promise<void> {
    const { world, conductor } = this.#lab;
    const hasSetUp = this.#issued.length > 0;
    const hasOwnSamples = !world.dialect.convertsSamples && opensWithSamples(conductor.commands);
    const newKeys = keys.filter(
      (key) =>
        hasSetUp || world.samples.converted.includes(key) || (hasOwnSamples && isSampleName(key)),
    );
    const firstTs = Math.max(
      0,
      ...newKeys.map((key) => Number(versionsOfKey(world, key)?.writes.at(-1)?.commitTs ?? 0)),
    );
    // After setup, require a fresh safe-ts, because an old one may be left over from when resolved-ts was last enabled.
    const minSafeTs = hasSetUp ? world.pd.timestamp : firstTs;
    const age = ageOf(world, firstTs, conductor.now);
    const maxWait = 3 * microsOf(world.settings['resolved-ts.advance-ts-interval']);
    const endAt = conductor.now + Math.min(STALE_READY_WITHIN, hasSetUp ? maxWait : maxWait - age);
    const remainingWait = microsOf(read.agoMs) + ESTIMATE_LAG - age;
    if (firstTs > 0 && !read.isBound && remainingWait > 0 && remainingWait <= STALE_READY_WITHIN)
      await this.#advance(remainingWait);
    const isSafe = (key: Bytes): boolean =>
      replicasOf(world, regionOfKey(world, key) ?? 0).every(({ safeTs }) => safeTs > minSafeTs);
    await this.#waitFor(() => conductor.now >= endAt || newKeys.every(isSafe));
  }

  /** Reads the sample values to convert. If a transactional key with the same name already exists, it keeps its value. */
  async #readSamples(client: NodeId, keys: readonly Bytes[]): Promise<(readonly [Bytes, Bytes])[]> {
    if (keys.length === 0) return [];
    const { world } = this.#lab;
    // Wait for pending requests on these keys, because a write could recreate a raw key after its conversion.
    const usesKeys = ({ request }: Operation) => 'key' in request && keys.includes(request.key);
    await this.#waitFor(() => !openOperations(world).some(usesKeys));
    const results = await this.#send(client, [
      [{ type: 'batch-get', keys }, 'convert'],
      [{ type: 'read', keys, at: null }, 'convert'],
    ]);
    const [raw = [], txn = []] = results.map((result) => ('pairs' in result ? result.pairs : []));
    return raw.filter(([key]) => !txn.some(([other]) => other === key));
  }

  /** Makes Requests give up these clients, and lets their last transfers end, so that the action starts at once. */
  async #takeFromRequests(clients: readonly NodeId[]): Promise<void> {
    const { world, conductor } = this.#lab;
    const command = yieldCommand(world, clients);
    if (command === null) return;
    await this.#issue(command, 'setup');
    const endAt = conductor.now + YIELD_WITHIN;
    const isTransfer = ({ client, request }: Operation): boolean =>
      clients.includes(client) && request.type === 'move';
    await this.#waitFor(() => conductor.now >= endAt || !openOperations(world).some(isTransfer));
  }

  async #startClients(clients: readonly NodeId[]): Promise<void> {
    for (const node of clients) {
      const status = this.#lab.world.nodes[node]?.status;
      if (status === undefined) await this.#issue({ type: 'join', node, labels: [] }, 'setup');
      if (status === 'down') await this.#issue({ type: 'restart', node }, 'setup');
    }
  }

  /** Queues the requests at the client, and waits until all have succeeded. */
  async #send(client: NodeId, steps: readonly SetupRequest[]): Promise<ClientResult[]> {
    const { world } = this.#lab;
    const ops: number[] = [];
    for (const [request, role] of steps) {
      const issued = await this.#issue({ type: 'request', client, request }, role);
      ops.push(must(issued.kind === 'command' ? issued.op : null, 'the operation of a request'));
    }
    await this.#waitFor(() => ops.every((op) => operation(world, op)?.outcome));
    return ops.map((op) => {
      const ended = must(operation(world, op), 'an operation that has just ended');
      const outcome = must(ended.outcome, 'its outcome');
      if (outcome.status === 'ok') return outcome.result;
      throw this.#failure(endedSentence(client, { ...ended, outcome }));
    });
  }

  async #issue(
    command: Command,
    role: Mark['role'],
    step?: StepMark,
  ): Promise<RunAnswer & { ok: true }> {
    const lab = this.#lab;
    const mark: Mark = {
      ...(this.#issued.length > 0 && { continues: true }),
      ...(role && { role }),
      ...(step && { step }),
    };
    const options = Object.keys(mark).length > 0 ? { mark } : {};
    const answer =
      refuseIfForbidden(lab, this.#allowance, [...this.#issued, command]) ??
      (await (lab.upstream === null ? lab.giveInTurn(command, options) : lab.give(command)));
    if (!answer.ok) throw new ActionRefused(answer);
    this.#issued.push(command);
    return answer;
  }

  async #waitFor(isDone: () => boolean, interval: Micros = POLL_INTERVAL): Promise<void> {
    while (!isDone()) {
      const before = this.#lab.conductor.now;
      await this.#advance(interval);
      const { now } = this.#lab.conductor;
      if (now === before) throw this.#failure(t('You stopped waiting.'));
      if (now > this.#limit)
        throw this.#failure(
          t('The cluster did not answer within {time}.', { time: duration(SETUP_WITHIN) }),
        );
    }
  }

  async #advance(time: Micros): Promise<void> {
    const { upstream, conductor } = this.#lab;
    await (upstream === null ? conductor.advance(conductor.now + time) : this.#lab.pass(time));
  }

  #failure(reason: string): ActionRefused {
    return new ActionRefused(
      this.#lab.refuse('cannot-try', paragraph([t('Loom could not prepare the keys.'), reason])),
    );
  }
}

/** PD may move a leader while an action prepares its keys, and the leader that the plan names would refuse to compact. */
const toPresentLeader = (world: World, command: Command): Command =>
  command.type === 'admin' && command.request.type === 'compact-log'
    ? { ...command, node: leaderOf(world, command.region)?.store ?? command.node }
    : command;

/** The first engine version that tags setting changes as setup. Scripts for older versions must record exactly as before. */
const SETTINGS_ARE_SETUP_FROM = 5;

function roleIn(
  { isSample, hidesTransaction }: ActionPlan,
  command: Command,
  edition: number,
): Mark['role'] {
  // Tag latency and setting changes as setup, because a one-click action makes them only to prepare the cluster.
  if (command.type === 'distance') return 'setup';
  if (command.type === 'config-set' && edition >= SETTINGS_ARE_SETUP_FROM) return 'setup';
  if (command.type !== 'request') return undefined;
  if (hidesTransaction && ['begin', 'commit'].includes(command.request.type)) return 'setup';
  return isSample ? 'sample' : undefined;
}

type SetupRequest = readonly [request: ClientRequest, role: Mark['role']];

const BEGIN: SetupRequest = [{ type: 'begin', name: SETUP_TXN }, 'setup'];
const COMMIT: SetupRequest = [{ type: 'commit', name: null }, 'setup'];
