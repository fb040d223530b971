// Parses the console options that choose a read's path: --path, --store, --stale and --max-stale.

import { t } from '../../language/translate.ts';
import type { ReadPath, StalePath } from '../../tikv/client/request.ts';
import { parseNodeId, type StoreId } from '../../tikv/ids.ts';
import { STALENESS_MAX_MS } from '../syntax/argument-limits.ts';
import { type Args, notADuration } from '../syntax/line-args.ts';
import { nodeOf } from '../syntax/console-names.ts';
import { LineProblem, type Token } from '../syntax/line-tokens.ts';
import { durationOf } from '../syntax/read-duration.ts';

const PATHS = ['lease', 'read-index', 'replica'];

const storeOption = (args: Args): Token | null =>
  args.option('store', { type: 'node', kinds: ['store'] });

/** Parses the value of `--store`. Returns null for the nearest store, which is the default. */
function storeOf(token: Token | null, { names }: Args): StoreId | null {
  if (token === null || token.text.toLowerCase() === 'nearest') return null;
  return parseNodeId(nodeOf(token, ['store'], names))?.number ?? 0;
}

/** Parses the read path of a `get` or `scan`. Returns null if the line specifies none. */
export function readPath(args: Args): ReadPath | null {
  return freshPath(args, args.option('path', { type: 'words', words: PATHS }));
}

function freshPath(args: Args, path: Token | null): ReadPath | null {
  const store = storeOption(args);
  const word = path?.text.toLowerCase() ?? (store === null ? null : 'replica');
  if (word === 'replica') {
    if (store !== null) return { type: 'replica', store: storeOf(store, args) };
    throw new LineProblem(t('A replica read needs a store: --path replica --store s2'), path);
  }
  if (store !== null)
    throw new LineProblem(t('Only a replica read has a store: --path replica --store s2'), store);
  if (word === null) return null;
  if (word === 'lease' || word === 'local') return { type: 'lease' };
  if (word === 'read-index') return { type: 'read-index' };
  throw new LineProblem(
    t('`{word}` is not a read path. Use one of: lease, read-index, replica.', { word }),
    path,
  );
}

/** Parses the read path of a `read` command, which may be a stale read. `age` is the staleness token, if any. */
export function snapshotPath(args: Args): {
  readonly read: ReadPath | StalePath | null;
  readonly age: Token | null;
} {
  const path = args.option('path', { type: 'words', words: [...PATHS, 'stale'] });
  const exact = args.option('stale', { type: 'duration' });
  const bound = args.option('max-stale', { type: 'duration' });
  const age = exact ?? bound;
  const isStale = path === null ? age !== null : path.text.toLowerCase() === 'stale';
  if (exact !== null && bound !== null)
    throw new LineProblem(t('Use either --stale or --max-stale, not both.'), bound);
  if (!isStale && age !== null)
    throw new LineProblem(t('A stale read has a path of its own. Leave out --path.'), path);
  if (!isStale) return { read: freshPath(args, path), age };
  const store = storeOf(storeOption(args), args);
  const agoMs = age === null ? 0 : millisecondsAgo(age);
  return { read: { type: 'stale', store, agoMs, isBound: bound !== null }, age };
}

function millisecondsAgo(token: Token): number {
  const micros = durationOf(token.text.replace(/^-/, ''));
  if (micros === null) throw new LineProblem(notADuration(token.text), token);
  if (token.text.startsWith('-'))
    throw new LineProblem(t('That is in the future. Say how long ago, as in --stale 3s.'), token);
  const ms = Math.round(micros / 1000);
  if (ms <= STALENESS_MAX_MS) return ms;
  throw new LineProblem(t('A stale read can go back at most 60 minutes.'), token);
}
