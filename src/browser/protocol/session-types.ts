// The whole interface between `ui` and the threads below it: what the page can read from its cluster and ask it to do.
// session.ts implements it.

import type { Mark, Marked } from '../../sim/mark.ts';
import { t } from '../../language/translate.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { GivenAt, Switched } from '../../lab/histories/histories.ts';
import type { History } from '../../lab/histories/history.ts';
import type { NumberedHistory } from '../../lab/histories/shelf.ts';
import type { RunAnswer, UntilAnswer } from '../../lab/verbs/answers.ts';
import type { Divergence } from '../../lab/recording/divergence.ts';
import type { PlaygroundStatus } from '../../lab/recording/feed.ts';
import type { Linking } from '../../lab/lab.ts';
import type { Read } from '../../lab/recording/recording-format.ts';
import type { LinkMade } from '../../lab/recording/moment-link.ts';
import type { Command } from '../../sim/command.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import type { World } from '../../projections/state/world.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ReplicaAsked, ReplicaDisk } from '../../projections/pictures/inside/replica-disk.ts';
import type { Cut } from '../../sim/replay.ts';
import type { Allowance } from '../../lab/commands/allowance.ts';

export type Rerun = 'own' | 'opened' | 'trial';

/** The page's phase. Every phase except `running` is drawn over the cluster or in its place. */
export type Phase =
  | { readonly name: 'starting' }
  /**
   * A recording is run again in memory, `done` of `of` virtual microseconds: one's own after a reload, one that is
   * being opened, or a copy on which an action is tried first. Records come meanwhile.
   */
  | {
      readonly name: 'rerunning';
      readonly whose: Rerun;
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

/** Why a cluster goes on from its disks with a new history. `other-build`: another version's history does not replay. */
export type NewHistory = 'other-build' | 'disks-differ' | 'unreadable' | 'skipped';

/** Things that the person should learn once. They stay until `dismiss`. */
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
      readonly why: NewHistory;
      /** The place and what is wrong there, for a report; null: nothing is. */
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
  /** The last start over can be taken back. */
  readonly canUndo: boolean;
  /** Loom made it for Traffic. It starts under load, and never opens in place of the visitor's own cluster. */
  readonly isTraffic?: true;
}

/** Which of Traffic's clusters to open. */
export interface TrafficWish {
  /** Null: any seed will do. */
  readonly seed: number | null;
  /** The one that this tab had last. */
  readonly last: string | null;
}

/** Virtual microseconds in one second of the wall, or as fast as the machine goes. */
export type Speed = Micros | 'max';

/** How this tab relates to the playground that its address names. */
export interface Following extends PlaygroundStatus {
  /**
   * `absent`: no playground serves this page. `private`: you changed the past or opened something else. `differs`: the
   * replay led to another hash. Unless it is `following`, the cluster here is an ordinary one in memory.
   */
  readonly link: 'connecting' | 'following' | 'absent' | 'private' | 'ended' | 'differs';
  /** The connection is closed. What it delivered may still be replaying. */
  readonly isClosed: boolean;
  readonly mayCommand: boolean;
  /** Whole seconds that the copy still has to replay. */
  readonly behind: number;
  /** How often the playground has begun a new history, and how many commands of the last one this tab missed. */
  readonly rolledOver: { readonly count: number; readonly skipped: number } | null;
}

/** A shorter lag is gone before you could read about it. */
const BEHIND_SECONDS = 2;

export const isCatchingUp = (following: Following | null): boolean =>
  (following?.behind ?? 0) >= BEHIND_SECONDS;

export const pauseWarning = (): string => t('Your program may time out while time is paused.');

export interface PlaygroundCalls {
  /** Follows the playground again, in place of what is open. */
  rejoin(): Promise<void>;
  /** Pauses the playground itself, or lets it run. `Session.stop` stops only this tab. */
  pause(on: boolean): Promise<RunAnswer>;
  /** You view the past, so the copy must not move on so far that the page forgets it. */
  hold(on: boolean): Promise<void>;
}

export interface SessionState {
  readonly phase: Phase;
  readonly cluster: ClusterInfo | null;
  /** The cluster that was deleted last: `undoRemove` brings it back. `bytes` as in ClusterRow. */
  readonly deleted: { readonly name: string; readonly bytes: number | null } | null;
  /** How many clusters are stored beside this one. */
  readonly otherClusters: number;
  /** The databases lack a part of the running history. */
  readonly isBehindOnStoring: boolean;
  /** The database for which the browser has kept this tab waiting for seconds, or `loom/*` for the storage as a whole. */
  readonly waitingFor: string | null;
  readonly storage:
    | { readonly kind: 'indexeddb' }
    | { readonly kind: 'memory'; readonly reason: string };
  /** A worker for each node, or all nodes in the conductor's. */
  readonly host: 'workers' | 'one';
  readonly playing: boolean;
  readonly speed: Speed;
  readonly autoPace: boolean;
  /** The narrator sets the speed for now. */
  readonly hasTempo?: boolean;
  /** How many times slower than asked for time passes, over about the last second; 1: it keeps up. */
  readonly behind: number;
  readonly notices: readonly Notice[];
  /** The recording is run again in memory for a link to a past moment. */
  readonly linking: Linking | null;
  /** Time waits while a history gets large disks. These count their rows. */
  readonly filling: { readonly done: number; readonly of: number } | null;
  /** Promises of the database that are broken in this history, oldest first; time has stopped at each. */
  readonly violations: readonly Objection[];
  /** The edition of the engine that this history began with. */
  readonly edition: number;
  /** The histories of the open cluster, with the live one. */
  readonly histories: readonly History[];
  /** Null unless the page's address names a playground. */
  readonly playground: Following | null;
}

/** A judge's objection, with the records that prove it, the breaking one first, as far as they are kept. */
export interface Objection {
  readonly violation: Violation;
  readonly witnesses: readonly JournalRecord[];
}

/** Hears of records in journal order, from the first that the page has. */
export interface RecordListener {
  /**
   * Forget everything: another cluster, or another history, begins. Called before its first batch too. `begin` is the
   * world before that batch, the listener's own; null: nothing has happened yet.
   */
  reset(begin: World | null): void;
  /**
   * The cluster goes on in another of its histories, which has the first `shared` records in common with the last one.
   * `begin` is the world before the next batch. `kept` has already lost the records that no longer apply. A listener
   * without this method is reset instead.
   */
  rewind?(begin: World, shared: number): void;
  /** The next records, and the instant that the engine has now reached; `batch` may be empty. */
  records(batch: readonly JournalRecord[], reached: Micros): void;
}

/** A command was accepted, with the number of the operation if it started one, or refused with an explanation. */
export type Given = Read<{ readonly op: number | null }>;

export type Done = Read<unknown>;

export interface ClusterPlan {
  readonly name?: string;
  readonly stores: number;
  readonly clients: number;
  readonly seed: number;
  readonly settings: SettingChanges;
  /** It has a leader and some data when it is shown first. */
  readonly filled?: true;
  readonly isTraffic?: true;
}

export interface ClusterRow extends ClusterInfo {
  /** What its databases hold, by our own count; null if it could not be counted. */
  readonly bytes: number | null;
  /** How many stores have a disk now, whereas `stores` is what it began with; null if it is only in memory. */
  readonly storesNow: number | null;
  readonly open: 'here' | 'elsewhere' | 'no';
  /** All but the one that it runs. */
  readonly histories: readonly NumberedHistory[];
}

/** What you do at a past moment: a command, or a console line. */
export type Act = ((Marked & { readonly command: Command }) | { readonly line: string }) & {
  readonly allowance?: Allowance;
};

export interface Acted {
  /** Null if the line moves time. It has not run yet, so run it in the new history. */
  readonly answer: RunAnswer | null;
  /** Null if no history began, because the act was refused or only asked something. */
  readonly switched: Switched | null;
}

/** The histories of the open cluster, by their numbers. A refusal changes nothing. */
export interface ClusterHistoryCalls {
  list(): Promise<readonly History[]>;
  /** Replays up to a past moment in advance, so that acting there is quick. It changes nothing. */
  prepare(cut: Cut): Promise<void>;
  /** Starts a new history with this act. */
  actAt(cut: Cut, act: Act): Promise<Acted>;
  /** Starts a new history at a past moment. */
  backTo(cut: Cut): Promise<Read<Switched>>;
  /** Returns to a history, and goes on at its end. */
  open(number: number): Promise<Read<Switched>>;
  /** Starts a new history with a recording of the same cluster, and goes on at its end. */
  adopt(recording: unknown, name: string): Promise<Read<Switched>>;
  /** Replays the history without a command, by default the newest. */
  undo(which?: GivenAt | null): Promise<Read<Switched>>;
  rename(number: number, name: string): Promise<Done>;
  remove(number: number): Promise<Done>;
  /** Its recording as JSON text. */
  export(number: number): Promise<Read<{ readonly text: string }>>;
  /** A link to its end. */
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
  /** Makes a cluster and opens it. */
  create(plan: ClusterPlan): Promise<Done>;
  open(id: string): Promise<Done>;
  rename(id: string, name: string): Promise<Done>;
  /**
   * Kept aside until the next one is deleted. The open cluster may be deleted too; a new one of the same shape is opened
   * then, under a name of its own.
   */
  remove(id: string): Promise<Done>;
  /** Back to the cluster that was deleted last, and opens it. */
  undoRemove(): Promise<Done>;
  /** The cluster that was deleted last goes for good. */
  forgetDeleted(): Promise<Done>;
  /** The open cluster from its first instant, same seed, empty disks. Until the next start over this can be undone; after that the old history is among the kept ones. */
  /** With `filled`, the cluster has a leader and the sample keys again. */
  startOver(filled?: true): Promise<Done>;
  /** Back to what the last start over put aside. */
  undoStartOver(): Promise<Done>;
  /** One of a cluster's kept histories as the text of a file: a recording, or a dump if it is unreadable. */
  history(id: string, key: string): Promise<Read<{ readonly text: string }>>;
  /** Deletes one of a cluster's kept histories for good. */
  removeHistory(id: string, key: string): Promise<Done>;
  /** Everything that the open cluster's databases hold, as JSON text, readable or not to Loom. */
  dump(): Promise<string>;
}

export interface Session {
  /**
   * Opens Traffic's cluster, or with null the visitor's own again. Either is made if there is none. A string is the id
   * of any cluster. One that was left this way, or for a new cluster, goes on without a power cut.
   */
  switchCluster(wish: TrafficWish | string | null): Promise<Done>;
  /** Whether frames move time. In an exact demo they never do, even while the page shows that it is playing. */
  readonly runsByItself: () => boolean;
  /** It grows whenever a program acts or moves time through `window.lab`. Reading does not count. */
  readonly timesDriven: () => number;
  readonly state: () => SessionState;
  /** Called after each change of `state()`; the answer unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
  /** All records since the start of the recording (as far as they are kept: the newest 200,000), then each new batch. */
  onRecords(listener: RecordListener): () => void;
  /** The newest records, in order and without gaps, for looking back. At least 200,000, if there were that many. */
  kept(): readonly JournalRecord[];

  /**
   * Once an animation frame. `wallMs` is the frame's time stamp. Moves time on while playing; a longer gap than 100 ms
   * counts as 100 ms, plus the `napMs` that the page has slept on purpose.
   */
  frame(wallMs: number, napMs?: number): void;
  /** The instant to draw: what the engine has reached, and what the records go up to. */
  shownAt(): Micros;
  /** The engine runs towards a distant moment, or after a playground, as fast as it can and not frame by frame. */
  rushes(): boolean;
  /** Call with false when the page is hidden or left, and with true when it is back. Time is stopped in between. */
  setVisible(visible: boolean): void;

  play(): void;
  stop(): void;
  /** A violation stops time, except from this call until its result is called: scenes and challenges break rules on purpose. */
  expectViolations(): () => void;
  /** Stops, and then runs exactly one input. Resolves when that is drawn. False if no input will ever come. */
  step(): Promise<boolean>;
  /** Stops, then runs input after input until the expression of the lab holds; within 60 s of virtual time. */
  until(expression: string): Promise<UntilAnswer>;
  /** Ends every condition that waits. */
  cancel(): void;
  setSpeed(speed: Speed): void;
  setAutoPace(on: boolean): void;
  /** Time runs at exactly this speed in place of the chosen one, until it is null again. */
  setTempo(speed: Micros | null): void;
  dismiss(notice: number): void;

  /** A refusal advises only what the allowance permits. The caller must check the command itself against it. */
  give(command: Command, mark?: Mark, allowance?: Allowance): Promise<Given>;
  /** A console line, as `window.lab.run` takes it. One that exceeds the allowance is refused. */
  run(line: string, allowance?: Allowance): Promise<unknown>;

  /**
   * While a recording is run again: does not wait for its end. One's own cluster goes on from its disks, without its
   * history; a recording that is being opened is let go of.
   */
  skipRerun(): void;
  /** Lets the conductor's thread fetch the console's code now, so that the first line need not wait for it. */
  loadRest(): void;

  /** What a replica has on its disk at a moment, synced or not. Null if no cluster runs. */
  inside(asked: ReplicaAsked, cut: Cut): Promise<ReplicaDisk | null>;

  readonly clusters: Clusters;
  readonly histories: ClusterHistoryCalls;
  readonly playground: PlaygroundCalls;
  /** A link to this moment, or to a past one, as the fragment of an address; or why there can be none. */
  link(past?: Cut | null): Promise<LinkMade>;
  /** Opens a cluster of its own at the moment that a link leads to, and stops there. A refusal is a notice as well. */
  openLink(link: string): Promise<Done>;
  /** The recording as JSON text. */
  exportRecording(): Promise<string>;
  /** Opens a new cluster that runs the recording. Refused with what is wrong and where. */
  importRecording(json: string): Promise<Done>;
}
