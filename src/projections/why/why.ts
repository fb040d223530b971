// Why something is as it is. One search gives a tree: its roots are the answer, with the rule that blocks or decided, and the
// rest is the chain. The engine wrote its verdicts into the journal, so nothing is decided again here.

import { byType, type ByType } from '../../base/by-type.ts';
import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { RecordId } from '../../sim/record-id.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { clock, series } from '../state/format.ts';
import { reasonedRule } from '../rules/rule-words.ts';
import type { Root } from './cause.ts';
import { chainOf, type Step } from './chain.ts';
import { whyClient, whyOperation } from './client-answers.ts';
import { whyEntry } from './entry-answers.ts';
import { whyEvent, whyLink, whyMessage } from './event-answers.ts';
import { whyMember, whyRoute } from './pd-answers.ts';
import type { Asked } from './search.ts';
import { whyRegion, whyStore, whyVote } from './store-answers.ts';
import { whyKey, whyTransaction } from './txn-answers.ts';
import { writtenAnswers } from './written-rules.ts';

export type WhySubject =
  | { readonly type: 'store'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'vote'; readonly store: NodeId; readonly region: RegionId }
  | { readonly type: 'entry'; readonly index: number; readonly region: RegionId }
  /** Why it has this leader, or none. */
  | { readonly type: 'region'; readonly region: RegionId }
  /** What PD believes of a Region, and why it does or does not move it. */
  | { readonly type: 'route'; readonly region: RegionId }
  /** Why a PD group has this leader, or none, and what one of its members is. */
  | { readonly type: 'member'; readonly member: NodeId }
  | { readonly type: 'client'; readonly client: NodeId }
  | { readonly type: 'operation'; readonly op: number }
  | { readonly type: 'key'; readonly key: Bytes }
  | { readonly type: 'transaction'; readonly name: string }
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'message'; readonly sent: RecordId }
  /** A record, by its place in the journal. */
  | { readonly type: 'event'; readonly n: number };

export interface WhyAnswer {
  /** The roots. One without a record comes from the present state. */
  readonly reasons: readonly {
    readonly sentence: string;
    readonly rule: string | null;
    readonly record: RecordId | null;
    readonly at: Micros | null;
  }[];
  readonly chain: readonly Step[];
}

const ROOTS: ByType<WhySubject, Root[], [asked: Asked]> = {
  store: (member, asked) => whyStore(asked, member),
  vote: (member, asked) => [whyVote(asked, member)],
  entry: (entry, asked) => [whyEntry(asked, entry)],
  region: ({ region }, asked) => [whyRegion(asked, region)],
  route: ({ region }, asked) => whyRoute(asked, region),
  member: ({ member }, asked) => whyMember(asked, member),
  client: ({ client }, asked) => whyClient(asked, client),
  operation: ({ op }, asked) => whyOperation(asked, op),
  key: ({ key }, asked) => whyKey(asked, key),
  transaction: ({ name }, asked) => whyTransaction(asked, name),
  link: (way, asked) => [whyLink(asked, way)],
  message: ({ sent }, asked) => [whyMessage(asked, sent)],
  event: ({ n }, asked) => [whyEvent(asked, n)],
};

/** Never empty. */
export function why(asked: Asked, subject: WhySubject): WhyAnswer {
  const isDecided = !['link', 'route', 'message', 'event'].includes(subject.type);
  const roots = [
    ...byType(ROOTS, subject, asked),
    ...(isDecided ? writtenAnswers(asked, 'store' in subject ? subject.store : null) : []),
  ];
  return {
    reasons: roots
      .filter(({ sentence }) => sentence !== '')
      .map(({ sentence, rule = null, record }) => ({
        sentence,
        rule,
        record: record?.id ?? null,
        at: record?.at ?? null,
      })),
    // The chain is shown below the answer, so it starts with the causes of the answer's last sentence.
    chain: chainOf(roots.toReversed().flatMap((root) => root.because())),
  };
}

/** As the console prints it: each reason with where to look it up, then the chain, indented by depth. */
export function whyText({ reasons, chain }: WhyAnswer): string {
  const answer = reasons.flatMap(({ sentence, rule, record, at }) => {
    const sources = [
      ...(rule === null ? [] : [t('rule {rule}', { rule })]),
      ...(record === null || at === null
        ? []
        : [t('record {id}, at {time}', { id: `${record.node}#${record.n}`, time: clock(at) })]),
    ];
    return [
      sentence,
      ...(rule === null ? [] : [`  ${reasonedRule(rule)}`]),
      ...(sources.length === 0 ? [] : [`  ${series(sources)}`]),
    ];
  });
  const steps = chain.map(
    ({ depth, at, sentence }) => `${'  '.repeat(depth + 1)}${clock(at)}  ${sentence}`,
  );
  const heading = steps.length > 0 && answer.length > 0 ? [t('Because:')] : [];
  return [...answer, ...heading, ...steps].join('\n');
}
