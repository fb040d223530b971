// Prints any command as a console line that parses back to the same command, whether it came from a button, a menu, a key
// or the console. Failures reported by a node's host cannot be typed, so they are printed as comments.

import type { Bytes } from '../../base/bytes.ts';
import { holdsKind, plainKind } from '../../projections/explanations/actions/key-kinds.ts';
import type { World } from '../../projections/state/world.ts';
import { keysNamed } from '../../projections/topics/transactions/stages.ts';
import type { Command } from '../../sim/command.ts';
import { isPlain, withoutSpace } from '../../tikv/client/request.ts';
import { keyOfBound, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { COMMANDS } from './all.ts';

/** Returns the kind that a line without `--raw` or `--txn` gives a key, or a range if it is null. Returns null if the line must name one. */
export type PlainKind = (key: Bytes | null) => KeySpace | null;

/** Prints a line for a reader to which plain lines mean raw keys. */
export const printCommand = (command: Command): string => COMMANDS.line(command, null);

/** Prints a line that names its kind of key only if a plain line would mean the other kind. */
export function printCommandFor(command: Command, kindOf: PlainKind): string {
  const named = keysOfCommand(command);
  if (named === null || named.keys.every((key) => kindOf(key) === 'raw'))
    return printCommand(command);
  if (named.asRaw !== null && named.keys.every((key) => kindOf(key) === 'txn'))
    return printCommand(named.asRaw);
  if (named.space === 'txn') return printCommand(command);
  return `${printCommand(command)} ${command.type === 'admin' ? '--space raw' : '--raw'}`;
}

/** Prints a line as a label, which nobody runs, so it leaves out the kind of key. */
export const printLabel = (command: Command): string =>
  printCommand(keysOfCommand(command)?.asRaw ?? command);

/** Prints a line as the user would type it in this cluster. */
export function printCommandIn(world: World, command: Command): string {
  const isMixed = (): boolean =>
    world.dialect.api === null && holdsKind(world, 'raw') && holdsKind(world, 'txn');
  return printCommandFor(command, (key) =>
    key === null && isMixed() ? null : plainKind(world, key),
  );
}

interface NamedKeys {
  readonly space: KeySpace;
  /** Null means a range. */
  readonly keys: readonly (Bytes | null)[];
  /** The same command for raw keys, which prints without a flag. Null if it is raw already, or if the flag must stay. */
  readonly asRaw: Command | null;
}

/** Returns the keys whose kind a line has to choose, or null if the command has no such choice. */
function keysOfCommand(command: Command): NamedKeys | null {
  if (command.type === 'request' && isPlain(command.request)) {
    const keys = 'to' in command.request ? [null] : keysNamed(command.request);
    if (!('space' in command.request)) return { space: 'raw', keys, asRaw: null };
    return { space: 'txn', keys, asRaw: { ...command, request: withoutSpace(command.request) } };
  }
  if (command.type === 'load' && ['names', 'keys'].includes(command.load.kind)) {
    const { space = 'raw', ...load } = command.load;
    return { space, keys: [null], asRaw: space === 'raw' ? null : { ...command, load } };
  }
  if (command.type === 'pd' && 'space' in command.request) {
    const { request } = command;
    const isRange = request.type !== 'split-region' && (request.from ?? request.to) !== null;
    const keys = request.type === 'split-region' ? request.keys.slice(0, 1) : [];
    const asRaw: Command = { ...command, request: { ...request, space: 'raw' } };
    const { space } = request;
    return { space, keys: isRange ? [null] : keys, asRaw: space === 'raw' ? null : asRaw };
  }
  if (command.type !== 'admin' || command.request.type !== 'split') return null;
  const bounds = command.request.keys.flatMap((bound) => keyOfBound(bound) ?? []);
  return { space: bounds[0]?.space ?? 'raw', keys: bounds.map(({ key }) => key), asRaw: null };
}
