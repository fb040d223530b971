// Chooses the kind of keys that a lesson or demo states, because a recording does not say what its lines meant.

import type { Command } from '../../sim/command.ts';
import type { Recording } from '../../sim/recording.ts';
import { isAutocommit, spaceOfRequest } from '../../tikv/client/request.ts';
import { keyOfBound, type KeySpace } from '../../tikv/raftstore/key-space.ts';

/** Returns the `api` under which the run's plain requests need no flag. If it has both kinds, the first decides. */
export function apiOfRun({ cluster, commands }: Recording): KeySpace {
  const [first] = commands.flatMap(({ command }) => plainKindOf(command) ?? []);
  return first ?? (cluster.settings?.['client.raw-keys'] === true ? 'raw' : 'txn');
}

function plainKindOf(command: Command): KeySpace | null {
  if (command.type === 'request') {
    if (isAutocommit(command.request)) return 'txn';
    return spaceOfRequest(command.request) === 'raw' ? 'raw' : null;
  }
  if (command.type === 'load') return command.load.space ?? 'raw';
  if (command.type === 'pd' && command.request.type === 'split-region')
    return command.request.keys.length > 0 ? command.request.space : null;
  if (command.type !== 'admin' || command.request.type !== 'split') return null;
  return command.request.keys.map((bound) => keyOfBound(bound)?.space).find(Boolean) ?? null;
}

/** Whether the run has raw sample keys that may convert, which only the early meanings can repeat. */
export const hasRawSamples = ({ commands }: Recording): boolean =>
  commands.some(({ mark }) => mark?.role === 'sample' || mark?.role === 'convert');
