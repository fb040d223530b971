// Adds to the explanation of a log entry that some stores had, or still have, another entry at its index.

import { paragraph, t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { nodeName, nodeNames } from '../../../state/format.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import {
  during,
  having,
  newest,
  next,
  type Query,
  type RecordOf,
} from '../../../topics/journal/search.ts';
import { answer } from '../answer/cause.ts';
import type { WhyClaim } from '../answer/claims.ts';
import type { Explanation } from '../blame/explanation.ts';
import { commandOfCause } from '../blame/suspects.ts';
import { entryName, sourceOf, type EntryRef } from './entry.ts';

interface Superseded {
  readonly claim: Extract<WhyClaim, { type: 'superseded' }>;
  /** The term of the entry that won. */
  readonly newer: number;
  /** The stores that still have the entry that lost. */
  readonly holders: readonly NodeId[];
}

/** Finds the entry from the term `wanted` that lost this index, or without a term, the first that did. */
export function supersededAt(query: Query, entry: EntryRef, wanted?: number): Superseded | null {
  const { world } = query;
  const { region, index } = entry;
  // Which entry prevails is certain only once one is applied, and only while Raft's guarantees hold.
  const applied = newest(query, 'raftstore/applied', having({ region, index }));
  if (applied === null || world.broken.length > 0 || world.recovery.losses.length > 0) return null;
  const termIn = ({ event }: RecordOf<'raft/appended'>): number | undefined =>
    event.region === region ? event.entries.find((each) => each.index === index)?.term : undefined;
  const ever = { from: 0, to: world.at };
  const others = during(
    query,
    'raft/appended',
    ever,
    (each) => (termIn(each) ?? applied.event.term) !== applied.event.term,
  );
  const term = wanted ?? (others[0] && termIn(others[0]));
  const copies = others.filter((each) => termIn(each) === term);
  if (term === undefined || copies.length === 0) return null;
  const isGone = (copy: RecordOf<'raft/appended'>): boolean =>
    [
      next(
        query,
        'raft/appended',
        copy,
        (each) => each.id.node === copy.id.node && termIn(each) !== undefined,
      ),
      next(
        query,
        'raft/truncated',
        copy,
        ({ id, event }) =>
          id.node === copy.id.node && event.region === region && event.from <= index,
      ),
      next(query, 'raft/snapshot-restored', copy, having({ region }, copy.id.node)),
    ].some((record) => record !== null && record.n < world.records);
  const storesOf = (records: typeof copies): NodeId[] =>
    [...new Set(records.map(({ id }) => id.node))].toSorted();
  return {
    claim: { type: 'superseded', region, index, term, stores: storesOf(copies) },
    newer: applied.event.term,
    holders: storesOf(copies.filter((copy) => !isGone(copy))),
  };
}

export function withOtherEntries(query: Query, entry: EntryRef, usual: Explanation): Explanation {
  const superseded = supersededAt(query, entry);
  if (superseded === null) return usual;
  const { claim, newer, holders } = superseded;
  const { region, index, term, stores } = claim;
  const name = entryName(query, entry);
  const sources = sourceOf(query, { region, index, term }, query.world.at);
  const [command = null] = sources.flatMap((each) => each.because().map(commandOfCause));
  const lead = paragraph([
    holders.length === 0
      ? t(
          '{stores} had another {entry}, from term {term}. It was never committed, and the one from term {newer} replaced it.',
          { entry: name, term, newer, stores: nodeNames(stores) },
        )
      : t(
          '{stores} appended another {entry}, from term {term}. It can never be committed, and the one from term {newer} has yet to replace it there.',
          { entry: name, term, newer, stores: nodeNames(holders) },
        ),
    command?.type === 'request'
      ? t('The entry from term {term} held {client}’s request to {operation}.', {
          term,
          client: nodeName(command.client),
          operation: requestWords(command.request),
        })
      : null,
  ]);
  return {
    ...usual,
    brief: { ...usual.brief, reason: { ...usual.brief.reason, lead } },
    roots: [answer(null, '', () => sources), ...usual.roots],
    claims: [...usual.claims, claim],
  };
}
