// Defines the list of the user's latest commands, which the narrator follows. Loom's own commands are not included.

import type { Command } from '../../sim/command.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { StepMark } from '../../sim/mark.ts';

export interface UserCommand {
  readonly at: Micros;
  /** The number of the command's journal record. */
  readonly record: number;
  /** The number of the user action that issued this command. One action can issue several commands. */
  readonly action: number;
  readonly command: Command;
  readonly op: number | null;
  readonly step?: StepMark;
  /** The log entry that a leader proposed for the request's newest call. */
  readonly entry?: { readonly region: RegionId; readonly index: number; readonly term: number };
  /** The entries proposed for the request's earlier calls, oldest first. */
  readonly earlier?: readonly NonNullable<UserCommand['entry']>[];
  /** The voters that had the entry on disk when the client got its response. */
  readonly savedBy?: readonly NodeId[];
  /** The call that is waiting in a store's queue. It may have been lost if that store died. */
  readonly queuedCall?: number | null;
}

export interface UserCommands {
  /** The number of user actions so far. */
  readonly actions: number;
  /** The latest commands, oldest first. */
  readonly list: readonly UserCommand[];
}

/** The story shows the user's requests only while they are among this many newest commands. */
export const COMMANDS_KEPT = 50;
