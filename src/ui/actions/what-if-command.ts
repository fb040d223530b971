// Finds the command in a recording that a “What if” question refers to.

import { equalPlain } from '../../base/plain.ts';
import { killStepOf } from '../../lab/what-if/change.ts';
import { commandMark } from '../../projections/topics/commands/command-words.ts';
import type { Command } from '../../sim/command.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import { isSetup } from '../../sim/mark.ts';

/** What “What if” was opened from: a command and its time, or only a time. */
export interface WhatIfSubject {
  readonly at: Micros;
  readonly command?: Command;
  /** The title for omitting that command, if the default does not fit. */
  readonly question?: string;
}

/** The index of the chosen command, or else of the last fault up to that time. It is −1 if all commands are setup. */
export function indexOf({ commands }: Recording, { at, command }: WhatIfSubject): number {
  const matchers: ((timed: TimedCommand) => boolean)[] = [
    (timed) => timed.at === at && equalPlain(timed.command, command),
    // A client killed at a commit step is marked at the time it dies, not when the kill was scheduled.
    ({ command: each }) =>
      command?.type === 'kill' && each.type === 'kill-at' && each.node === command.node,
    // A true story knows which command it means, but not when it was issued.
    (timed) => equalPlain(timed.command, command),
    ({ command: each }) =>
      each.type !== 'power-cut' &&
      (commandMark(each).kind === 'fault' || killStepOf(each) !== null),
    () => true,
  ];
  const found = matchers.map((matches) =>
    commands.findLastIndex((each) => each.at <= at && !isSetup(each) && matches(each)),
  );
  return found.find((index) => index >= 0) ?? commands.findIndex((each) => !isSetup(each));
}
