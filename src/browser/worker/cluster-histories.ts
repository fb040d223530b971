// Manages the open cluster's histories. Every change of history takes these steps:
//
// 1. The new history is replayed in memory, from the last checkpoint that it shares with the old one.
// 2. One transaction stores both histories, and marks the new one as the next generation.
// 3. The page draws the new history, which still runs in memory.
// 4. Time is paused while that generation's disks are written. Then the old disks are deleted. If the disks are large and
//    differ little, the new history takes over the old generation instead (reuse-generation.ts).
//
// A refusal in the first two steps changes nothing. If the tab closes after them, the next tab finds the mark and
// finishes the move.

import { must } from '../../base/assert.ts';
import { divergenceTime, type Destination } from '../../lab/histories/destination.ts';
import {
  Histories,
  shortLine,
  type HistoryDraft,
  type Switched,
} from '../../lab/histories/histories.ts';
import type { WithStorage } from '../../lab/histories/history-storage.ts';
import type { LabCore } from '../../lab/core/lab-core.ts';
import { writeLink, type LinkMade } from '../../lab/recording/moment-link.ts';
import { refuse, writeRecording, type Read } from '../../lab/recording/recording-format.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { lineRefused, type Refused } from '../../lab/verbs/refusals.ts';
import { paragraph, t } from '../../language/translate.ts';
import { clock } from '../../projections/state/format.ts';
import { rebase } from '../../sim/rebase.ts';
import type { Cut } from '../../sim/replay.ts';
import type { Micros } from '../../tikv/ids.ts';
import { RECORDS_KEPT, type Act, type Acted, type RerunKind } from '../protocol/session-types.ts';
import { DamagedData, isQuotaExceeded } from '../protocol/open-database.ts';
import { nextGeneration, type ClusterEntry } from '../storage/cluster-list.ts';
import { disksByName } from '../storage/fill-disks.ts';
import type { SessionDb } from '../storage/session-db.ts';
import { dropGeneration } from './generations.ts';
import { reassignGeneration } from './saved-histories.ts';
import {
  type LiveCluster,
  type ClusterEnv,
  resumeStored,
  inMemory,
  storeAndResume,
  finishStartup,
} from './live-cluster.ts';
import { overwriteGeneration, planReuse } from './reuse-generation.ts';
import {
  type ReplayContext,
  prepare,
  QUIET_MS,
  replayInBackground,
  type BackgroundReplay,
} from './background-replay.ts';
import { storageFullRefusal, replayRefusal } from './switch-refusals.ts';
import { type ActiveCluster, replaceLive } from './active-cluster.ts';
import type { EngineState } from '../protocol/protocol.ts';
import type { RecordOutbox } from './outbox.ts';
import { advisingWithin } from '../../projections/topics/wording/advice.ts';

/** The parts of `RunningCluster` that are needed here. Importing that class would create a cycle. */
interface Cluster extends ReplayContext {
  readonly running: ActiveCluster | null;
  readonly edition: number;
  readonly state: EngineState;
  readonly outbox: RecordOutbox;
  set(change: Partial<EngineState>): void;
  sent(): Promise<unknown> | null;
  progress(quietMs: number): (done: Micros, total: Micros, whose?: RerunKind) => Promise<void>;
  enter(replay: BackgroundReplay, live: LiveCluster): ActiveCluster;
  stop(running: ActiveCluster): Promise<void>;
}

/** Where the open cluster keeps its histories and disks. */
interface HistoryStorage {
  readonly historyStore: WithStorage;
  entry(): ClusterEntry;
  /** Returns the session database, or null for an in-memory cluster. */
  session(): SessionDb | null;
  /** Saves the cluster's entry in the cluster list, and publishes it to the page. */
  keep(entry: ClusterEntry): Promise<void>;
}

type ReplayedDraft = HistoryDraft & { readonly lab: LabCore };

/** Commands that advance time. They run after the new history is shown, so that the user can watch and cancel them. */
const MOVES_TIME: ReadonlySet<string> = new Set(['wait', 'until', 'settle', 'step']);

export class ClusterHistories extends Histories<ReplayedDraft> {
  readonly #cluster: Cluster;
  readonly #mover: HistoryMover;

  constructor(cluster: Cluster, storage: HistoryStorage) {
    const mover = new HistoryMover(cluster, storage);
    super({
      historyStore: storage.historyStore,
      generations: () => {
        const { generation, last } = mover.entering ?? storage.entry();
        return { live: generation, next: last + 1 };
      },
      conductor: () => must(cluster.running, 'a running cluster').lab.conductor,
      date: Date.now,
      draft: (destination) => mover.draft(destination),
    });
    this.#cluster = cluster;
    this.#mover = mover;
  }

  /** Resolves once the running history's disks are written. A write failure is reported only to the first caller. */
  settled(): Promise<void> {
    const { settling } = this.#mover;
    this.#mover.settling = Promise.resolve();
    return settling;
  }

  /** Prevents any history of this cluster from branching off before the current moment, where a challenge begins. */
  fence(): void {
    const conductor = this.#cluster.running?.lab.conductor;
    this.#mover.fence = conductor?.position.at ?? null;
    this.#mover.setupCommands = conductor?.commands.length ?? 0;
  }

  /** Runs a command at a point in the past. This starts a new history, unless the command is rejected or is only a query. */
  async actAt(cut: Cut, act: Act): Promise<Acted> {
    const drafted = await this.draftAt(cut);
    const refused = (refusal: Refused): Acted => ({
      answer: lineRefused(refusal, cut.at / 1000),
      switched: null,
    });
    if (!drafted.ok) return refused(drafted);
    const { lab, conductor } = drafted.draft;
    const commandsBefore = conductor.commands.length;
    const fenceRefusal = this.#mover.fenceProblem(conductor.now, commandsBefore);
    conductor.goLive(this.#cluster.edition);
    const answer = await advisingWithin(act.allowance, () => answerOf(lab, act));
    const issued = conductor.commands.slice(commandsBefore).at(-1)?.command;
    if (answer !== null && (!answer.ok || issued === undefined)) return { answer, switched: null };
    if (fenceRefusal !== null) return refused(fenceRefusal);
    const facts = { from: cut.at, ...(issued && { line: shortLine(issued) }) };
    const switched: Read<Switched> = await this.branch(drafted.draft, facts);
    return switched.ok ? { answer, switched } : refused(switched);
  }

  /** Replays up to a past point in advance, so that branching from there is fast. */
  prepare(cut: Cut): Promise<void> {
    return prepare(this.#cluster, must(this.#cluster.running, 'a running cluster'), cut);
  }

  /** Returns a history's recording as file contents. */
  async export(number: number): Promise<Read<{ readonly text: string }>> {
    const read = await this.recording(number);
    return read.ok ? { ok: true, text: writeRecording(read.recording, read.hash) } : read;
  }

  /** A link to the end of a history. */
  async link(number: number): Promise<LinkMade> {
    const read = await this.recording(number);
    if (!read.ok) return { ...read, recording: null };
    const { recording } = read;
    const hash = read.hash ?? (await rebase(recording)).hash;
    return writeLink({ recording, hash, build: this.#cluster.running?.lab.version.build ?? '' });
  }
}

async function answerOf(lab: LabCore, act: Act): Promise<RunAnswer | null> {
  if ('command' in act) return lab.give(act.command, { mark: act.mark });
  const { readLine, runLine } = await import('./lazy-code.ts');
  const read = typeof act.line === 'string' ? readLine(act.line, lab.names()) : null;
  if (read?.ok && MOVES_TIME.has(read.action.type)) return null;
  // Detach the histories. Otherwise the `try` console command would run on a copy of the present, not this past state.
  const { histories } = lab;
  lab.histories = null;
  return runLine(lab, act.line, act.allowance).finally(() => (lab.histories = histories));
}

/** How long a trial replay runs before showing progress. The notice shrinks the picture, so quick replays show none. */
const TRIAL_QUIET_MS = 2000;

/** Moves the cluster from one history to another. */
class HistoryMover {
  /** Resolves once the new history's disks are written. */
  settling: Promise<void> = Promise.resolve();
  /** The cluster's new list entry while a new history's disks are being written. That history already counts as running. */
  entering: ClusterEntry | null = null;
  /** The virtual time at which a challenge begins, and the number of commands in its setup script. */
  fence: Micros | null = null;
  setupCommands = 0;
  readonly #cluster: Cluster;
  readonly #storage: HistoryStorage;

  constructor(cluster: Cluster, storage: HistoryStorage) {
    this.#cluster = cluster;
    this.#storage = storage;
  }

  /** Returns why a history cannot branch off at this instant after this many commands, or null if it can. */
  fenceProblem(at: Micros, commands: number): Refused | null {
    if (this.fence === null) return null;
    if (at < this.fence || commands < this.setupCommands)
      return refuse(
        t('The challenge begins at {time} s. You can change only what comes after that.', {
          time: clock(this.fence),
        }),
        'challenge-forbids',
      );
    // Refuse if the page may have dropped old records, because it needs all of them to score the challenge.
    if ((this.#cluster.running?.lab.journal.totalWeight ?? 0) <= RECORDS_KEPT) return null;
    return refuse(
      t('This attempt has run too long to change its past. Start the challenge again.'),
      'challenge-forbids',
    );
  }

  /** Replays to `destination` in memory (step 1). Nothing else changes until the draft's `enter` is called. */
  async draft(destination: Destination): Promise<Read<{ readonly draft: ReplayedDraft }>> {
    const cluster = this.#cluster;
    const old = must(cluster.running, 'a running cluster');
    const divergesAt = divergenceTime(old.lab.conductor.recording(), destination) ?? 0;
    try {
      const replayKind = destination.isTrial ? 'trial' : 'opened';
      const progress = cluster.progress(destination.isTrial ? TRIAL_QUIET_MS : QUIET_MS);
      const replay = await replayInBackground(cluster, old, destination, (done, total) =>
        progress(done, total, replayKind),
      );
      const { conductor, dropped, readers } = replay;
      const commandsKept = destination.without ?? conductor.commands.length;
      const fenceRefusal = this.fenceProblem(divergesAt, commandsKept);
      const enter: HistoryDraft['enter'] = async (store) =>
        fenceRefusal ?? this.#enter(old, replay, store);
      return { ok: true, draft: { conductor, dropped, lab: readers.lab, enter } };
    } catch (error) {
      const refused = replayRefusal(error);
      if (refused !== null) return refused;
      throw error;
    } finally {
      if (cluster.state.phase.name === 'rerunning') cluster.set({ phase: { name: 'running' } });
    }
  }

  /** Steps 2 and 3: stores both histories and shows the new one. `lab.serve` holds other calls back meanwhile. */
  #enter<T>(
    old: ActiveCluster,
    replay: BackgroundReplay,
    store: () => Promise<Read<T>>,
  ): Promise<Read<T>> {
    const cluster = this.#cluster;
    const closed = () => refuse(t('This cluster is no longer open here.'), 'no-cluster');
    return old.lab.serve(async () => {
      if (cluster.running !== old) return closed();
      // Send the page all pending records first, because it keeps the ones that both histories share.
      cluster.outbox.flush(old.lab.conductor.now);
      await cluster.sent();
      const stored = await store().catch((error: unknown) => storageRefusal(error, cluster));
      if (!stored.ok) return stored;
      if (cluster.running !== old) return closed();
      const running = cluster.enter(replay, inMemory(replay.conductor));
      this.entering = nextGeneration(this.#storage.entry());
      this.settling = running.lab
        .serve(() => this.#storeNewHistory(old, running, replay))
        .finally(() => (this.entering = null));
      // The caller of `settled` reports any failure.
      this.settling.catch(() => undefined);
      return stored;
    });
  }

  /** Step 4: writes the new history's disks. It gives up if the page has moved on to another cluster. */
  async #storeNewHistory(
    old: ActiveCluster,
    running: ActiveCluster,
    replay: BackgroundReplay,
  ): Promise<void> {
    const cluster = this.#cluster;
    // Yield first, so that the reply is sent before the disk writes tie up the thread.
    await new Promise((resolve) => setTimeout(resolve));
    await cluster.stop(old);
    const entry = this.#storage.entry();
    const session = this.#storage.session();
    if (session === null) return this.#storage.keep(nextGeneration(entry));
    const { conductor, hosts } = replay;
    const disks = disksByName({ entry, session }, conductor, hosts.images());
    const reuse = await planReuse(disks);
    if (cluster.running !== running) return;
    const environment = cluster.environmentOf(replay.readers);
    if (reuse === null) return this.#moveToNext(running, session, replay, environment);
    const { historyStore } = this.#storage;
    await overwriteGeneration({ entry, session }, reuse, { conductor, historyStore }, environment);
    if (cluster.running !== running) return;
    const { last } = nextGeneration(entry);
    await reassignGeneration(historyStore, last, entry.generation);
    this.entering = null;
    // Mark the skipped generation number as used, because it is part of the new history's storage key.
    await this.#storage.keep({ ...this.#storage.entry(), last });
    await this.#resume(
      running,
      await resumeStored({ entry, session }, { conductor, disks }, environment),
    );
  }

  async #moveToNext(
    running: ActiveCluster,
    session: SessionDb,
    replay: BackgroundReplay,
    environment: ClusterEnv,
  ): Promise<void> {
    const entry = this.#storage.entry();
    const databases = { entry: nextGeneration(entry), session };
    await dropGeneration(databases);
    const live = await finishStartup(storeAndResume(databases, replay, environment), async () => {
      if (this.#cluster.running === running) await this.#storage.keep(databases.entry);
    });
    // If the old disks cannot be deleted now, they are deleted when the cluster next starts over.
    if (await this.#resume(running, live))
      await dropGeneration({ entry, session }).catch(() => undefined);
  }

  /** Continues on the new disks. Returns false if another tab has taken over, in which case that tab finishes the switch. */
  async #resume(running: ActiveCluster, live: LiveCluster): Promise<boolean> {
    const isOurs = this.#cluster.running === running;
    if (isOurs) replaceLive(running, live);
    else await live.stop();
    return isOurs;
  }
}

function storageRefusal(error: unknown, cluster: Cluster): Refused {
  if (isQuotaExceeded(error)) return storageFullRefusal(cluster.state);
  if (error instanceof DamagedData)
    return refuse(
      paragraph([t('Loom cannot store this cluster’s histories.'), error.what]),
      'damaged-data',
    );
  throw error;
}
