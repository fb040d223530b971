// Validates the options of `client.staleRead` and converts them to a stale read's target store and staleness.
// Untranslated file: Programs get their errors in English, whatever language the page shows.

import type { StalePath } from '../../tikv/client/request.ts';
import { parseNodeId } from '../../tikv/ids.ts';
import { STALENESS_MAX_MS } from '../syntax/argument-limits.ts';
import { errorAnswer, type Answer } from './answer.ts';
import { optionsRefusal } from './options.ts';

export interface StaleOptions {
  /** Reads as of this many milliseconds ago. */
  readonly stale?: number;
  /** Reads the freshest data that the replica can serve, at most this many milliseconds old. */
  readonly maxStale?: number;
  /** The store to ask first, such as `s3`. The default is the nearest. */
  readonly store?: string;
  /** The client that sends the read, such as `c2`, whose zone determines the nearest store. Defaults to the first free client. */
  readonly client?: string;
}

const TYPES = { stale: 'number', maxStale: 'number', store: 'string', client: 'string' } as const;

export function stalePathOf(options: StaleOptions): Answer<StalePath> {
  const problem = optionsRefusal('staleRead', options, TYPES);
  if (problem !== null) return problem;
  const { stale = null, maxStale = null, store = null } = options;
  const agoMs = stale ?? maxStale;
  if (agoMs === null || (stale !== null && maxStale !== null))
    return errorAnswer(
      'misuse',
      'staleRead needs either `stale` or `maxStale`, as in { stale: 3000 }.',
    );
  if (!Number.isInteger(agoMs) || agoMs < 0 || agoMs > STALENESS_MAX_MS)
    return errorAnswer(
      'misuse',
      `A staleness is a whole number of milliseconds from 0 to ${STALENESS_MAX_MS}.`,
    );
  const node = store === null ? null : parseNodeId(store);
  if (store !== null && node?.kind !== 'store')
    return errorAnswer('misuse', 'The option `store` of staleRead must name a store, such as s3.');
  const isBound = maxStale !== null;
  return { ok: true, value: { type: 'stale', store: node?.number ?? null, agoMs, isBound } };
}
