// Defines the interface between `ui` and the simulation threads: what the page can read from its cluster, and what it
// can ask the cluster to do. page/page-session.ts implements it.

import type { Mark, Marked } from '../../sim/mark.ts';
import { t } from '../../language/translate.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { GivenAt, Switched } from '../../lab/histories/histories.ts';
import type { History } from '../../lab/histories/history.ts';
import type { NumberedHistory } from '../../lab/histories/history-storage.ts';
import type { RunAnswer, UntilAnswer } from '../../lab/verbs/answers.ts';
import type { Divergence } from '../../lab/recording/divergence.ts';
import type { FeedStatus } from '../../lab/recording/feed.ts';
import type { LinkProgress } from '../../lab/lab.ts';
import type { Read } from '../../lab/recording/recording-format.ts';
import type { LinkMade } from '../../lab/recording/moment-link.ts';
import type { Command } from '../../sim/command.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import type { World } from '../../projections/state/world.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ReplicaQuery, ReplicaDisk } from '../../projections/pictures/inside/replica-disk.ts';
import type { Cut } from '../../sim/replay.ts';
import type { Allowance } from '../../lab/commands/allowance.ts';

export type RerunKind = 'own' | 'opened' | 'trial';

/** The page's phase. In every phase except `running`, a status screen covers or replaces the cluster. */
export type Phase =
  | { readonly name: 'starting' }
  /**
   * A recording is being replayed in memory. `done` is the progress and `of` the total, in virtual microseconds. `whose`
   * is `own` after a reload, `opened` when opening a recording or history, and `trial` for a copy used to try out an
   * action. Records keep arriving during the replay.
   */
  | {
      readonly name: 'rerunning';
      readonly whose: RerunKind;
      readonly done: Micros;
      readonly of: Micros;
    }
  | { readonly name: 'running' }
  /** Waiting for the cluster's lock, although no other tab has said that it holds it. The `clusters` API still works. */
  | { readonly name: 'waiting' }
  /** Another tab has this cluster open. The `clusters` API can still open or create a different one. */
  | { readonly name: 'elsewhere' }
  /** A newer Loom wrote this database or, if `gaveWay` is set, took it over from this tab. The `clusters` API still works. */
  | { readonly name: 'newer'; readonly where: string; readonly gaveWay?: true }
  /** The cluster failed because of a bug in Loom or a lack of storage space. The `clusters` API still works. */
  | { readonly name: 'failed'; readonly why: 'bug' | 'storage-full'; readonly reason: string };

/**
 * Why a cluster had to start a new history from the data on its disks. `other-build` means that a history recorded by
 * another version of Loom failed to replay.
 */
export type NewHistoryReason = 'other-build' | 'disks-differ' | 'unreadable' | 'skipped';

/** A one-time message for the user. It stays until `dismiss` is called. */
export type Notice = { readonly id: number } & (
  | { readonly kind: 'node-died'; readonly node: NodeId; readonly reason: string }
  | { readonly kind: 'storage-full'; readonly node: NodeId; readonly reason: string }
  /** The browser is rejecting writes, so time is paused. The notice disappears once space is available. */
  | { readonly kind: 'nothing-stored'; readonly full: boolean; readonly reason: string }
  /** The browser or another tab deleted this tab's databases. `cluster` says what happened to the running cluster, if any. */
  | { readonly kind: 'storage-lost'; readonly cluster: 'storing' | 'stored' | 'memory' | 'none' }
  /** The data was recovered from the disks, but the history could not be replayed, so a new one has begun. */
  | {
      readonly kind: 'history-begins-anew';
      readonly why: NewHistoryReason;
      /** The location and nature of the damage, for a bug report. Null if nothing is damaged. */
      readonly reason: string | null;
    }
  /** These nodes unexpectedly lost their disks and count as destroyed. `data` says how much data the others still hold. */
  | {
      readonly kind: 'disks-lost';
      readonly nodes: readonly NodeId[];
      readonly data: 'all' | 'some' | 'none';
    }
  /** These nodes' disks were missing or damaged. They were rebuilt from the history, or from the stores' data in PD's case. */
  | { readonly kind: 'disks-restored'; readonly nodes: readonly NodeId[] }
  /** `count` clusters were missing from the cluster list, and have been added back from their databases. */
  | { readonly kind: 'clusters-found'; readonly count: number }
  | { readonly kind: 'tab-was-hidden' }
  /** The simulation thread crashed and was replaced. An in-memory cluster restarts from the beginning. */
  | { readonly kind: 'thread-replaced'; readonly inMemory: boolean }
  /** A shared link could not be opened, and nothing was changed. `reason` says why and what the user can do. */
  | { readonly kind: 'link-refused'; readonly reason: string }
  /** Replaying a link or recording produced different events than the original run. `cluster` keeps the original recording. */
  | {
      readonly kind: 'link-differs' | 'recording-differs';
      readonly divergence: Divergence;
      readonly cluster: string;
    }
  /** The recording could not be saved to the session database, so a reload may lose recent changes. */
  | { readonly kind: 'recording-not-stored'; readonly reason: string }
);

export interface ClusterInfo {
  readonly id: string;
  readonly name: string;
  /** Wall-clock time, milliseconds since 1970. */
  readonly created: number;
  readonly seed: number;
  readonly stores: number;
  readonly clients: number;
  readonly settings: SettingChanges;
  /** Whether the last "start over" can be undone. */
  readonly canUndo: boolean;
  /** Set if the cluster belongs to the Traffic view. It starts under load, and is never opened as the user's own cluster. */
  readonly isTraffic?: true;
}

/** Selects which of the Traffic view's clusters to open. */
export interface TrafficRequest {
  /** Null if any seed will do. */
  readonly seed: number | null;
  /** The cluster that this tab had open last. */
  readonly last: string | null;
}

/** Virtual microseconds per real second, or `max` to run as fast as possible. */
export type Speed = Micros | 'max';

/** The state of this tab's connection to the playground named in its URL. */
export interface PlaygroundConnection extends FeedStatus {
  /**
   * `absent`: no playground serves this page. `private`: the user changed the past or opened something else. `differs`:
   * the replay produced a different hash. In any state but `following`, the cluster is an ordinary in-memory one.
   */
  readonly link: 'connecting' | 'following' | 'absent' | 'private' | 'ended' | 'differs';
  /** Whether the connection is closed. Commands that it already delivered may still be replaying. */
  readonly isClosed: boolean;
  readonly mayCommand: boolean;
  /** How far the local copy lags behind the playground, in whole seconds. */
  readonly behind: number;
  /** How many times the playground has restarted its history, and how many commands this tab missed before the last restart. */
  readonly rolledOver: { readonly count: number; readonly skipped: number } | null;
}

/** The smallest lag to report. A shorter one would be over before the user could read the message. */
const BEHIND_SECONDS = 2;

export const isCatchingUp = (following: PlaygroundConnection | null): boolean =>
  (following?.behind ?? 0) >= BEHIND_SECONDS;

export const pauseWarning = (): string => t('Your program may time out while time is paused.');

export interface PlaygroundCalls {
  /** Reconnects to the playground, replacing the open cluster. */
  rejoin(): Promise<void>;
  /** Pauses the playground itself, or lets it run. `Session.stop` stops only this tab. */
  pause(on: boolean): Promise<RunAnswer>;
  /** Holds the local copy back while the user views the past, so that the page does not drop the records being viewed. */
  hold(on: boolean): Promise<void>;
}

export interface SessionState {
  readonly phase: Phase;
  readonly cluster: ClusterInfo | null;
  /** The most recently deleted cluster, which `undoRemove` restores. For `bytes`, see ClusterRow. */
  readonly deleted: { readonly name: string; readonly bytes: number | null } | null;
  /** The number of other stored clusters. */
  readonly otherClusters: number;
  /** Whether part of the running history has not been stored yet. */
  readonly isBehindOnStoring: boolean;
  /** The database that this tab has been waiting on for several seconds, or `loom/*` for storage as a whole. */
  readonly waitingFor: string | null;
  readonly storage:
    | { readonly kind: 'indexeddb' }
    | { readonly kind: 'memory'; readonly reason: string };
  /** Whether each node has its own worker, or all run in the simulation thread. */
  readonly host: 'workers' | 'one';
  readonly playing: boolean;
  readonly speed: Speed;
  readonly autoPace: boolean;
  /** Whether the narrator currently controls the speed. */
  readonly hasTempo?: boolean;
  /** The factor by which time ran slower than requested over about the last second, or 1 if it keeps up. */
  readonly behind: number;
  readonly notices: readonly Notice[];
  /** Set while the recording is being replayed in memory to create a link to a past moment. */
  readonly linking: LinkProgress | null;
  /** The number of rows written so far, while a history's large disks are being stored. Time is paused until that is done. */
  readonly filling: { readonly done: number; readonly of: number } | null;
  /** The invariant violations in this history, oldest first. The simulation paused at each one. */
  readonly violations: readonly ProvenViolation[];
  /** The engine version that this history began with. */
  readonly edition: number;
  /** The engine version that new clusters get, which the page's address may choose. */
  readonly chosenEdition: number;
  /** All histories (alternative timelines) of the open cluster, including the running one. */
  readonly histories: readonly History[];
  /** Null unless the page's URL names a playground. */
  readonly playground: PlaygroundConnection | null;
}

/** An invariant violation, and the records still in the buffer that prove it. The violating record comes first. */
export interface ProvenViolation {
  readonly violation: Violation;
  readonly witnesses: readonly JournalRecord[];
}

/** Receives records in journal order, starting with the oldest that the page has. */
export interface RecordListener {
  /**
   * Tells the listener to discard its state, before the first batch and whenever the cluster or history changes. `begin`
   * is a private copy of the cluster state before the next batch, or null if nothing has happened yet.
   */
  reset(begin: World | null): void;
  /**
   * Called when the cluster switches to a history that shares its first `shared` records with the previous one. `begin`
   * is the cluster state before the next batch. `kept` has already dropped the obsolete records. A listener without this
   * method is reset instead.
   */
  rewind?(begin: World, shared: number): void;
  /** Delivers the next records and the virtual time that the engine has reached. `batch` may be empty. */
  records(batch: readonly JournalRecord[], reached: Micros): void;
}

/** The result of issuing a command: the number of the operation that it started, if any, and its line, or why it was rejected. */
export type IssueResult = Read<{ readonly op: number | null; readonly line?: string }>;

export type Done = Read<unknown>;

export interface ClusterPlan extends Pick<
  ClusterInfo,
  'stores' | 'clients' | 'seed' | 'settings' | 'isTraffic'
> {
  readonly name?: string;
  /** Gives the cluster a leader and some data before it is first shown. */
  readonly filled?: true;
}

export interface ClusterRow extends ClusterInfo {
  /** Loom's own estimate of the size of the cluster's databases, or null if it could not be measured. */
  readonly bytes: number | null;
  /** The number of stores that have a disk now (`stores` is the initial number), or null for an in-memory cluster. */
  readonly storesNow: number | null;
  readonly open: 'here' | 'elsewhere' | 'no';
  /** All of the cluster's histories except the running one. */
  readonly histories: readonly NumberedHistory[];
}

/** A user's action at a past moment: a command or a console line. */
export type Act = ((Marked & { readonly command: Command }) | { readonly line: string }) & {
  readonly allowance?: Allowance;
};

export interface Acted {
  /** Null if the line advances time. In that case it has not run yet, and the caller must run it in the new history. */
  readonly answer: RunAnswer | null;
  /** Null if no history was started, because the action was refused or was only a query. */
  readonly switched: Switched | null;
}

/** Manages the open cluster's histories (alternative timelines) by number. A rejected call changes nothing. */
export interface ClusterHistoryCalls {
  list(): Promise<readonly History[]>;
  /** Replays up to a past point in advance, so that branching from there is fast. Has no visible effect. */
  prepare(cut: Cut): Promise<void>;
  /** Starts a new history by running a command or console line at a point in the past. */
  actAt(cut: Cut, act: Act): Promise<Acted>;
  /** Starts a new history at a past moment. */
  backTo(cut: Cut): Promise<Read<Switched>>;
  /** Returns to a history and continues from its end. */
  open(number: number): Promise<Read<Switched>>;
  /** Starts a new history from a recording of the same cluster, and continues from its end. */
  adopt(recording: unknown, name: string): Promise<Read<Switched>>;
  /** Replays the history without one of its commands, by default the latest. */
  undo(which?: GivenAt | null): Promise<Read<Switched>>;
  rename(number: number, name: string): Promise<Done>;
  remove(number: number): Promise<Done>;
  /** Returns the history's recording as JSON text. */
  export(number: number): Promise<Read<{ readonly text: string }>>;
  /** Returns a link to the end of the history. */
  link(number: number): Promise<LinkMade>;
}

/** The page keeps the newest records up to this weight, of which an ordinary record has 1 (record-buffer.ts). */
export const RECORDS_KEPT = 200_000;
/** Of the records before those, it keeps this weight of each type. */
export const OLDER_PER_TYPE = 200;

/** The storage key of the recording that a cluster was originally opened from. */
export const ORIGINAL = 'original';

export interface Clusters {
  list(): Promise<{
    readonly clusters: readonly ClusterRow[];
    /** The browser's storage estimate for the whole origin, in bytes, or null if unavailable. */
    readonly usage: number | null;
    readonly quota: number | null;
  }>;
  /** Creates a cluster and opens it. */
  create(plan: ClusterPlan): Promise<Done>;
  open(id: string): Promise<Done>;
  rename(id: string, name: string): Promise<Done>;
  /**
   * Deletes a cluster, which can be restored until the next deletion. Deleting the open cluster opens a new one with the
   * same configuration and a new name.
   */
  remove(id: string): Promise<Done>;
  /** Restores and opens the most recently deleted cluster. */
  undoRemove(): Promise<Done>;
  /** Permanently discards the most recently deleted cluster. */
  forgetDeleted(): Promise<Done>;
  /**
   * Restarts the open cluster from time zero, with the same seed and empty disks. This can be undone until the next call,
   * which moves the old history to the saved histories. With `filled`, the cluster gets a leader and the sample keys.
   */
  startOver(filled?: true): Promise<Done>;
  /** Undoes the last `startOver`. */
  undoStartOver(): Promise<Done>;
  /** Returns one of a cluster's saved histories as file contents: a recording, or a dump if it is unreadable. */
  history(id: string, key: string): Promise<Read<{ readonly text: string }>>;
  /** Permanently deletes one of a cluster's saved histories. */
  removeHistory(id: string, key: string): Promise<Done>;
  /** Returns the contents of the open cluster's databases as JSON text, even if Loom cannot read them. */
  dump(): Promise<string>;
}

export interface Session {
  /**
   * Opens the cluster with this id, the Traffic view's cluster, or the user's own (null), creating it if needed. A
   * cluster that is closed by this call or by `create` later resumes where it left off, without a simulated power cut.
   */
  switchCluster(target: TrafficRequest | string | null): Promise<Done>;
  /** Whether animation frames advance time. Always false in a script-driven demo, even if the page appears to be playing. */
  readonly runsByItself: () => boolean;
  /** A counter that increases whenever a program acts or advances time through `window.lab`. Reads do not count. */
  readonly timesDriven: () => number;
  readonly state: () => SessionState;
  /** Calls the listener after each change of `state()`. Returns a function that unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
  /** Sends the listener the buffered records (the newest 200,000), then each new batch. */
  onRecords(listener: RecordListener): () => void;
  /** Returns the buffered records, in order and without gaps. At least the newest 200,000 are kept. */
  kept(): readonly JournalRecord[];
  /** Returns the last few records of each type from before those of `kept`. */
  older(): ReadonlyMap<string, readonly JournalRecord[]>;

  /**
   * Call this once per animation frame, with its timestamp. Advances time while playing. The gap between frames is capped
   * at 100 ms plus `napMs`, the time that the page deliberately slept.
   */
  frame(wallMs: number, napMs?: number): void;
  /** Returns the virtual time to render. The engine has reached it, and all records up to it have arrived. */
  shownAt(): Micros;
  /** Whether the engine is running at full speed, not frame by frame, to reach a distant moment or catch up with a playground. */
  rushes(): boolean;
  /** Call with false when the page is hidden or closed, and with true when it is visible again. Time is paused in between. */
  setVisible(visible: boolean): void;
  /** Holds time while a screen without a cluster covers this one. Unlike `stop`, it does not change the user's choice. */
  setCovered(isCovered: boolean): void;

  play(): void;
  stop(): void;
  /** Keeps violations from pausing time until the returned function is called. Lessons and challenges cause them on purpose. */
  expectViolations(): () => void;
  /** Pauses, runs exactly one simulation input, and resolves once it is rendered. Returns false if no inputs are left. */
  step(): Promise<boolean>;
  /** Pauses playback, then simulates until the expression is true, for at most 60 s of virtual time. */
  until(expression: string): Promise<UntilAnswer>;
  /** Cancels all pending conditions. */
  cancel(): void;
  setSpeed(speed: Speed): void;
  setAutoPace(on: boolean): void;
  /** Overrides the user's chosen speed. Pass null to remove the override. */
  setTempo(speed: Micros | null): void;
  /** Keeps auto pace from hurrying. Unlike `setAutoPace`, it does not change the user's choice. */
  setSteady(isSteady: boolean): void;
  dismiss(notice: number): void;

  /** Issues a command. `allowance` only limits what an error message may suggest, so the caller must enforce it. */
  give(command: Command, mark?: Mark, allowance?: Allowance): Promise<IssueResult>;
  /** Runs a console line, like `window.lab.run`, but rejects commands that `allowance` does not permit. */
  run(line: string, allowance?: Allowance): Promise<unknown>;

  /**
   * Abandons the replay of a recording. The user's own cluster continues from its disks without its history; a recording
   * that is being opened is discarded.
   */
  skipRerun(): void;
  /** Preloads the console's code in the simulation thread, so that the first command does not wait for it. */
  loadRest(): void;

  /** Returns a replica's disk contents at the given time, including unsynced writes, or null if no cluster is running. */
  inside(query: ReplicaQuery, cut: Cut): Promise<ReplicaDisk | null>;

  readonly clusters: Clusters;
  readonly histories: ClusterHistoryCalls;
  readonly playground: PlaygroundCalls;
  /** Returns a URL fragment that links to the current or a past moment, or the reason why it cannot be created. */
  link(past?: Cut | null): Promise<LinkMade>;
  /** Opens a shared link in a separate cluster, paused at the linked time. A failure is also shown as a notice. */
  openLink(link: string): Promise<Done>;
  /** The recording as JSON text. */
  exportRecording(): Promise<string>;
  /** Opens a new cluster that replays the recording. On failure, the result says what is wrong and where. */
  importRecording(json: string): Promise<Done>;
}
