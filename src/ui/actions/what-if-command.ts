// Which command a “What if” question is about.

import { equalPlain } from '../../base/plain.ts';
import { stepOf } from '../../lab/what-if/change.ts';
import { commandMark } from '../../projections/topics/commands/all.ts';
import type { Command } from '../../sim/command.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import { isSetup } from '../../sim/mark.ts';

/** What “What if” was opened from: a command and its time, or only a time. */
export interface WhatIfSubject {
  readonly at: Micros;
  readonly command?: Command;
  /** The title for leaving that command out, if the usual one does not fit. */
  readonly question?: string;
}

/** The index of the command that was pointed at; without one, of the last fault up to that time. It is −1 if Loom gave them all. */
export function indexOf({ commands }: Recording, { at, command }: WhatIfSubject): number {
  const wishes: ((timed: TimedCommand) => boolean)[] = [
    (timed) => timed.at === at && equalPlain(timed.command, command),
    // A client that dies at a step of its commit is marked where it dies, not where you planned it.
    ({ command: each }) =>
      command?.type === 'kill' && each.type === 'kill-at' && each.node === command.node,
    // A true story knows which command it means, but not when it was given.
    (timed) => equalPlain(timed.command, command),
    ({ command: each }) =>
      each.type !== 'power-cut' && (commandMark(each).kind === 'fault' || stepOf(each) !== null),
    () => true,
  ];
  const found = wishes.map((wish) =>
    commands.findLastIndex((each) => each.at <= at && !isSetup(each) && wish(each)),
  );
  return found.find((index) => index >= 0) ?? commands.findIndex((each) => !isSetup(each));
}
