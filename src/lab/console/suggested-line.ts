// Suggests another console line when the user's line addresses raw keys but the cluster's keys are transactional, or vice
// versa.

import type { Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import { kindOfKey, newKeyKind } from '../../projections/explanations/actions/key-kinds.ts';
import { isInTransaction } from '../../projections/explanations/actions/obstacles.ts';
import { valueIn } from '../../projections/topics/clients/other-key-space.ts';
import { keySpacesOf } from '../../projections/pictures/cluster/replica-keys.ts';
import { keysNamed } from '../../projections/topics/transactions/stages.ts';
import { shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { isPlain, isRawOnly, type ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { clientPrefix, printRequest } from '../commands/clients.ts';
import { printTry } from '../commands/print-try-request.ts';
import type { LineRead } from './console.ts';
import { isStaleRead } from '../../projections/topics/transactions/staleness.ts';
import { whyForbidden } from './forbidden.ts';

export interface LineSuggestion {
  /** Null if no single line does what the user intended. */
  readonly line: string | null;
  readonly reason: string;
  /** A warning about what the typed line does. Omitted for plain reads, whose result says why nothing was found. */
  readonly effect?: string;
}

export function suggestionFor(world: World, read: LineRead): LineSuggestion | null {
  const suggestion = forLine(world, read);
  const isForbidden = suggestion?.line && whyForbidden(world, { line: suggestion.line }) !== null;
  return isForbidden ? { ...suggestion, line: null } : suggestion;
}

function forLine(world: World, read: LineRead): LineSuggestion | null {
  const command = read.ok && read.action.type === 'command' ? read.action.command : null;
  if (command?.type === 'request') return forRequest(world, command.client, command.request);
  if (command?.type !== 'pd' || command.request.type !== 'split-region') return null;
  const [key] = command.request.keys;
  return key === undefined ? null : forSplit(world, command.request.space, key);
}

/** Returns the warning to show with the typed line's output. */
export function otherKindNote(world: World, read: LineRead): string | null {
  const suggestion = suggestionFor(world, read);
  if (suggestion?.effect === undefined) return null;
  const { line, reason, effect } = suggestion;
  return paragraph([reason, effect, line && t('You probably meant the line `{line}`.', { line })]);
}

const kindWords = (key: Bytes, kind: KeySpace): string =>
  kind === 'raw'
    ? t('{name} is a raw key.', { name: shown(key) })
    : t('{name} is a transactional key.', { name: shown(key) });

const allKeysWords = (kind: KeySpace): string =>
  kind === 'raw' ? t('All keys here are raw.') : t('All keys here are transactional.');

const otherSpace = (space: KeySpace): KeySpace => (space === 'raw' ? 'txn' : 'raw');

/** Checks whether the key is missing from this key space (raw or transactional) but exists in the other. */
const isInOtherSpace = (world: World, space: KeySpace, key: Bytes): boolean =>
  kindOfKey(world, key) === otherSpace(space) && valueIn(world, space, key) === null;

const hasOnlyOtherKeys = (world: World, space: KeySpace): boolean =>
  !keySpacesOf(world)[space] && keySpacesOf(world)[otherSpace(space)];

function forSplit(world: World, space: KeySpace, key: Bytes): LineSuggestion | null {
  const isEmpty = hasOnlyOtherKeys(world, space);
  if (!isEmpty && !isInOtherSpace(world, space, key)) return null;
  return {
    line: printTry({ type: 'split', key }),
    reason: isEmpty ? allKeysWords(otherSpace(space)) : kindWords(key, otherSpace(space)),
    effect:
      space === 'raw'
        ? t('This border divides only raw keys.')
        : t('This border divides only transactional keys.'),
  };
}

function forRequest(world: World, client: NodeId, request: ClientRequest): LineSuggestion | null {
  const isInTxn = isInTransaction(world, client);
  if (isInTxn && isRawOnly(request)) return null;
  const tryLine = printTry({ type: 'request', client, request });
  if (isStaleRead(request)) return forStaleRead(world, request.keys, tryLine);
  if (request.type === 'begin' && !isInTxn && world.samples.raw.length > 0)
    return { line: tryLine, reason: t('First makes the sample keys transactional.') };
  const space = isPlain(request) && !isInTxn ? 'raw' : 'txn';
  if (request.type === 'scan' && space === 'raw' && !isRawOnly(request))
    return hasOnlyOtherKeys(world, space) && newKeyKind(world) === 'txn'
      ? { line: tryLine, reason: allKeysWords('txn') }
      : null;
  const key = keysNamed(request).find((each) => isInOtherSpace(world, space, each));
  if (key === undefined) return null;
  const effect = effectOf(request, space, shown(key));
  return {
    line: isInTxn ? null : lineFor(world, client, request),
    reason: kindWords(key, otherSpace(space)),
    ...(effect !== null && { effect }),
  };
}

function forStaleRead(world: World, keys: readonly Bytes[], line: string): LineSuggestion | null {
  const raw = keys.filter((key) => isInOtherSpace(world, 'txn', key));
  const userKey = raw.find((key) => !world.samples.raw.includes(key));
  const effect = t('A stale read sees only transactional keys.');
  if (userKey !== undefined) return { line: null, reason: kindWords(userKey, 'raw'), effect };
  if (!world.settings['resolved-ts.enable'])
    return { line, reason: t('First switches stale reads on.') };
  return raw[0] === undefined ? null : { line, reason: kindWords(raw[0], 'raw'), effect };
}

function effectOf(request: ClientRequest, space: KeySpace, name: string): string | null {
  if (['delete', 'txn-delete', 'batch-delete'].includes(request.type))
    return t('This line does not delete it.');
  if (!('value' in request || 'pairs' in request)) return null;
  return space === 'raw'
    ? t('This line writes to a second {name}, a raw one.', { name })
    : t('This line writes to a second {name}, a transactional one.', { name });
}

function lineFor(world: World, client: NodeId, request: ClientRequest): string | null {
  const keys = keysNamed(request);
  const [key = ''] = keys;
  const plain = (other: ClientRequest): string => clientPrefix(client) + printRequest(other);
  const read = 'read' in request ? request.read : undefined;
  const path = read && read.type !== 'stale' && { read };
  switch (request.type) {
    case 'get':
    case 'batch-get':
      return plain({ type: 'read', keys, at: null, ...path });
    case 'read':
      return plain(keys.length > 1 ? { type: 'batch-get', keys } : { type: 'get', key, ...path });
    case 'put':
    case 'delete':
      return printTry({ type: 'request', client, request });
    case 'move':
      if (
        keys.some((each) => isInOtherSpace(world, 'txn', each) && !world.samples.raw.includes(each))
      )
        return null;
      // `try move` accepts no commit modes, so just suggest converting the keys. The user can then retype the transfer.
      return request.pessimistic || request.asyncCommit || request.onePc
        ? printTry({ type: 'prepare' })
        : printTry({ type: 'move', client, payment: request });
    default:
      return null;
  }
}
