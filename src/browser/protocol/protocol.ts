// Defines the calls, replies and notifications between the page and the simulation thread. Order is preserved, so when a
// reply arrives, the page already has all earlier journal records.

import type { Wording } from '../../projections/explanations/narrator/narration.ts';
import type { LineWait, LineWaitAnswer } from '../../lab/script-runs/line-wait.ts';
import type { Mark } from '../../sim/mark.ts';
import type { NodePlace } from './browser-lab.ts';
import type { Value } from '../../base/expression.ts';
import type { Evaluation } from '../../lab/conditions/evaluation.ts';
import type { ReplicaQuery, ReplicaDisk } from '../../projections/pictures/inside/replica-disk.ts';
import type { Dialect } from '../../projections/state/dialect.ts';
import type { World } from '../../projections/state/world.ts';
import type { ImportAnswer, PageLab } from '../../lab/client/page-api.ts';
import type { ProgramCall, ProgramProgress } from '../../lab/client/program-calls.ts';
import type { LinkMade } from '../../lab/recording/moment-link.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Cut } from '../../sim/replay.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { FrameStep } from './pace.ts';
import type { FallbackResults } from './rpc.ts';
import type {
  ClusterHistoryCalls,
  ClusterPlan,
  Clusters,
  Done,
  IssueResult,
  Phase,
  PlaygroundCalls,
  SessionState,
  TrafficRequest,
} from './session-types.ts';
import type { Allowance } from '../../lab/commands/allowance.ts';

/** The part of `SessionState` that the simulation thread owns. */
export type EngineState = Omit<SessionState, keyof ClockState>;

/** The part of `SessionState` that the page owns. */
export type ClockState = Pick<
  SessionState,
  'playing' | 'speed' | 'autoPace' | 'behind' | 'hasTempo'
>;

export const STARTING: EngineState = {
  phase: { name: 'starting' },
  cluster: null,
  deleted: null,
  otherClusters: 0,
  storage: { kind: 'indexeddb' },
  isBehindOnStoring: false,
  waitingFor: null,
  host: 'workers',
  notices: [],
  linking: null,
  filling: null,
  violations: [],
  edition: NEWEST_EDITION,
  chosenEdition: NEWEST_EDITION,
  histories: [],
  playground: null,
};

/**
 * Whether the browser is rejecting all writes, usually because storage is full. Time cannot advance until that changes,
 * so a program's `run`, `until` and client calls stay pending. Its reads, such as `hash` and `export`, are answered
 * from memory, and may include events that a reload would lose.
 */
export const isStorageRefusing = ({ notices }: EngineState): boolean =>
  notices.some(({ kind }) => kind === 'nothing-stored');

/** Whether the cluster is waiting for the browser's storage, which is either slow or rejecting writes. */
export const isStuck = (state: EngineState): boolean =>
  state.waitingFor !== null || isStorageRefusing(state);

/** Whether the page is locked out of the selected cluster, because it does not hold that cluster's lock. */
export const isLockedOut = ({ name }: Phase): boolean => name === 'elsewhere' || name === 'waiting';

export interface OpenRequest {
  /** Why the cluster is kept only in memory, as shown to the user. Null to use IndexedDB. */
  readonly memory: string | null;
  /** The shared link in the page's URL fragment, if any. It points to a specific time in a recorded run. */
  readonly link: string | null;
  /** Whether all nodes run in the simulation thread, or each in its own worker. If null, hosts/host-placement.ts decides. */
  readonly host: 'one' | 'workers' | null;
  /** The URL's `edition` parameter (the engine version), unparsed. */
  readonly edition?: string | null;
  /** The URL's `api` parameter (the kind of key that plain lines mean), unparsed. */
  readonly api?: string | null;
  /** The cluster to create if none exists yet. */
  readonly first: ClusterPlan;
  /** Whether the page begins on a screen that does not show the user's cluster, such as a lesson or a puzzle. */
  readonly isUnseen?: boolean | undefined;
  /** The cluster to open, or null for the one that was open last. */
  readonly cluster: string | null;
  /** The crash reason, if the thread keeps crashing. In that case, no cluster is opened. */
  readonly stopped: string | null;
  /** The URL of a playground's WebSocket. The playground's cluster is opened instead of the user's own. */
  readonly feed?: string;
  /** If set, the Traffic view's cluster is opened instead of the user's own. */
  readonly traffic?: TrafficRequest | undefined;
}

export interface PumpAnswer {
  /** Whether the recording being played has ended, in which case time is paused at its end. */
  readonly ended: boolean;
}

/** The history calls, prefixed with `histories.` so that their names do not clash with the cluster calls. */
export type HistoryCalls = {
  readonly [Name in keyof ClusterHistoryCalls as `histories.${Name}`]: ClusterHistoryCalls[Name];
};

/**
 * The RPC calls that the simulation thread serves: the scripting API (lab/client/page-api.ts), cluster management
 * (session-types.ts), and page-only calls.
 */
export interface ConductorCalls
  extends Omit<PageLab, 'version' | 'import' | 'client' | 'run'>, Clusters, HistoryCalls {
  /**
   * Opens the last-used cluster or creates the first one, and must be called first. `linked` is true if the URL's shared
   * link was opened, in which case time is paused at the linked point.
   */
  begin(request: OpenRequest): { readonly linked: boolean };
  /** Sets the engine version for a lesson's thread, where `begin` is never called. Returns the version now in use. */
  chooseEdition(text: string): number;
  /** Sets what lines and conditions mean in the clusters that a lesson's thread opens from now on. */
  chooseDialect(dialect: Dialect): void;
  /** Creates a shareable link to the current time, or to the given point in the past. */
  link(past: Cut | null): LinkMade;
  /** Opens a shared link in a separate cluster, at the linked point in time. */
  openLink(link: string): Done;
  switchCluster(target: TrafficRequest | string | null): Done;
  /**
   * Advances time for one frame: by the given step or, for `max`, as far as the frame's time budget allows. With
   * `onlyToGoal`, time advances only while a wait condition is pending.
   */
  pump(step: FrameStep | 'max', onlyToGoal: boolean): PumpAnswer;
  /** Saves the current time immediately, because the page is being hidden or closed. */
  leave(): void;
  /** Acknowledges that the page has processed this many more records. */
  heard(count: number): void;
  dismiss(notice: number): void;
  skipRerun(): void;
  loadRest(): void;
  give(command: Command, mark?: Mark, allowance?: Allowance): IssueResult;
  /** Starts a `window.lab` call. If the call needs time to pass, it stays pending. */
  'program.start'(id: number, call: ProgramCall): ProgramProgress;
  /** Advances time until one of the pending `window.lab` calls completes. */
  'program.move'(): ProgramProgress;
  /** Like `until`, but frames advance time, so the user sees what happens along the way. Only one can be pending. */
  reach: PageLab['until'];
  /** Like `awaitLine`, but answers at once, and times out if it would have to wait. */
  checkLine(wait: LineWait): LineWaitAnswer;
  /** Like `reach`, for the wait before or after one of a lesson's lines. Call `checkLine` first. */
  awaitLine(wait: LineWait): LineWaitAnswer;
  /** Fast-forwards to the condition that `reach` or `awaitLine` is waiting for. */
  hurry(): void;
  evaluate(expression: string): Evaluation;
  /** What Loom says about the cluster now, for a lesson's step that has no text of its own. */
  headline(step: string): Wording;
  /** Words a step's last `headline` again, in the present language. Null if there was none. */
  headlineAgain(step: string): Wording | null;
  /** Makes a value available to expressions under this name. */
  bind(name: string, value: Value): void;
  /** Cancels all pending conditions. */
  cancel(): void;
  /** Opens a recording as a new cluster, either at its end or, for watching it play, at its beginning. */
  import(recording: unknown, from: 'end' | 'beginning'): ImportAnswer;
  /** Prevents histories from branching off before the current time. Called when a challenge begins. */
  fence(): void;
  run(line: string, allowance?: Allowance): ReturnType<PageLab['run']>;
  /** Runs one line of a scene's `setup`. */
  runSetup(line: string, isOpening: boolean): ReturnType<PageLab['run']>;
  /** While this is on, every command is marked as setup. */
  markAsSetup(isOn: boolean): void;
  'playground.rejoin': PlaygroundCalls['rejoin'];
  'playground.pause': PlaygroundCalls['pause'];
  'playground.hold': PlaygroundCalls['hold'];
  inside(query: ReplicaQuery, cut: Cut): ReplicaDisk | null;
  nodes(): readonly NodePlace[];
  /** Terminates a node's worker without warning. Returns false if the node has no worker. */
  terminate(node: NodeId): boolean;
}

/** The results that pending calls get if the simulation thread crashes. Calls not listed here are rejected. */
export function crashFallbacks(reason: string) {
  const refused = { ok: false, kind: 'no-cluster', reason } as const;
  const refusedLine = { ...refused, from: null, to: null, at: 0 };
  const canceled = { end: 'canceled', why: null, open: [], start: null } as const;
  const unmet = { met: false, kind: 'no-cluster', at: 0, why: reason } as const;
  return {
    begin: { linked: false },
    pump: { ended: false },
    step: { moved: false, at: 0 },
    leave: undefined,
    dismiss: undefined,
    skipRerun: undefined,
    hurry: undefined,
    markAsSetup: undefined,
    cancel: undefined,
    bind: undefined,
    heard: undefined,
    until: unmet,
    reach: unmet,
    checkLine: canceled,
    awaitLine: canceled,
    run: refusedLine,
    runSetup: refusedLine,
    give: refused,
    'program.start': refused,
    'program.move': refused,
    evaluate: refused,
    headline: { what: reason, then: null },
    import: refused,
    openLink: refused,
    switchCluster: refused,
    create: refused,
    open: refused,
    rename: refused,
    remove: refused,
    undoRemove: refused,
    forgetDeleted: refused,
    startOver: refused,
    undoStartOver: refused,
    history: refused,
    removeHistory: refused,
    fence: undefined,
    inside: null,
    'histories.list': [],
    'histories.prepare': undefined,
    'histories.actAt': { answer: refusedLine, switched: null },
    'histories.link': { ...refused, recording: null },
    'histories.backTo': refused,
    'histories.open': refused,
    'histories.adopt': refused,
    'histories.undo': refused,
    'histories.rename': refused,
    'histories.remove': refused,
    'histories.export': refused,
    'playground.rejoin': undefined,
    'playground.hold': undefined,
    'playground.pause': refusedLine,
  } satisfies FallbackResults<ConductorCalls>;
}

/** A notification from the simulation thread. Record batches are packed for transfer (packed-records.ts). */
export type ConductorEvent<Batch = readonly JournalRecord[]> =
  | { readonly news: 'state'; readonly state: EngineState }
  /**
   * Switches to another history, starting from the cluster state `begin`, or from scratch if it is null. If the cluster
   * is the same, `shared` counts the records that the old and new histories have in common.
   */
  | { readonly news: 'reset'; readonly begin: World | null; readonly shared?: number }
  | {
      readonly news: 'records';
      readonly batch: Batch;
      readonly reached: Micros;
      /** The engine is in the middle of a long call, such as `wait 10m`, so more batches will follow. */
      readonly rushes?: boolean;
    };
