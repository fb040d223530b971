// Defines a recording: a seed, a cluster configuration and a list of timed commands. Everything else is derived from it.

import type { Micros, NodeId } from '../tikv/ids.ts';
import type { DiskImage } from '../tikv/node/node.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { Command } from './command.ts';
import type { InputKey } from './input-key.ts';
import { isSetup, type Marked } from './mark.ts';
import type { AnchoredCommand } from './simulation.ts';

/** Virtual time ends after 300 days. Soon after that, PD's timestamps (milliseconds · 2^18) would lose precision. */
export const TIME_MAX: Micros = 300 * 86_400_000_000;
export const SEED_MAX = 2 ** 32 - 1;

export type TimedCommand = AnchoredCommand<Command>;

export const RECORDING_FORMAT = 'loom-recording/1';

export interface Recording {
  readonly format: typeof RECORDING_FORMAT;
  /** The engine version at the start of the run (tikv/editions.ts). It is not part of the journal. */
  readonly edition: number;
  /** A whole number from 0 to 2^32 − 1. */
  readonly seed: number;
  readonly cluster: ClusterConfig;
  /** The initial disk contents, for a run that continues from earlier data whose history cannot be replayed. */
  readonly base?: readonly (readonly [NodeId, DiskImage])[];
  readonly commands: readonly TimedCommand[];
  /** The end of the recording, up to which the hash is taken. Null for an empty session. */
  readonly end: { readonly at: Micros; readonly after: InputKey | null } | null;
}

/** Everything needed to start a cluster. */
export type ClusterStart = Pick<Recording, 'edition' | 'seed' | 'cluster' | 'base'>;

/** Extracts the fields needed to start a recording's cluster. */
export const planOf = ({ edition, seed, cluster, base }: ClusterStart): ClusterStart => ({
  edition,
  seed,
  cluster,
  ...(base === undefined ? {} : { base }),
});

/** Returns a user action's main commands, leaving out its setup and the begin and commit around a write. */
export function mainCommandsOf<Each extends Pick<TimedCommand, 'command'> & Marked>(
  action: readonly Each[],
): readonly Each[] {
  const isBeginOrCommit = ({ command }: Each): boolean =>
    command.type === 'request' && ['begin', 'commit'].includes(command.request.type);
  const main = action.filter((each) => !isSetup(each) && !isBeginOrCommit(each));
  return main.length > 0 ? main : action;
}
