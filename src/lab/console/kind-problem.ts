// Refuses a console line that would create a twin (a raw and a transactional key with one name), or that would miss
// a key because it is of the other kind.

import { isInRange, type Bytes, type BytesRange } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import { holdsKind, isKeyOfKind } from '../../projections/explanations/actions/key-kinds.ts';
import { isInTransaction } from '../../projections/explanations/actions/obstacles.ts';
import { shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { heldKeys } from '../../projections/topics/transactions/key-lookup.ts';
import { keysNamed } from '../../projections/topics/transactions/stages.ts';
import type { Command } from '../../sim/command.ts';
import type { Load } from '../../tikv/client/load.ts';
import { mayWrite } from '../../tikv/client/load-keys.ts';
import {
  isBasic,
  isPlain,
  isRawOnly,
  keysCreatedBy,
  spaceOfRequest,
  type ClientRequest,
} from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';

/** `isKindNamed` is true if the line has `--raw` or `--txn`. */
export function kindProblem(world: World, command: Command, isKindNamed: boolean): string | null {
  if (world.dialect.api !== null) return null;
  if (command.type === 'load') return loadProblem(world, command.load);
  if (command.type !== 'request') return null;
  return requestProblem(world, command.client, command.request, isKindNamed);
}

const otherKind = (space: KeySpace): KeySpace => (space === 'raw' ? 'txn' : 'raw');

const isOnlyOtherKind = (world: World, space: KeySpace, key: Bytes): boolean =>
  isKeyOfKind(world, otherKind(space), key) && !isKeyOfKind(world, space, key);

function requestProblem(
  world: World,
  client: NodeId,
  request: ClientRequest,
  isKindNamed: boolean,
): string | null {
  const isStatement = isBasic(request) && !isRawOnly(request) && isInTransaction(world, client);
  const space = isStatement ? 'txn' : spaceOfRequest(request);
  if ('to' in request && request.type !== 'move')
    return isKindNamed ? null : rangeProblem(world, space, request);
  if (isPlain(request) && !isStatement) {
    const twin = keysCreatedBy(request).find((key) => isOnlyOtherKind(world, space, key));
    if (twin === undefined) return null;
    return paragraph([
      twinWords(twin, space),
      isKindNamed ? t('Leave out --{kind}.', { kind: space }) : null,
      bothKindsRemedy(),
    ]);
  }
  const raw = keysNamed(request).find((key) => isOnlyOtherKind(world, 'txn', key));
  return raw === undefined ? null : rawKeyWords(world, raw);
}

function rangeProblem(
  world: World,
  space: KeySpace,
  request: BytesRange & Pick<ClientRequest, 'type'>,
): string | null {
  // In a cluster with only this kind, there is no need to look at each key.
  if (!holdsKind(world, otherKind(space))) return null;
  const missed = [...heldKeys(world).values()].find(
    ({ key }) => isInRange(key, request) && isOnlyOtherKind(world, space, key),
  );
  if (missed === undefined) return null;
  if (space === 'txn' && !holdsKind(world, 'txn')) return rawKeyWords(world, missed.key);
  if (request.type === 'txn-scan') return null;
  return t(
    'This cluster has both kinds of keys, and this range would leave out {name}. Use --raw or --txn to choose one kind.',
    { name: shown(missed.key) },
  );
}

const twinWords = (key: Bytes, space: KeySpace): string =>
  space === 'raw'
    ? t('{name} is a transactional key, and this would make a second {name}, a raw one.', {
        name: shown(key),
      })
    : t('{name} is a raw key, and this would make a second {name}, a transactional one.', {
        name: shown(key),
      });

const bothKindsRemedy = (): string =>
  t('To use one name for both kinds, start the cluster with api raw.');

const rawKeyWords = (world: World, key: Bytes): string =>
  paragraph([
    t('{name} is a raw key, which a transaction does not see.', { name: shown(key) }),
    world.samples.raw.includes(key)
      ? t('To make the sample keys transactional, end any open transaction and run: try prepare')
      : t('Use another name, or start a cluster with transactional keys (TxnKV, or api txn).'),
  ]);

function loadProblem(world: World, load: Load): string | null {
  const space = load.space ?? 'raw';
  const twin = [...heldKeys(world).values()].find(
    ({ key }) => mayWrite(load, key) && isOnlyOtherKind(world, space, key),
  );
  if (twin === undefined) return null;
  return paragraph([
    twinWords(twin.key, space),
    space === 'raw'
      ? t('Use `load names`, or run this load in a cluster with raw keys (RawKV, or api raw).')
      : t('Use a later round, as in `load names --round 2`.'),
  ]);
}
