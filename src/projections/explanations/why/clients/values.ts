// Reorders the “Why?” explanation of a transaction's request, so that what it read, wrote or conflicted with comes
// before how long it took. That opening text is called the `lead`.

import { paragraph, t } from '../../../../language/translate.ts';
import type { Operation } from '../../../state/clients.ts';
import { timeTaken } from '../../../state/format.ts';
import { operation } from '../../../topics/cluster/selectors.ts';
import { having, last, type Query } from '../../../topics/journal/search.ts';
import type { Decision } from '../../../topics/rules/decision.ts';
import { impliedDecision, ruleStatus } from '../../../topics/rules/decisions.ts';
import { lengthOf } from '../../../topics/trace/spans.ts';
import { conflictOf, conflictReason } from '../../../topics/transactions/conflict-words.ts';
import { readReason, readSentence } from '../../../topics/clients/read-details-words.ts';
import { isStaleRead } from '../../../topics/transactions/staleness.ts';
import { requesterName, isWriteStep, stepAround } from '../../../topics/clients/step-requests.ts';
import { txnOf } from '../../../topics/transactions/transaction.ts';
import { endedSentence } from '../../../topics/clients/outcome-words.ts';
import { deadlocked } from '../../narrator/lock-waits.ts';
import { resultWords } from '../../narrator/statements.ts';
import type { Wording } from '../../narrator/narration.ts';
import { txnStory } from '../../narrator/transactions.ts';
import type { World } from '../../../state/world.ts';
import { reasonSentence, type SummaryReason } from '../answer/summary.ts';
import { answer, type AnswerRoot } from '../answer/cause.ts';
import type { Explanation } from '../blame/explanation.ts';
import { obstaclesTo } from '../causes/rule-decisions.ts';
import type { TracedOp } from '../waits/delays.ts';

export function withValue(query: Query, traced: TracedOp, usual: Explanation): Explanation {
  const { world } = query;
  const found = operation(world, traced.op);
  // Keep the explanation as it is if the operation has a `setback`: a cause of its outcome that the client cannot see.
  if (found === null || found.setback || found.request.type === 'move') return usual;
  const refusal = refusalWords(world, found, usual.brief.reason);
  if (refusal !== null) return withRefusal(usual, refusal);
  const step = stepAround(world, found.op);
  const reason = step !== null && isWriteStep(step) ? null : readReason(world, found);
  if (reason === null) {
    const words = stepWords(world, found);
    return words ? withLead(usual, traced, t('What came of this step?'), words) : usual;
  }
  // A stale read returns old data by design, so keep the usual explanation, which says which replica could serve it.
  if (isStaleRead(found.request))
    return { ...usual, roots: [...usual.roots, answer(null, reason)] };
  const lead = { what: readSentence(world, found), then: reason };
  const withLeadText = withLead(usual, traced, t('Why did this read get that answer?'), lead);
  const heading = t('A read gets the newest version that was committed by its timestamp.');
  const root: AnswerRoot = {
    ...answer(null, ''),
    heading,
    decision: visibility(query, traced, found),
  };
  // If the read returned the newest version, skip the visibility rule in favor of the lock or fault that delayed the
  // read.
  const isHeldUp = obstaclesTo(query, traced).length > 0 || !withLeadText.brief.reason.isLeadEnough;
  return isHeldUp && !found.reading?.keys[0]?.newer
    ? withLeadText
    : { ...withLeadText, roots: [root, ...usual.roots], grounds: [root] };
}

/** Splits a wording into its result and the lead that explains it. A result without a reason is itself the lead. */
const leadOf = ({ what, then }: Wording): Pick<SummaryReason, 'result' | 'lead'> =>
  then ? { result: what, lead: then } : { lead: what };

/**
 * Describes the result of a request. Returns null for a commit or a wait, which is better explained by its timing,
 * unless the user is running the transaction step by step.
 */
function stepWords(world: World, found: Operation): Wording | null {
  const { op, request, outcome, txnTs = -1 } = found;
  if (outcome !== null && outcome.status !== 'ok') return null;
  const txn = txnOf(world, txnTs);
  const isStep = stepAround(world, op) !== null || 'stepwise' in request;
  const isIdle = isStep && txn?.lastOp === op && (txn.waits ?? txn.heldAt ?? txn.endedAt);
  return resultWords(world, found) ?? (isIdle ? txnStory(world, world.at, txn).narration : null);
}

/** Describes why a store rejected a transaction's statement. Returns null for any other outcome. */
function refusalWords(world: World, found: Operation, { effect }: SummaryReason): Wording | null {
  const { outcome, txnTs = -1 } = found;
  if (outcome?.status !== 'failed' || outcome.why.type !== 'txn-refused') return null;
  const txn = requesterName(world, found);
  const conflict = conflictReason(world, conflictOf(found));
  if (conflict !== null)
    return { what: t('{txn} failed with a write conflict.', { txn }), then: conflict };
  const refused = txnOf(world, txnTs);
  const { error } = outcome.why;
  if (error.kind === 'Deadlock' && refused?.deadlock?.key === error.lockKey)
    return deadlocked(world, refused);
  const words = resultWords(world, found);
  const wording = words ?? { what: endedSentence(found.client, { ...found, outcome }), then: null };
  return error.kind === 'AlreadyExist' && effect !== null
    ? { what: wording.what, then: t('That is because {reason}.', { reason: effect }) }
    : wording;
}

/** Returns the client whose request is the root cause, or null if the root cause is not a request. */
function blamedClient({ root }: SummaryReason): string | null {
  const command = root.kind === 'command' ? root.given.command : null;
  return command?.type === 'request' ? command.client : null;
}

/**
 * Opens the explanation with the rejection. The competing request remains the root cause for the “What if” view, but is
 * left out of the text, where it could be mistaken for the request that failed.
 */
function withRefusal(usual: Explanation, words: Wording): Explanation {
  const { reason } = usual.brief;
  const isLeadEnough = reason.root.kind === 'none' || blamedClient(reason) !== null;
  return {
    ...usual,
    brief: {
      ...usual.brief,
      reason: { ...reason, ...leadOf(words), isLeadEnough },
      isTimeIrrelevant: isLeadEnough,
    },
  };
}

/** Opens the explanation with `lead`. The usual reason becomes a remark, unless an outside cause delayed the client. */
function withLead(
  usual: Explanation,
  traced: TracedOp,
  question: string,
  words: Wording,
): Explanation {
  const { brief } = usual;
  const isLeadEnough =
    brief.reason.root.kind === 'none' || blamedClient(brief.reason) === traced.client;
  const opening = leadOf(words);
  // The usual reason can have a lead of its own, which says what took more time than the wait that it blames.
  const lead = paragraph([opening.lead ?? null, isLeadEnough ? null : (brief.reason.lead ?? null)]);
  const reason = { ...brief.reason, ...opening, lead, isLeadEnough };
  const remarks = isLeadEnough ? [reasonSentence(brief.reason), ...brief.remarks] : brief.remarks;
  const time = timeTaken(lengthOf(traced.trace));
  const both = paragraph([
    question,
    isLeadEnough ? null : t('And why did it take {time}?', { time }),
  ]);
  return {
    ...usual,
    brief: { ...brief, reason, remarks, question: traced.ended === null ? brief.question : both },
  };
}

/** Finds the MVCC visibility decision for a read. For a cached value, it uses the earlier read's decision. */
function visibility(query: Query, { ended }: TracedOp, { reading }: Operation): Decision | null {
  const [first] = reading?.keys ?? [];
  if (ended === null || reading === undefined || first?.source === 'own') return null;
  const readTs = reading.basis === 'latest' ? 'max' : reading.ts;
  const read = last(query, 'mvcc/key-read', ended, having({ key: first?.key, readTs }));
  return (read && impliedDecision(query, read)) ?? ruleStatus(query, 'mvcc/version-visible', ended);
}
