// Converts a run into a Playwright demo that replays it exactly. Each line is run on an in-memory cluster as it is
// written, and the steps are returned only if they reproduce the run's hash.

import { equalPlain } from '../../base/plain.ts';
import { printTry } from '../../lab/commands/print-try-request.ts';
import { pageDialect } from '../../lab/dialects/meanings.ts';
import { runOpening } from '../../lab/sample-data/sample-writes.ts';
import { replayedLab } from '../../lab/in-memory/memory-histories.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { LINK_LENGTH_MAX } from '../../lab/recording/link-body.ts';
import { writeLink, type LinkedMoment } from '../../lab/recording/moment-link.ts';
import { refuse, type Read, type RecordingFile } from '../../lab/recording/recording-format.ts';
import { t } from '../../language/translate.ts';
import { clock } from '../../projections/state/format.ts';
import { isBefore, startOf } from '../../sim/input-key.ts';
import { opensWithSamples } from '../../sim/mark.ts';
import { keyAt, rebase, type HistoryPosition } from '../../sim/rebase.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import { commandGroupsOf } from '../../sim/actions.ts';
import { typedLine, tryRequestsBehind } from './action-lines.ts';
import { demoApi, demoText, lastEdition, queryOf, type DemoStep } from './demo-text.ts';
import { isAutomatic } from '../../sim/command.ts';

export interface GeneratedDemo {
  readonly text: string;
  readonly hash: string;
  readonly warnings: readonly string[];
}

export async function demoFromRun(
  file: RecordingFile,
  build: string,
): Promise<Read<GeneratedDemo>> {
  const { recording } = file;
  const run = { recording, hash: file.hash ?? (await rebase(recording)).hash, build };
  const draft = (await draftOf(run, 'query')) ?? (await draftOf(run, 'link'));
  if (draft === null)
    return refuse(t('A demo would not give the same run. Save the recording instead.'));
  const { linked, steps } = draft;
  const link = linked && writeLink(linked, LINK_LENGTH_MAX);
  const skipped = linked?.recording.end?.at ?? 0;
  const time = clock(skipped);
  if (link?.ok === false)
    return refuse(
      t(
        'Console lines cannot repeat the first {time}\u00a0s of this run, and that part is too long for a link. Save the recording instead.',
        { time },
      ),
    );
  const warning = t(
    'The demo begins at {time}\u00a0s, from a link, because it cannot repeat a reload, a crash and a few rare commands. To record everything, start over.',
    { time },
  );
  const address = link?.fragment ?? queryOf(recording);
  return {
    ok: true,
    text: demoText({ ...run, address, linkedAt: link?.at ?? null, steps }),
    hash: run.hash,
    warnings: skipped > 0 ? [warning] : [],
  };
}

/** Drafts a demo that opens with a query string or a shared link. Returns null if it cannot reproduce the run. */
async function draftOf(run: LinkedMoment, opening: 'query' | 'link'): Promise<Draft | null> {
  const start = unscriptablePrefix(run.recording);
  if (opening === 'query' && !fitsQuery(start)) return null;
  const divergentLines = new Set<string>();
  for (;;) {
    const lab = await replayedLab(start, {
      loom: 'demo',
      build: run.build,
      dialect: pageDialect(lastEdition(run.recording), demoApi(run.recording)),
    });
    const draft = new Draft(lab, run, divergentLines);
    if (opening === 'link') draft.linkHere();
    else
      await runOpening(
        lab.conductor,
        opensWithSamples(run.recording.commands) ? 'samples' : 'empty',
        lab.dialect,
      );
    const divergentBefore = divergentLines.size;
    if (await draft.follow()) return draft;
    if (divergentLines.size === divergentBefore) return null;
  }
}

/** Returns the run up to its last reload, crash or upgrade. No console command can reproduce those. */
function unscriptablePrefix(recording: Recording): Recording {
  const { commands } = recording;
  const last = commands.findLastIndex(({ command }) => isAutomatic(command));
  return { ...recording, commands: commands.slice(0, last + 1), end: null };
}

function fitsQuery({ cluster, base, commands }: Recording): boolean {
  const { stores, clients, settings } = cluster;
  const isNew = base === undefined && commands.length === 0;
  return isNew && equalPlain(cluster, { stores, clients, settings });
}

class Draft {
  /** The moment at which the demo opens, or null if it starts a new cluster. */
  linked: LinkedMoment | null = null;
  steps: DemoStep[] = [];
  readonly #lab: ClusterLab;
  readonly #run: LinkedMoment;
  /** The `try` lines that made an earlier draft diverge, each prefixed with its command index. */
  readonly #divergentLines: Set<string>;
  /** Maps each action's start index to its end index. */
  readonly #ends: ReadonlyMap<number, number>;

  constructor(lab: ClusterLab, run: LinkedMoment, divergentLines: Set<string>) {
    this.#lab = lab;
    this.#run = run;
    this.#divergentLines = divergentLines;
    this.#ends = new Map(commandGroupsOf(run.recording.commands).map(({ from, to }) => [from, to]));
  }

  /** Moves the run so far into the demo's opening link, and discards the steps written up to now. */
  linkHere(): void {
    const { conductor } = this.#lab;
    this.linked = { ...this.#run, recording: conductor.recording(), hash: conductor.hash() };
    this.steps = [];
  }

  /** Writes the remaining steps. Returns false if they diverge from the run. */
  async follow(): Promise<boolean> {
    const { conductor } = this.#lab;
    const { commands, end } = this.#run.recording;
    if (!this.#isOnCourse(0)) return false;
    for (;;) {
      const index = conductor.commands.length;
      const next = commands[index];
      if (next === undefined) break;
      await this.#goTo(next);
      const tryLine = this.#tryLineAt(index);
      if (tryLine === undefined) await this.#issue(next);
      else await this.#runLine(tryLine);
      if (conductor.commands.length > index && this.#isOnCourse(index)) continue;
      if (tryLine !== undefined) this.#divergentLines.add(`${index} ${tryLine}`);
      return false;
    }
    if (end !== null) await this.#goTo(end);
    return conductor.hash() === this.#run.hash;
  }

  /** Whether the commands from `index` on match the run's, and the run's next command is still in the future. */
  #isOnCourse(index: number): boolean {
    const { commands, end } = this.#run.recording;
    const { commands: issued, now, position } = this.#lab.conductor;
    const next = commands[issued.length] ?? end ?? position;
    const isAhead =
      now <= next.at && (position.after === null || isBefore(position.after, keyAt(next)));
    const isSame = (timed: TimedCommand, i: number): boolean =>
      equalPlain({ ...timed, mark: null }, { ...commands[index + i], mark: null });
    return isAhead && issued.slice(index).every(isSame);
  }

  /**
   * Advances to `position`. A wait would process every event at that time, so to stop between two of them, the demo
   * waits until one microsecond earlier and then single-steps.
   */
  async #goTo(position: HistoryPosition): Promise<void> {
    const { conductor } = this.#lab;
    const time = position.at - conductor.now;
    const until = keyAt(position);
    if (time > 1) await conductor.advanceBefore(startOf(position.at));
    let count = 0;
    for (; isBefore(conductor.nextKey() ?? until, until); count++) await conductor.step();
    if (time > 0 && conductor.nextAt() !== position.at) {
      this.steps.push({ type: 'wait', time });
      return conductor.moveTo(position.at);
    }
    if (time > 1) this.steps.push({ type: 'wait', time: time - 1 });
    if (count > 0) this.steps.push({ type: 'inputs', count });
    // Untranslated: this is a console line.
    if (conductor.now < position.at) await this.#runLine('step --before');
  }

  async #issue({ command, mark }: TimedCommand): Promise<void> {
    const line = typedLine(command, this.#lab);
    if (line !== null) return this.#runLine(line);
    await this.#lab.conductor.give(command, { mark });
    this.linkHere();
  }

  async #runLine(line: string): Promise<void> {
    const { ok } = await this.#lab.run(line);
    this.steps.push({ type: 'line', line, isRefused: !ok });
  }

  /**
   * Finds the `try` console command that probably issued the action at `index`. Replaying the action's commands one by
   * one would reveal its hidden setup.
   */
  #tryLineAt(index: number): string | undefined {
    const { commands } = this.#run.recording;
    const group = commands.slice(index, this.#ends.get(index) ?? index);
    if (group.every(({ mark }) => mark === undefined)) return undefined;
    return tryRequestsBehind(this.#lab.world, group)
      .map(printTry)
      .find((line) => !this.#divergentLines.has(`${index} ${line}`));
  }
}
