// Why something is as it is: the rule that blocks or decided, in one sentence with its numbers. The engine wrote its
// verdicts into the journal, so nothing is decided again here.

import { byType, type ByType } from '../../base/by-type.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { clock } from '../state/format.ts';
import { reasonedRule } from './rule-words.ts';
import type { Asked, Reason } from './why-reason.ts';
import { whyClient, whyKey, whyOperation, whyTransaction } from './why-client.ts';
import { whyRoute } from './why-pd.ts';
import { whyEntry, whyStore, whyVote } from './why-raft.ts';

export type WhySubject =
  | { readonly type: 'store'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'vote'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'entry'; readonly index: number; readonly region: RegionId }
  | { readonly type: 'route'; readonly region: RegionId }
  | { readonly type: 'client'; readonly client: NodeId }
  | { readonly type: 'operation'; readonly op: number }
  | { readonly type: 'key'; readonly key: Bytes }
  | { readonly type: 'transaction'; readonly name: string };

const SUBJECTS: ByType<WhySubject, Reason[], [asked: Asked]> = {
  store: (subject, asked) => whyStore(asked, subject),
  vote: (subject, asked) => whyVote(asked, subject),
  entry: (subject, asked) => whyEntry(asked, subject),
  route: ({ region }, asked) => whyRoute(asked, region),
  client: ({ client }, asked) => whyClient(asked, client),
  operation: ({ op }, asked) => whyOperation(asked, op),
  key: ({ key }, asked) => whyKey(asked, key),
  transaction: ({ name }, asked) => whyTransaction(asked, name),
};

/** The answer first, then the reasons behind it. Never empty. */
export const why = (asked: Asked, subject: WhySubject): Reason[] =>
  byType(SUBJECTS, subject, asked);

/** As the console prints it: the reason first, then where both can be looked up. */
export function whyText(reasons: readonly Reason[]): string {
  return reasons
    .map(({ sentence, rule, record, at }) => {
      const lines = [sentence];
      if (rule !== null) lines.push(`  ${reasonedRule(rule)}`);
      const sources = [
        ...(rule === null ? [] : [`rule ${rule}`]),
        ...(record === null || at === null
          ? []
          : [`record ${record.node}#${record.n}, at ${clock(at)}`]),
      ];
      if (sources.length > 0) lines.push(`  ${sources.join(', ')}`);
      return lines.join('\n');
    })
    .join('\n');
}
