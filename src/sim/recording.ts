// A session: a seed, a cluster and a list of timed commands. Everything else is derived from it.

import type { Micros, NodeId } from '../tikv/ids.ts';
import type { DiskImage } from '../tikv/node/node.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { Command } from './command.ts';
import type { InputKey } from './key.ts';
import { isSetup, type Marked } from './mark.ts';
import type { Timed } from './simulation.ts';

/** Time ends after 300 days: a little later PD's timestamps (milliseconds · 2^18) would no longer be exact numbers. */
export const TIME_MAX: Micros = 300 * 86_400_000_000;
export const SEED_MAX = 2 ** 32 - 1;

export type TimedCommand = Timed<Command>;

export const RECORDING_FORMAT = 'loom-recording/1';

export interface Recording {
  readonly format: typeof RECORDING_FORMAT;
  /** The edition of the engine that it begins with (tikv/editions.ts). The journal does not contain it. */
  readonly edition: number;
  /** A whole number from 0 to 2^32 − 1. */
  readonly seed: number;
  readonly cluster: ClusterConfig;
  /** Disks to begin with, where history before them cannot be run again. */
  readonly base?: readonly (readonly [NodeId, DiskImage])[];
  readonly commands: readonly TimedCommand[];
  /** The end of the recording, up to which the hash is taken. Null for an empty session. */
  readonly end: { readonly at: Micros; readonly after: InputKey | null } | null;
}

/** What a cluster begins from. */
export type Plan = Pick<Recording, 'edition' | 'seed' | 'cluster' | 'base'>;

/** Only the beginning of a recording. */
export const planOf = ({ edition, seed, cluster, base }: Plan): Plan => ({
  edition,
  seed,
  cluster,
  ...(base === undefined ? {} : { base }),
});

/** The commands that say what an action is: not its setup, nor the transaction around a write. */
export function askedIn<Each extends Pick<TimedCommand, 'command'> & Marked>(
  action: readonly Each[],
): readonly Each[] {
  const isFrame = ({ command }: Each): boolean =>
    command.type === 'request' && ['begin', 'commit'].includes(command.request.type);
  const asked = action.filter((each) => !isSetup(each) && !isFrame(each));
  return asked.length > 0 ? asked : action;
}
