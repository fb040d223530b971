// Tracks the sample keys that Loom puts in a new cluster, and their conversion from raw to transactional keys, and the kinds
// of keys that clients write.

import type { Bytes } from '../../base/bytes.ts';
import { isSetup, type Mark } from '../../sim/mark.ts';
import { keysCreatedBy, spaceOfRequest, type ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { own } from '../state/copy-on-write.ts';
import { SETUP_OPS_KEPT } from '../state/samples.ts';
import type { World } from '../state/world.ts';
import { isHiddenWork } from './fold-hidden.ts';

const withKeys = (keys: readonly Bytes[], more: readonly Bytes[]): Bytes[] =>
  [...new Set([...keys, ...more])].toSorted();

export function foldMarked(world: World, op: number, request: ClientRequest, mark: Mark): void {
  const samples = own(world, world, 'samples');
  if (mark.isOpening || isSetup({ mark }))
    samples.setupOps = [...samples.setupOps, op].slice(-SETUP_OPS_KEPT);
  if (isHiddenWork(mark)) samples.hiddenOps = [...samples.hiddenOps, op].slice(-SETUP_OPS_KEPT);
  if (mark.role === 'sample' && 'value' in request)
    samples.raw = withKeys(samples.raw, [request.key]);
  if (mark.role === 'convert' && request.type === 'txn-put')
    samples.converted = withKeys(samples.converted, [request.key]);
}

/** Tracks which of a new cluster's keys are still only samples. Converting a key does not count as using it. */
export function foldSampleUse(world: World, request: ClientRequest, mark: Mark = {}): void {
  const { unused } = world.samples;
  if (mark.isOpening && mark.role !== 'setup') {
    const samples = own(world, world, 'samples');
    samples.given = withKeys(samples.given, keysCreatedBy(request));
    samples.unused = withKeys(unused, keysCreatedBy(request));
  } else if (unused.length > 0 && mark.role !== 'convert') {
    const used = keysNamedBy(request);
    if (used.some((key) => unused.includes(key)))
      own(world, world, 'samples').unused = unused.filter((key) => !used.includes(key));
  }
}

function keysNamedBy(request: ClientRequest): readonly Bytes[] {
  if (request.type === 'move') return [request.from, request.to];
  if ('keys' in request) return request.keys;
  return 'key' in request ? [request.key] : keysCreatedBy(request);
}

/** Marks sample keys as converted once their raw copies are deleted, so a conversion can resume after a reload. */
export function foldConverted(world: World, client: NodeId): void {
  const request = world.clients[client]?.ended.at(-1)?.request;
  if (request?.type !== 'batch-delete') return;
  const { keys } = request;
  const samples = own(world, world, 'samples');
  samples.raw = samples.raw.filter((key) => !keys.includes(key));
  samples.converted = withKeys(samples.converted, keys);
}

/** Unmarks a converted key after a raw write, so that the cluster picture shows its raw and transactional copies. */
export function foldRawDuplicates(world: World, request: ClientRequest): void {
  const { converted } = world.samples;
  if (converted.length === 0) return;
  const left = converted.filter((key) => !writesRaw(request, key));
  if (left.length < converted.length) own(world, world, 'samples').converted = left;
}

const writesRaw = (request: ClientRequest, key: Bytes): boolean =>
  spaceOfRequest(request) === 'raw' && keysCreatedBy(request).includes(key);

export function foldKindWritten(world: World, request: ClientRequest): void {
  const space = spaceOfRequest(request);
  if (!world.kindsWritten[space] && keysCreatedBy(request).length > 0)
    own(world, world, 'kindsWritten')[space] = true;
}
