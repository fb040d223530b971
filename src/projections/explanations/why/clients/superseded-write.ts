// Explains what became of a write whose client got no answer, if another entry has won its place in the log.

import { t } from '../../../../language/translate.ts';
import { nodeName } from '../../../state/format.ts';
import type { Query } from '../../../topics/journal/search.ts';
import type { Explanation } from '../blame/explanation.ts';
import { handlingRecords } from '../causes/requests.ts';
import { entryName } from '../replicas/entry.ts';
import { supersededAt } from '../replicas/other-entries.ts';
import type { TracedOp } from '../waits/delays.ts';

/** Adds what the client could not know to the explanation of an unknown outcome, if its last entry has lost since. */
export function withLostEntry(query: Query, traced: TracedOp, usual: Explanation): Explanation {
  if (traced.ended?.event.outcome.status !== 'undetermined') return usual;
  const proposed = handlingRecords(query, traced.calls, 'raftstore/proposed').at(-1);
  const superseded = proposed && supersededAt(query, proposed.event, proposed.event.term);
  if (!superseded) return usual;
  const { claim, newer, holders } = superseded;
  const { term } = claim;
  const store = nodeName(proposed.id.node);
  const entry = entryName(query, claim);
  const remark =
    holders.length === 0
      ? t(
          '{store} had appended the request as {entry}, in term {term}. That entry was never committed, and the one from term {newer} replaced it.',
          { store, entry, term, newer },
        )
      : t(
          '{store} appended the request as {entry}, in term {term}. That entry can never be committed, because the one from term {newer} was.',
          { store, entry, term, newer },
        );
  return {
    ...usual,
    brief: { ...usual.brief, remarks: [remark, ...usual.brief.remarks] },
    claims: [...usual.claims, claim],
  };
}
