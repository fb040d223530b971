// Defines the messages between the page and the conductor's thread: calls with their replies, and notifications. Order is
// preserved, so when a reply arrives, the page already has all the records that precede it.

import type { Mark } from '../../sim/mark.ts';
import type { NodePlace } from './browser-lab.ts';
import type { Value } from '../../base/expression.ts';
import type { Evaluation } from '../../lab/conditions/evaluation.ts';
import type { ReplicaQuery, ReplicaDisk } from '../../projections/pictures/inside/replica-disk.ts';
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

/** The part of `SessionState` that the conductor owns. The page adds the rest. */
export type EngineState = Pick<
  SessionState,
  | 'phase'
  | 'cluster'
  | 'deleted'
  | 'otherClusters'
  | 'storage'
  | 'isBehindOnStoring'
  | 'waitingFor'
  | 'host'
  | 'notices'
  | 'linking'
  | 'filling'
  | 'violations'
  | 'edition'
  | 'histories'
  | 'playground'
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
  histories: [],
  playground: null,
};

/** Whether the browser is rejecting all writes, usually because storage is full. Time cannot advance until that changes. */
export const isStorageRefusing = ({ notices }: EngineState): boolean =>
  notices.some(({ kind }) => kind === 'nothing-stored');

/** Whether the cluster is waiting for the browser's storage, which is either slow or rejecting writes. */
export const isStuck = (state: EngineState): boolean =>
  state.waitingFor !== null || isStorageRefusing(state);

/** The page has selected a cluster, but does not hold its lock. */
export const isLockedOut = ({ name }: Phase): boolean => name === 'elsewhere' || name === 'waiting';

export interface OpenRequest {
  /** The displayed reason for keeping the cluster only in memory, or null to use IndexedDB. */
  readonly memory: string | null;
  /** The link to a moment from the page's URL fragment, if any. */
  readonly link: string | null;
  /** Runs all nodes in the conductor's thread, or each in its own worker. If null, hosts/host-placement.ts decides. */
  readonly host: 'one' | 'workers' | null;
  /** The URL's `edition` parameter, unparsed. */
  readonly edition?: string | null;
  /** The cluster to make if there is none yet. */
  readonly first: ClusterPlan;
  /** The cluster to open, or null for the one that was open last. */
  readonly cluster: string | null;
  /** If the thread keeps crashing, the reason for not opening a cluster. Otherwise null. */
  readonly stopped: string | null;
  /** The URL of a playground's WebSocket. The playground's cluster is opened instead of the user's own. */
  readonly feed?: string;
  /** If set, Traffic's cluster is opened instead of the user's own. */
  readonly traffic?: TrafficRequest | undefined;
}

export interface PumpAnswer {
  /** The recording that was playing has ended, and time is stopped there. */
  readonly ended: boolean;
}

/** Clusters have calls of the same names, so these get a prefix. */
export type HistoryCalls = {
  readonly [Name in keyof ClusterHistoryCalls as `histories.${Name}`]: ClusterHistoryCalls[Name];
};

/**
 * The calls that the conductor's thread serves: the lab's (lab/client/page-api.ts), those on clusters (session-types.ts),
 * and page-only calls.
 */
export interface ConductorCalls
  extends Omit<PageLab, 'version' | 'import' | 'client' | 'run'>, Clusters, HistoryCalls {
  /**
   * The first call. Opens the last cluster, or creates the first one. `linked` means that the URL's link was opened,
   * and time is stopped at its moment.
   */
  begin(request: OpenRequest): { readonly linked: boolean };
  /** Sets the edition of a scene's thread, which gets no `begin`. Returns the edition that is now in use. */
  chooseEdition(text: string): number;
  /** A link to this moment, or to a past one. */
  link(past: Cut | null): LinkMade;
  /** Opens a separate cluster at the linked moment. */
  openLink(link: string): Done;
  switchCluster(target: TrafficRequest | string | null): Done;
  /**
   * Advances time for one frame: by a step, or for about as long as a frame lasts. With `onlyToGoal`, only if a condition
   * is pending.
   */
  pump(stretch: FrameStep | 'max', onlyToGoal: boolean): PumpAnswer;
  /** Saves the current time immediately, because the page is being hidden or closed. */
  leave(): void;
  /** Acknowledges that the page has processed this many more records. */
  heard(count: number): void;
  dismiss(notice: number): void;
  skipRerun(): void;
  loadRest(): void;
  give(command: Command, mark?: Mark, allowance?: Allowance): IssueResult;
  /** Starts a call of `window.lab`, and leaves it pending if it has to wait. */
  'program.start'(id: number, call: ProgramCall): ProgramProgress;
  /** Moves time until a pending call has ended. */
  'program.move'(): ProgramProgress;
  /** Like `until`, but frames advance time, so the user sees what happens along the way. Only one can be pending. */
  reach: PageLab['until'];
  /** Jumps straight to the condition that `reach` is waiting for. */
  hurry(): void;
  evaluate(expression: string): Evaluation;
  /** Makes a value available to expressions under this name. */
  bind(name: string, value: Value): void;
  /** Cancels all pending conditions. */
  cancel(): void;
  /** Opens a new cluster: at the recording's end, or at its beginning, to be watched. */
  import(recording: unknown, from: 'end' | 'beginning'): ImportAnswer;
  /** Prevents any history of this cluster from branching off before the current moment, at which a challenge begins. */
  fence(): void;
  run(line: string, allowance?: Allowance): ReturnType<PageLab['run']>;
  /** Runs one line of a scene's `setup`. */
  runSetup(line: string, isOpening: boolean): ReturnType<PageLab['run']>;
  'playground.rejoin': PlaygroundCalls['rejoin'];
  'playground.pause': PlaygroundCalls['pause'];
  'playground.hold': PlaygroundCalls['hold'];
  inside(asked: ReplicaQuery, cut: Cut): ReplicaDisk | null;
  nodes(): readonly NodePlace[];
  /** Ends a node's worker without notice. False if the node has no worker. */
  terminate(node: NodeId): boolean;
}

/** The fallback results of pending calls whose thread has crashed. Calls that are not listed are rejected. */
export function crashFallbacks(reason: string) {
  const refused = { ok: false, kind: 'no-cluster', reason } as const;
  const unmet = { met: false, kind: 'no-cluster', at: 0, why: reason } as const;
  return {
    begin: { linked: false },
    pump: { ended: false },
    step: { moved: false, at: 0 },
    leave: undefined,
    dismiss: undefined,
    skipRerun: undefined,
    hurry: undefined,
    cancel: undefined,
    bind: undefined,
    heard: undefined,
    until: unmet,
    reach: unmet,
    run: { ...refused, from: null, to: null, at: 0 },
    runSetup: { ...refused, from: null, to: null, at: 0 },
    give: refused,
    'program.start': refused,
    'program.move': refused,
    evaluate: refused,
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
    'histories.actAt': { answer: { ...refused, from: null, to: null, at: 0 }, switched: null },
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
    'playground.pause': { ...refused, from: null, to: null, at: 0 },
  } satisfies FallbackResults<ConductorCalls>;
}

/** Between threads, a batch is packed (packed-records.ts). */
export type ConductorEvent<Batch = readonly JournalRecord[]> =
  | { readonly news: 'state'; readonly state: EngineState }
  /** Another history begins: with its first record, or with this world and what came after it. `shared` is set if it belongs to the same cluster, and counts the records that it has in common with the last one. */
  | { readonly news: 'reset'; readonly begin: World | null; readonly shared?: number }
  | {
      readonly news: 'records';
      readonly batch: Batch;
      readonly reached: Micros;
      /** The engine is in the middle of a long call, such as `wait 10m`, so more batches will follow. */
      readonly rushes?: boolean;
    };
