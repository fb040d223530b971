// Which command a question is about, and what "a moment earlier" means for it.

import { equalPlain } from '../../../base/plain.ts';
import type { Change } from '../../../lab/verbs/verb.ts';
import { changedCommand, stepOf } from '../../../lab/what-if/change.ts';
import type { Recording, TimedCommand } from '../../../sim/recording.ts';
import { COMMIT_STEPS } from '../../../tikv/client/commit-step.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { commandMark } from '../../../projections/commands/all.ts';
import type { WhatIfSubject } from '../../session/viewer-store.ts';

/** About one round trip on the default network, so each press can change the order of two events. */
const MOMENT: Micros = 50_000;

/** The index of the command that was pointed at; without one, of the last fault up to that time. */
export function indexOf({ commands }: Recording, { at, command }: WhatIfSubject): number {
  const wishes: ((timed: TimedCommand) => boolean)[] = [
    (timed) => timed.at === at && equalPlain(timed.command, command),
    // A client that dies at a step of its commit is marked where it dies, not where you planned it.
    ({ command: each }) =>
      command?.type === 'kill' && each.type === 'kill-at' && each.node === command.node,
    // A story knows which command it means, but not when it was given.
    (timed) => equalPlain(timed.command, command),
    ({ command: each }) =>
      each.type !== 'power-cut' && (commandMark(each).kind === 'fault' || stepOf(each) !== null),
    () => true,
  ];
  const found = wishes.map((wish) => commands.findLastIndex((each) => each.at <= at && wish(each)));
  return found.find((index) => index >= 0) ?? 0;
}

/** The change that gives the command one moment earlier or later than `change` does; null if there is no room. */
export function nudged(recording: Recording, change: Change, by: 1 | -1): Change | null {
  const { index } = change;
  const { at: given, command } = changedCommand(recording, change);
  const planned = stepOf(command);
  if (planned !== null) {
    const beside = (from: typeof planned) => COMMIT_STEPS[COMMIT_STEPS.indexOf(from) + by];
    const next = beside(change.type === 'step' ? change.step : planned);
    const step = next === planned ? beside(planned) : next;
    return step === undefined ? null : { type: 'step', index, step };
  }
  const from = change.type === 'move' ? change.at : given;
  const next = from + by * MOMENT;
  const wanted = next === given ? next + by * MOMENT : next;
  const at = Math.min(recording.end?.at ?? 0, Math.max(0, wanted));
  return at === from ? null : { type: 'move', index, at };
}
