// Implements the “What if” comparison: replays a recording up to a single change, continues it to the same instant
// with and without that change, and compares the results.

import { t } from '../../language/translate.ts';
import { worldOnDisks } from '../../projections/fold/world-on-disks.ts';
import { refusalWithoutAdvice } from '../../projections/topics/commands/refusal-words.ts';
import { clock } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import {
  revealsRule,
  AS_USER,
  type Perspective,
} from '../../projections/topics/wording/perspective.ts';
import type { Command } from '../../sim/command.ts';
import type { RebaseResult } from '../../sim/rebase.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import { droppedWords } from '../recording/divergence.ts';
import { refuse, type Read } from '../recording/recording-format.ts';
import type { WhatIfChange } from '../verbs/verb.ts';
import { changeWords, type ChangeWords } from './change-words.ts';
import {
  changedCommand,
  changedPart,
  switchOffCommand,
  changeProblem,
  numberedCommands,
  actionLine,
  runChanged,
  forkOf,
} from './change.ts';
import { operationId, OutcomeReader, type HistoryOutcome } from './outcome.ts';
import { whatIfVerdict, type WhatIfVerdict } from './verdict.ts';
import { isSetup } from '../../sim/mark.ts';
import { fitConversion, leftOutLines } from './conversion.ts';
import { printCommand } from '../commands/print-command.ts';
import { linePrinterOf } from './recorded-lines.ts';
import { replaySharedPast, type RunListeners } from './shared-past.ts';

/** `yours` is the original run, and `other` is the run with the change. */
export type WhatIfSide = 'yours' | 'other';

export interface WhatIfOptions {
  /** Controls the result's wording: who is said to have issued the commands, and whether a disabled rule may be revealed. */
  readonly perspective?: Perspective;
  /** Called with the progress, from 0 to 1. It may yield the thread, or throw to cancel. */
  readonly onProgress?: (share: number) => void | Promise<void>;
  /** Called for every journal record of both runs. `world` is the cluster's state just before that record. */
  readonly onRecord?: (side: WhatIfSide, record: JournalRecord, world: World) => void;
}

export interface WhatIfComparison extends ChangeWords, WhatIfVerdict {
  readonly change: WhatIfChange;
  /** The virtual time at which the original run and the changed run diverge. */
  readonly fork: Micros;
  readonly end: Micros;
  /** One explanation for each recorded command that the changed run had to skip. */
  readonly dropped: readonly string[];
}

export type WhatIf = WhatIfComparison &
  Readonly<Record<WhatIfSide, HistoryOutcome & { readonly rebased: RebaseResult }>>;

/** Replays the recording with and without the change, and compares the runs. Check `changeProblem` first. */
export async function whatIf(
  recording: Recording,
  change: WhatIfChange,
  { perspective = AS_USER, onProgress, onRecord }: WhatIfOptions = {},
): Promise<WhatIf> {
  const changed = change.type === 'rule-off' ? null : changedCommand(recording, change);
  const changedIndexes = changedPart(recording, change);
  const changedCommands = changedIndexes.flatMap((i) => recording.commands[i] ?? []);
  const fork = forkOf(recording, change);
  const end = recording.end?.at ?? changed?.at ?? fork;
  // Operation IDs include the time, so give a moved request its original ID in order to match it across the two runs.
  const movedIds = (at: Micros, command: Command): string => {
    const id = operationId(at, command);
    const moved =
      change.type === 'move' &&
      changedCommands.find((each) => operationId(change.at, each.command) === id);
    return moved ? operationId(moved.at, command) : id;
  };
  const { replaced, leftOut } = await fitConversion(recording, {
    isReplaceable: (index) => (recording.commands[index]?.at ?? 0) >= fork,
    ...(changed && { moved: changed.index }),
    run: (fitted, options) => runChanged(recording, change, fitted, options),
    onProgress: () => onProgress?.(0),
  });
  // An action can begin before its main command, and a repair can reach back to the start of its action.
  const sharedUntil = [...changedIndexes, ...replaced.keys()].reduce(
    (earliest, index) => Math.min(earliest, recording.commands[index]?.at ?? earliest),
    fork,
  );
  const tail = Math.max(0, end - sharedUntil);
  const listeners = (
    reader: OutcomeReader,
    sides: readonly WhatIfSide[],
    done = 0,
  ): RunListeners => ({
    onRecords: (records) => {
      for (const record of records) {
        if (onRecord) for (const side of sides) onRecord(side, record, reader.world);
        reader.take(record);
      }
    },
    onProgress: ({ at }) => onProgress?.((done + at) / (end + tail || 1)),
  });
  const reader = new OutcomeReader(worldOnDisks(recording.base), fork);
  const run = await replaySharedPast(recording, sharedUntil, listeners(reader, ['yours', 'other']));
  const otherReader = reader.branch(movedIds);
  const original = await run(recording, null, listeners(reader, ['yours']));
  const altered = await runChanged(recording, change, replaced, {
    ...listeners(otherReader, ['other'], tail),
    run,
  });
  const yours = { ...reader.outcome(), rebased: original };
  const other = { ...otherReader.outcome(), rebased: altered };
  const dropped = other.rebased.dropped.filter(
    ({ command, index }) =>
      !revealsRule(command, perspective) && !isSetup(recording.commands[index ?? -1] ?? {}),
  );
  // A write that is moved across the sample keys' conversion switches between raw and transactional. Its operations
  // then have no counterparts in the changed run, so treat them as removed and compare only the resulting data.
  const isSwitched = changed !== null && replaced.has(changed.index) && !leftOut.has(changed.index);
  const removed =
    change.type === 'remove' || isSwitched
      ? changedCommands.map(({ at, command }) => operationId(at, command))
      : [];
  const isRuleOff = change.type === 'rule-off';
  return {
    change,
    fork,
    end,
    yours,
    other,
    ...changeWords(recording, change, perspective),
    ...whatIfVerdict(yours, other, { removed, isRuleOff }, perspective.actor),
    dropped: [...leftOutLines(recording, leftOut), ...droppedWords(dropped, refusalWithoutAdvice)],
  };
}

function headingOf(recording: Recording, { change, fork }: WhatIfComparison): string {
  if (change.type === 'rule-off')
    return t('With one more command at {time} s ({line})', {
      time: clock(fork),
      line: printCommand(switchOffCommand(change)),
    });
  const action = changedCommand(recording, change);
  const number = change.index + 1;
  const time = clock(action.at);
  const line = actionLine(action, linePrinterOf(recording));
  return change.type === 'remove'
    ? t('Without command {number} at {time} s ({line})', { number, time, line })
    : t('With command {number} at {time} s ({line}) moved to {target}', {
        number,
        time,
        line,
        target: change.type === 'move' ? `${clock(change.at)} s` : change.step,
      });
}

/** Formats the comparison for the console and the command line. */
export function whatIfLines(recording: Recording, compared: WhatIfComparison): string[] {
  const { question, fork, firstDifference, dropped, sentence, more } = compared;
  return [
    question,
    headingOf(recording, compared),
    t('First difference at {time} s: {firstDifference}', { time: clock(fork), firstDifference }),
    ...dropped.map((refusal) => t('Left out: {refusal}', { refusal })),
    sentence,
    ...more.map((each) => `  ${each}`),
  ];
}

/** Returns the output of the `what-if` console command. If `change` is null, it lists the recorded commands. */
export async function answerWhatIf(
  recording: Recording,
  change: WhatIfChange | null,
  onProgress: (share: number) => Promise<void>,
): Promise<Read<{ readonly text: string }>> {
  if (change === null) {
    const text = numberedCommands(recording).join('\n') || t('This run has no commands yet.');
    return { ok: true, text };
  }
  const problem = changeProblem(recording, change);
  if (problem !== null)
    return refuse(t('{problem} To list the commands: what-if', { problem }), 'cannot-compare');
  const compared = await whatIf(recording, change, { onProgress });
  return { ok: true, text: whatIfLines(recording, compared).join('\n') };
}
