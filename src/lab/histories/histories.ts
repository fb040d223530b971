// Manages a cluster's histories (alternative timelines). One is live, and the rest are stored. A switch replays a
// separate copy of the cluster to the target, stores both histories in one transaction, and only then makes the copy
// live, so a failed switch changes nothing. (why.md#histories)

import { must } from '../../base/assert.ts';
import { equalPlain } from '../../base/plain.ts';
import { clipped } from '../../base/printable.ts';
import { paragraph, t } from '../../language/translate.ts';
import { clock } from '../../projections/state/format.ts';
import { stepInCommands, txnStepWords } from '../../projections/topics/clients/step-requests.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { actionAround } from '../../sim/mark.ts';
import { mainCommandsOf, type Recording, type TimedCommand } from '../../sim/recording.ts';
import type { Cut } from '../../sim/replay.ts';
import type { Micros } from '../../tikv/ids.ts';
import { printLabel } from '../commands/print-command.ts';
import { HISTORIES_MAX } from '../recording/limits.ts';
import { readRecording, refuse, type Read } from '../recording/recording-format.ts';
import type { Refused } from '../verbs/refusals.ts';
import type { HistoryRequest } from '../verbs/verb.ts';
import { divergenceTime, sharedCommands, type Destination } from './destination.ts';
import {
  historyIsLive,
  listHistories,
  liveRow,
  nothingToUndo,
  type HistoryContext,
  historyName,
  type History,
} from './history.ts';
import { freeName, nameField, nameProblem } from './history-names.ts';
import { begunWords, historiesText } from './history-words.ts';
import {
  storeNumbers,
  nextNumber,
  numberedRows,
  putRecording,
  recordingOn,
  removeFrom,
  type NumberedHistory,
  type HistoryStorage,
} from './history-storage.ts';
import { isAutomatic, type Command } from '../../sim/command.ts';

/** A separate copy of the cluster that has been replayed to a chosen moment, but has not replaced the live one yet. */
export interface HistoryDraft {
  readonly conductor: Conductor;
  /** One sentence for each command that the replay had to drop. */
  readonly dropped: readonly string[];
  /** Calls `store`, and makes this draft the live history if that succeeds. The current history is paused meanwhile. */
  enter<T>(store: () => Promise<Read<T>>): Promise<Read<T>>;
}

export interface HistoryHost<D extends HistoryDraft = HistoryDraft> extends HistoryContext {
  draft(destination: Destination): Promise<Read<{ readonly draft: D }>>;
}

/** The result of a switch from `left` to `history`. `dropped` describes any later commands that an undo had to drop. */
export interface Switched {
  readonly history: History;
  readonly left: History;
  readonly dropped: readonly string[];
  /** A localized description of the transaction step that was undone, such as `write ann = 70`. */
  readonly undoneStep?: string;
}

/** Identifies a command in the live history by its time and content. */
export type GivenAt = Pick<TimedCommand, 'at' | 'command'>;

/** Computes the two rows that a history switch stores: one for the outgoing history and one for the incoming one. */
type ChooseRows = (
  live: NumberedHistory,
  rows: readonly NumberedHistory[],
) => Read<{ readonly left: NumberedHistory; readonly entered: NumberedHistory }>;

const noSuchHistory = (number: number): Refused =>
  refuse(
    t('There is no history {number}. List them with: histories', { number }),
    'no-such-history',
  );

const damagedHistory = (problem: string): Refused =>
  refuse(paragraph([t('This history is damaged.'), problem]), 'damaged-data');

export class Histories<D extends HistoryDraft = HistoryDraft> {
  readonly #host: HistoryHost<D>;

  constructor(host: HistoryHost<D>) {
    this.#host = host;
  }

  list(): Promise<History[]> {
    return listHistories(this.#host);
  }

  #storeLive(storage: HistoryStorage, row: NumberedHistory): Promise<NumberedHistory> {
    const conductor = this.#host.conductor();
    return putRecording(storage, row, conductor.recording(), conductor.hash());
  }

  /**
   * Saves the live history's current recording. A history that has never been saved is skipped, unless `always` is set.
   * Call this before the cluster starts over.
   */
  async store(always = false): Promise<void> {
    const { live } = this.#host.generations();
    const rows = await this.#host.historyStore('read', numberedRows);
    const row = always
      ? liveRow(this.#host, rows)
      : rows.find(({ generation }) => generation === live);
    if (row === undefined) return;
    await this.#host.historyStore('write', async (storage) => {
      // An earlier history without a stored number would otherwise be renumbered after this one.
      await storeNumbers(storage);
      await this.#storeLive(storage, row);
    });
  }

  /** Creates a separate copy of the cluster by replaying the live history up to `cut`. */
  async draftAt(cut: Cut): Promise<Read<{ readonly draft: D }>> {
    const conductor = this.#host.conductor();
    const begins = conductor.recording().cluster.begins ?? 0;
    if (!Number.isSafeInteger(cut.at) || cut.at < begins || cut.at > conductor.now)
      return refuse(
        t('This history runs from {from} s to {to} s. Choose a time in between.', {
          from: clock(begins),
          to: clock(conductor.now),
        }),
        'no-such-moment',
      );
    return this.#host.draft({ recording: conductor.recording(), cut });
  }

  /** Copies the cluster as it is now, on the given engine version, so that commands can be tried on the copy. */
  async draftOfNow(edition: number): Promise<D | null> {
    const recording = this.#host.conductor().recording();
    const drafted = await this.#host.draft({ recording, isTrial: true });
    if (!drafted.ok) return null;
    drafted.draft.conductor.goLive(edition);
    return drafted.draft;
  }

  /** Stores the draft as a new history that branches off the live one, and switches to it. */
  branch(
    draft: D,
    fields: Pick<NumberedHistory, 'name' | 'line'> & { readonly from: Micros },
  ): Promise<Read<Switched>> {
    return this.#enter(draft, (live, rows) => this.#withChild(live, rows, draft, fields));
  }

  #withChild(
    live: NumberedHistory,
    rows: readonly NumberedHistory[],
    { conductor }: HistoryDraft,
    fields: Partial<Pick<NumberedHistory, 'name' | 'line' | 'from'>>,
  ): ReturnType<ChooseRows> {
    const all = [...rows.filter((row) => row.key !== live.key), live];
    if (all.length >= HISTORIES_MAX)
      return refuse(
        t(
          'This cluster has reached the limit of {most} histories. Delete one that you no longer need.',
          { most: HISTORIES_MAX },
        ),
        'too-many-histories',
      );
    const host = this.#host;
    const sharedCount = sharedCommands(host.conductor().recording(), conductor.recording());
    const number = nextNumber(all);
    let key = `branch-${host.generations().next}-${number}`;
    // Make the key unique. It can collide if a tab closed during a switch and that history's number was later reused.
    while (all.some((row) => row.key === key)) key += '+';
    const entered = {
      key,
      kept: host.date(),
      number,
      kind: 'earlier' as const,
      commands: 0,
      until: 0,
      ...fields,
      ...(sharedCount !== null && { parent: { key: live.key, commands: sharedCount } }),
    };
    return { ok: true, left: live, entered };
  }

  #enter(draft: D, choose: ChooseRows): Promise<Read<Switched>> {
    const store = async (storage: HistoryStorage): Promise<Read<Switched>> => {
      const rows = await storeNumbers(storage);
      const switchRows = choose(liveRow(this.#host, rows), rows);
      if (!switchRows.ok) return switchRows;
      const left = await this.#storeLive(storage, switchRows.left);
      const { conductor, dropped } = draft;
      const row = { ...switchRows.entered, generation: this.#host.generations().next };
      const history = await putRecording(storage, row, conductor.recording(), conductor.hash());
      const entered = { ...history, live: true };
      return { ok: true, history: entered, left: { ...left, live: false }, dropped };
    };
    return draft.enter(() => this.#host.historyStore('write', store));
  }

  /** Begins a new history at a past moment. */
  async backTo(cut: Cut): Promise<Read<Switched>> {
    const drafted = await this.draftAt(cut);
    return drafted.ok ? this.branch(drafted.draft, { from: cut.at }) : drafted;
  }

  /** Begins a new history from this recording, and continues from its end. */
  async adopt(data: unknown, name: string): Promise<Read<Switched>> {
    const read = readRecording(data);
    if (!read.ok) return read;
    const { recording } = read;
    const live = this.#host.conductor().recording();
    const from = divergenceTime(live, { recording });
    if (from === null)
      return refuse(
        t('This recording begins with another seed or cluster. Open it on its own.'),
        'other-cluster',
      );
    const drafted = await this.#host.draft({ recording });
    if (!drafted.ok) return drafted;
    return this.branch(drafted.draft, { from, ...nameField(freeName(name, await this.list())) });
  }

  /** Switches to a stored history, and continues from its end. */
  async open(number: number): Promise<Read<Switched>> {
    const found = (await this.list()).find((history) => history.number === number);
    if (found === undefined) return noSuchHistory(number);
    if (found.live) return { ok: true, history: found, left: found, dropped: [] };
    if (found.kind === 'original')
      return refuse(
        t('This recording replays differently here. Open it as a cluster of its own.'),
        'replay-differs',
      );
    const read = await this.recording(number);
    const drafted = read.ok ? await this.#host.draft({ recording: read.recording }) : read;
    if (!drafted.ok) return drafted;
    return this.#enter(drafted.draft, (live, rows) => {
      // Look the row up again, because another tab may have deleted this history or its parent during the replay.
      const row = rows.find(({ key }) => key === found.key);
      if (row === undefined) return noSuchHistory(number);
      const { undone: _undone, ...entered } = row;
      return { ok: true, left: live, entered };
    });
  }

  /**
   * Replays the live history without the action that contains the command `which` (by default, the newest action). The
   * result takes over the live history's number and name. The original is kept and marked as undone.
   */
  async undo(which: GivenAt | null = null): Promise<Read<Switched>> {
    const recording = this.#host.conductor().recording();
    const index = recording.commands.findLastIndex(({ at, command, mark }) =>
      which === null
        ? !isAutomatic(command) && mark?.isOpening !== true
        : at === which.at && equalPlain(command, which.command),
    );
    if (index < 0) return nothingToUndo();
    const { from: firstUndone, to } = actionAround(recording.commands, index);
    const { at } = must(recording.commands[firstUndone], 'the command to undo');
    const mainCommands = mainCommandsOf(recording.commands.slice(firstUndone, to));
    const commands = mainCommands.map(({ command }) => command);
    const step = stepInCommands(commands, mainCommands[0]?.mark?.step);
    const drafted = await this.#host.draft({ recording, without: firstUndone });
    if (!drafted.ok) return drafted;
    const done = await this.#enter(drafted.draft, (live, rows) => {
      const { number, name, from, line, ...rest } = live;
      const undone = clipped(commands.map(printLabel).join('; '), LINE_MAX);
      const inheritedFields = {
        ...nameField(name ?? ''),
        ...(from !== undefined && { from }),
        ...(line !== undefined && line !== undone && { line }),
      };
      const child = this.#withChild(live, rows, drafted.draft, inheritedFields);
      if (!child.ok) return child;
      const left = { ...rest, number: child.entered.number, from: at, line: undone, undone };
      return { ok: true, left, entered: { ...child.entered, number } };
    });
    return done.ok && step !== null ? { ...done, undoneStep: txnStepWords(step) } : done;
  }

  /** Renames a history. An empty name restores the default, such as `History 2`. */
  rename(number: number, name: string): Promise<Read<unknown>> {
    return this.#host.historyStore('write', async (storage) => {
      const rows = await storeNumbers(storage);
      const live = liveRow(this.#host, rows);
      const found = [live, ...rows].find((row) => row.number === number);
      if (found === undefined) return noSuchHistory(number);
      const problem = nameProblem(name, number, [live, ...rows]);
      if (problem !== null) return refuse(problem);
      const { name: _name, undone: _undone, ...row } = found;
      if (found === live) await this.#storeLive(storage, { ...row, ...nameField(name) });
      else await storage.put({ ...row, ...nameField(name) });
      return { ok: true };
    });
  }

  remove(number: number): Promise<Read<unknown>> {
    return this.#host.historyStore('write', async (storage) => {
      const rows = await storeNumbers(storage);
      const live = liveRow(this.#host, rows);
      if (live.number === number) return historyIsLive();
      const found = rows.find((row) => row.number === number);
      if (found === undefined) return noSuchHistory(number);
      // Store the live history first if it has no row yet, so that the deletion cannot change its number.
      if (!rows.some(({ key }) => key === live.key)) await this.#storeLive(storage, live);
      await removeFrom(storage, found.key);
      return { ok: true };
    });
  }

  /** A history's whole recording, with its hash if that is known. */
  async recording(
    number: number,
  ): Promise<Read<{ readonly recording: Recording; readonly hash: string | null }>> {
    const found = (await this.list()).find((history) => history.number === number);
    if (found === undefined) return noSuchHistory(number);
    const conductor = this.#host.conductor();
    if (found.live) return { ok: true, recording: conductor.recording(), hash: conductor.hash() };
    if (found.kind === 'unreadable') return damagedHistory(found.problem);
    const read = await this.#host.historyStore('read', (storage) =>
      recordingOn(storage, found.key),
    );
    return read.ok
      ? { ok: true, recording: read.recording, hash: found.hash ?? null }
      : damagedHistory(read.reason);
  }

  /** Executes a history-related console command and returns its output. */
  async run(request: HistoryRequest): Promise<Read<{ readonly text: string }>> {
    switch (request.type) {
      case 'list':
        return { ok: true, text: historiesText(await this.list()) };
      case 'back':
        return withText(await this.backTo({ at: request.at, records: null }), ({ history, left }) =>
          begunWords(history, left),
        );
      case 'open':
        return withText(await this.open(request.number), ({ history }) =>
          t('You are in {history}, at {time} s.', {
            history: historyName(history),
            time: clock(this.#host.conductor().now),
          }),
        );
      case 'name':
        return withText(await this.rename(request.number, request.name), () => t('Renamed.'));
      case 'delete':
        return withText(await this.remove(request.number), () =>
          t('Deleted history {number}.', { number: request.number }),
        );
    }
  }
}

const LINE_MAX = 60;

/** Formats a command as a console line, truncated to fit in a list. */
export const shortLine = (command: Command): string => clipped(printLabel(command), LINE_MAX);

const withText = <T>(done: Read<T>, words: (value: T) => string): Read<{ readonly text: string }> =>
  done.ok ? { ok: true, text: words(done) } : done;
