// The messages between the page and the conductor's thread: calls with answers, and unsolicited news. They keep their
// order, so the page has all records up to an answer when that answer arrives.

import type { Mark } from '../../sim/mark.ts';
import type { NodePlace } from './browser-lab.ts';
import type { Value } from '../../base/expression.ts';
import type { Evaluation } from '../../lab/conditions/evaluation.ts';
import type { ReplicaAsked, ReplicaDisk } from '../../projections/pictures/inside/replica-disk.ts';
import type { World } from '../../projections/state/world.ts';
import type { ImportAnswer, PageLab } from '../../lab/client/page-api.ts';
import type { ProgramCall, Progress } from '../../lab/client/program-calls.ts';
import type { LinkMade } from '../../lab/recording/moment-link.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Cut } from '../../sim/replay.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { Stretch } from './pace.ts';
import type { Answers } from './rpc.ts';
import type {
  ClusterHistoryCalls,
  ClusterPlan,
  Clusters,
  Done,
  Given,
  Phase,
  PlaygroundCalls,
  SessionState,
  TrafficWish,
} from './session-types.ts';
import type { Allowance } from '../../lab/commands/allowance.ts';

/** What the conductor's side knows of `SessionState`; the page adds what is its own. */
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

/** The browser refuses to store anything, usually because it has no room. Time cannot move until that changes. */
export const isStorageRefusing = ({ notices }: EngineState): boolean =>
  notices.some(({ kind }) => kind === 'nothing-stored');

/** The cluster is waiting for the browser's storage, which is either slow or refuses to store. */
export const isStuck = (state: EngineState): boolean =>
  state.waitingFor !== null || isStorageRefusing(state);

/** The page has selected a cluster, but does not hold its lock. */
export const isLockedOut = ({ name }: Phase): boolean => name === 'elsewhere' || name === 'waiting';

export interface OpenRequest {
  /** Nothing is stored, with the reason that is shown; null: IndexedDB. */
  readonly memory: string | null;
  /** The link to a moment that the page's address ends in; null: it has none. */
  readonly link: string | null;
  /** All nodes in the conductor's thread, or each always in a worker of its own; null: as it suits (hosts/host-placement.ts). */
  readonly host: 'one' | 'workers' | null;
  /** The address's `edition`, as it was written. */
  readonly edition?: string | null;
  /** The cluster to make if there is none yet. */
  readonly first: ClusterPlan;
  /** The cluster to open; null: the one that was open last. */
  readonly cluster: string | null;
  /** Null, or why none is opened: the thread has crashed over it again and again. */
  readonly stopped: string | null;
  /** The address of a playground's WebSocket. Its cluster is opened in place of the visitor's own. */
  readonly feed?: string;
  /** Traffic's cluster is opened in place of the visitor's own. */
  readonly traffic?: TrafficWish | undefined;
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
 * The calls that the conductor's thread answers: those of the lab (lab/client/page-api.ts), those on clusters (session-types.ts),
 * and what only the page asks.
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
  /** Opens a cluster of its own at the moment that a link leads to. */
  openLink(link: string): Done;
  switchCluster(wish: TrafficWish | string | null): Done;
  /**
   * Advances time for one frame: by a stretch, or for about as long as a frame lasts. With `onlyToGoal`, only if a
   * condition is waiting.
   */
  pump(stretch: Stretch | 'max', onlyToGoal: boolean): PumpAnswer;
  /** The page is hidden or left: how far time has come is stored at once. */
  leave(): void;
  /** The page has taken in so many more records. */
  heard(count: number): void;
  dismiss(notice: number): void;
  skipRerun(): void;
  loadRest(): void;
  give(command: Command, mark?: Mark, allowance?: Allowance): Given;
  /** Starts a call of `window.lab`, and leaves it pending if it has to wait. */
  'program.start'(id: number, call: ProgramCall): Progress;
  /** Moves time until a pending call has ended. */
  'program.move'(): Progress;
  /** As `until`, but frames move time: what happens on the way is seen. One at a time. */
  reach: PageLab['until'];
  /** What `reach` waits for is reached at once. */
  hurry(): void;
  evaluate(expression: string): Evaluation;
  /** Expressions know this value by this name from now on. */
  bind(name: string, value: Value): void;
  /** Ends every waiting condition. */
  cancel(): void;
  /** Opens a new cluster: at the recording's end, or at its beginning, to be watched. */
  import(recording: unknown, from: 'end' | 'beginning'): ImportAnswer;
  /** No history of this cluster may differ before the present moment, at which a challenge begins. */
  fence(): void;
  run(line: string, allowance?: Allowance): ReturnType<PageLab['run']>;
  /** Runs one line of a scene's `setup`. */
  runSetup(line: string, isOpening: boolean): ReturnType<PageLab['run']>;
  'playground.rejoin': PlaygroundCalls['rejoin'];
  'playground.pause': PlaygroundCalls['pause'];
  'playground.hold': PlaygroundCalls['hold'];
  inside(asked: ReplicaAsked, cut: Cut): ReplicaDisk | null;
  nodes(): readonly NodePlace[];
  /** Ends a node's worker without notice. False if the node has no worker. */
  terminate(node: NodeId): boolean;
}

/** What calls are answered whose thread has ended. Those that are left out fail. */
export function answersOfEnded(reason: string) {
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
  } satisfies Answers<ConductorCalls>;
}

/** Between threads, a batch is packed (packed-records.ts). */
export type News<Batch = readonly JournalRecord[]> =
  | { readonly news: 'state'; readonly state: EngineState }
  /** Another history begins: with its first record, or with this world and what came after it. `shared` is set if it belongs to the same cluster, and counts the records that it has in common with the last one. */
  | { readonly news: 'reset'; readonly begin: World | null; readonly shared?: number }
  | {
      readonly news: 'records';
      readonly batch: Batch;
      readonly reached: Micros;
      /** The engine is in the middle of a long call, such as `wait 10m`: more batches follow. */
      readonly rushes?: boolean;
    };
