// Defines the interface between `ui` and the threads below it: what the page can read from its cluster and ask it to do.
// session.ts implements it.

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

/** The page's phase. Every phase except `running` is drawn over the cluster or in its place. */
export type Phase =
  | { readonly name: 'starting' }
  /**
   * A recording is run again in memory, `done` of `of` virtual microseconds: one's own after a reload, one that is
   * being opened, or a copy on which an action is tried first. Records come meanwhile.
   */
  | {
      readonly name: 'rerunning';
      readonly whose: RerunKind;
      readonly done: Micros;
      readonly of: Micros;
    }
  | { readonly name: 'running' }
  /** The cluster's lock has not come, and no tab has said that it owns it. It opens when the lock comes. `clusters` works. */
  | { readonly name: 'waiting' }
  /** Another tab has this cluster open. `clusters` works: another one can be opened or made. */
  | { readonly name: 'elsewhere' }
  /** A newer Loom wrote this database, or with `gaveWay` asked for it while this tab was open. `clusters` works. */
  | { readonly name: 'newer'; readonly where: string; readonly gaveWay?: true }
  /** A bug in Loom, or no room to open the cluster. `clusters` works. */
  | { readonly name: 'failed'; readonly why: 'bug' | 'storage-full'; readonly reason: string };

/** Why a cluster continues from its disks with a new history. With `other-build`, another version's history does not replay. */
export type NewHistoryReason = 'other-build' | 'disks-differ' | 'unreadable' | 'skipped';

/** A one-time message for the user. It stays until `dismiss` is called. */
export type Notice = { readonly id: number } & (
  | { readonly kind: 'node-died'; readonly node: NodeId; readonly reason: string }
  | { readonly kind: 'storage-full'; readonly node: NodeId; readonly reason: string }
  /** The browser refuses to store data, so time is stopped. The notice disappears once there is room. */
  | { readonly kind: 'nothing-stored'; readonly full: boolean; readonly reason: string }
  /** Databases were taken away under this tab. `cluster` says what has become of the running one, if there was one. */
  | { readonly kind: 'storage-lost'; readonly cluster: 'storing' | 'stored' | 'memory' | 'none' }
  /** All data is there, from the disks. Their history could not be run again, and a new one has begun. */
  | {
      readonly kind: 'history-begins-anew';
      readonly why: NewHistoryReason;
      /** The location and nature of the damage, for a bug report. Null if nothing is damaged. */
      readonly reason: string | null;
    }
  /**
   * These nodes unexpectedly lost their disks and count as destroyed. `data` says how much of their data the others
   * still hold.
   */
  | {
      readonly kind: 'disks-lost';
      readonly nodes: readonly NodeId[];
      readonly data: 'all' | 'some' | 'none';
    }
  /** The disks of these nodes were gone or damaged, and were written again: from the history, or PD's from the stores. */
  | { readonly kind: 'disks-restored'; readonly nodes: readonly NodeId[] }
  /** So many clusters were missing from the list. Their databases are there, and they are listed again. */
  | { readonly kind: 'clusters-found'; readonly count: number }
  | { readonly kind: 'tab-was-hidden' }
  /** The thread that runs the cluster crashed. Another one took over; a cluster in memory started over. */
  | { readonly kind: 'thread-replaced'; readonly inMemory: boolean }
  /** A link to a moment leads nowhere, with the reason and what can be done. Nothing else is touched. */
  | { readonly kind: 'link-refused'; readonly reason: string }
  /** A link or a recording led to another journal than its maker's. `cluster` keeps the original. */
  | {
      readonly kind: 'link-differs' | 'recording-differs';
      readonly divergence: Divergence;
      readonly cluster: string;
    }
  /** The session database refuses to store the recording; a reload may lose what came since. */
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
  /** Set if Loom created the cluster for Traffic. It starts under load, and never opens in place of the user's own cluster. */
  readonly isTraffic?: true;
}

/** Which of Traffic's clusters to open. */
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
   * `absent` means that no playground serves this page, `private` that the user changed the past or opened something
   * else, and `differs` that the replay produced another hash. In any state but `following`, the cluster is an ordinary
   * in-memory one.
   */
  readonly link: 'connecting' | 'following' | 'absent' | 'private' | 'ended' | 'differs';
  /** Whether the connection is closed. What it delivered may still be replaying. */
  readonly isClosed: boolean;
  readonly mayCommand: boolean;
  /** Whole seconds that the copy still has to replay. */
  readonly behind: number;
  /** How many times the playground has started a new history, and how many commands of the last one this tab missed. */
  readonly rolledOver: { readonly count: number; readonly skipped: number } | null;
}

/** A shorter lag would be over before the user could read a message about it. */
const BEHIND_SECONDS = 2;

export const isCatchingUp = (following: PlaygroundConnection | null): boolean =>
  (following?.behind ?? 0) >= BEHIND_SECONDS;

export const pauseWarning = (): string => t('Your program may time out while time is paused.');

export interface PlaygroundCalls {
  /** Follows the playground again, replacing the open cluster. */
  rejoin(): Promise<void>;
  /** Pauses the playground itself, or lets it run. `Session.stop` stops only this tab. */
  pause(on: boolean): Promise<RunAnswer>;
  /** Holds the local copy back while the user views the past, so that the page does not drop the records being viewed. */
  hold(on: boolean): Promise<void>;
}

export interface SessionState {
  readonly phase: Phase;
  readonly cluster: ClusterInfo | null;
  /** The most recently deleted cluster, which `undoRemove` restores. `bytes` is as in ClusterRow. */
  readonly deleted: { readonly name: string; readonly bytes: number | null } | null;
  /** The number of other stored clusters. */
  readonly otherClusters: number;
  /** Whether part of the running history has not been stored yet. */
  readonly isBehindOnStoring: boolean;
  /** The database for which the browser has kept this tab waiting for seconds, or `loom/*` for the storage as a whole. */
  readonly waitingFor: string | null;
  readonly storage:
    | { readonly kind: 'indexeddb' }
    | { readonly kind: 'memory'; readonly reason: string };
  /** Whether each node has its own worker, or all run in the conductor's thread. */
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
  /** The progress, in rows, of writing a history's large disks. Time is stopped meanwhile. */
  readonly filling: { readonly done: number; readonly of: number } | null;
  /** The invariant violations in this history, oldest first. Time stopped at each of them. */
  readonly violations: readonly ProvenViolation[];
  /** The edition of the engine that this history began with. */
  readonly edition: number;
  /** The histories of the open cluster, with the live one. */
  readonly histories: readonly History[];
  /** Null unless the page's URL names a playground. */
  readonly playground: PlaygroundConnection | null;
}

/** An invariant violation with the records that prove it, as far as they are still buffered. The violating record is first. */
export interface ProvenViolation {
  readonly violation: Violation;
  readonly witnesses: readonly JournalRecord[];
}

/** Receives records in journal order, starting with the oldest that the page has. */
export interface RecordListener {
  /**
   * Discards all state, because another cluster or history begins. Also called before the first batch. `begin` is the
   * listener's own copy of the world before that batch, or null if nothing has happened yet.
   */
  reset(begin: World | null): void;
  /**
   * The cluster continues in another of its histories, which shares the first `shared` records with the previous one.
   * `begin` is the world before the next batch. `kept` has already dropped the records that no longer apply. A listener
   * without this method is reset instead.
   */
  rewind?(begin: World, shared: number): void;
  /** The next records, and the instant that the engine has now reached; `batch` may be empty. */
  records(batch: readonly JournalRecord[], reached: Micros): void;
}

/** A command was accepted, with the number of the operation if it started one, or refused with an explanation. */
export type IssueResult = Read<{ readonly op: number | null }>;

export type Done = Read<unknown>;

export interface ClusterPlan {
  readonly name?: string;
  readonly stores: number;
  readonly clients: number;
  readonly seed: number;
  readonly settings: SettingChanges;
  /** Gives the cluster a leader and some data before it is first shown. */
  readonly filled?: true;
  readonly isTraffic?: true;
}

export interface ClusterRow extends ClusterInfo {
  /** The size of the cluster's databases by Loom's own count, or null if it could not be measured. */
  readonly bytes: number | null;
  /** The number of stores that have a disk now (`stores` is the initial number), or null for an in-memory cluster. */
  readonly storesNow: number | null;
  readonly open: 'here' | 'elsewhere' | 'no';
  /** The cluster's histories, except the one that it is running. */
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

/** The histories of the open cluster, by their numbers. A refusal changes nothing. */
export interface ClusterHistoryCalls {
  list(): Promise<readonly History[]>;
  /** Replays up to a past moment in advance, so that acting there is quick. It changes nothing. */
  prepare(cut: Cut): Promise<void>;
  /** Starts a new history with this action. */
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

/** The page keeps at least this many of the newest records. */
export const RECORDS_KEPT = 200_000;

/** The key of a cluster's `original` history. */
export const ORIGINAL = 'original';

export interface Clusters {
  list(): Promise<{
    readonly clusters: readonly ClusterRow[];
    /** The browser's estimate for the whole origin, in bytes; null if it gives none. */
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
   * Restarts the open cluster from time zero, with the same seed and empty disks. This can be undone until the next call;
   * after that, the old history is one of the saved histories.
   */
  /** With `filled`, the cluster has a leader and the sample keys again. */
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
   * Opens Traffic's cluster or, for null, the user's own, creating it if needed. A string is the id of any cluster. A
   * cluster that was left this way, or for a new cluster, later resumes without a power cut.
   */
  switchCluster(target: TrafficRequest | string | null): Promise<Done>;
  /** Whether frames move time. In an exact demo they never do, even while the page shows that it is playing. */
  readonly runsByItself: () => boolean;
  /** A counter that increases whenever a program acts or advances time through `window.lab`. Reads do not count. */
  readonly timesDriven: () => number;
  readonly state: () => SessionState;
  /** Calls the listener after each change of `state()`. Returns a function that unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
  /** Sends the listener the buffered records (the newest 200,000), then each new batch. */
  onRecords(listener: RecordListener): () => void;
  /** The newest records, in order and without gaps, for looking back. At least 200,000, if there were that many. */
  kept(): readonly JournalRecord[];

  /**
   * Call this once per animation frame, with its timestamp. Advances time while playing. Gaps are capped at 100 ms plus
   * `napMs`, the page's deliberate idle delay.
   */
  frame(wallMs: number, napMs?: number): void;
  /** The instant to draw. The engine has reached it, and the records are complete up to it. */
  shownAt(): Micros;
  /** Whether the engine is running at full speed, not frame by frame, to reach a distant moment or catch up with a playground. */
  rushes(): boolean;
  /** Call with false when the page is hidden or left, and with true when it is back. Time is stopped in between. */
  setVisible(visible: boolean): void;

  play(): void;
  stop(): void;
  /** Keeps violations from stopping time until the returned function is called. Scenes and challenges break rules on purpose. */
  expectViolations(): () => void;
  /** Stops, and then runs exactly one input. Resolves when that is drawn. False if no input will ever come. */
  step(): Promise<boolean>;
  /** Stops, then runs inputs until the expression is true, for at most 60 s of virtual time. */
  until(expression: string): Promise<UntilAnswer>;
  /** Cancels all pending conditions. */
  cancel(): void;
  setSpeed(speed: Speed): void;
  setAutoPace(on: boolean): void;
  /** Overrides the user's chosen speed. Pass null to remove the override. */
  setTempo(speed: Micros | null): void;
  dismiss(notice: number): void;

  /** Issues a command. A refusal suggests only what the allowance permits, but the caller must check the command against it. */
  give(command: Command, mark?: Mark, allowance?: Allowance): Promise<IssueResult>;
  /** Runs a console line, as `window.lab.run` does. A line that exceeds the allowance is refused. */
  run(line: string, allowance?: Allowance): Promise<unknown>;

  /**
   * Abandons the replay of a recording. The user's own cluster continues from its disks without its history; a recording
   * that is being opened is discarded.
   */
  skipRerun(): void;
  /** Lets the conductor's thread fetch the console's code now, so that the first line need not wait for it. */
  loadRest(): void;

  /** What a replica has on its disk at a moment, synced or not. Null if no cluster runs. */
  inside(asked: ReplicaQuery, cut: Cut): Promise<ReplicaDisk | null>;

  readonly clusters: Clusters;
  readonly histories: ClusterHistoryCalls;
  readonly playground: PlaygroundCalls;
  /** Returns a link to this or a past moment as a URL fragment, or the reason why none can be made. */
  link(past?: Cut | null): Promise<LinkMade>;
  /** Opens a separate cluster at the linked moment, and stops there. A refusal is also shown as a notice. */
  openLink(link: string): Promise<Done>;
  /** The recording as JSON text. */
  exportRecording(): Promise<string>;
  /** Opens a new cluster that runs the recording. A refusal says what is wrong and where. */
  importRecording(json: string): Promise<Done>;
}
