// Reorders a Why answer so that a transaction's read, write or conflict is explained before the time that it took.

import { paragraph, t } from '../../../../language/translate.ts';
import type { Operation } from '../../../state/clients.ts';
import { seconds } from '../../../state/format.ts';
import { operation } from '../../../topics/cluster/questions.ts';
import { last, type Asked } from '../../../topics/journal/search.ts';
import type { Decision } from '../../../topics/rules/decision.ts';
import { impliedDecision, ruleAlone } from '../../../topics/rules/decisions.ts';
import { lengthOf } from '../../../topics/trace/spans.ts';
import { conflictOf, conflictReason } from '../../../topics/transactions/conflict-words.ts';
import { readReason, readSentence } from '../../../topics/clients/reading-words.ts';
import { isStaleRead } from '../../../topics/transactions/staleness.ts';
import { askerName, isWriteStep, stepAround } from '../../../topics/clients/step-requests.ts';
import { txnOf } from '../../../topics/transactions/transaction.ts';
import { endedSentence } from '../../../topics/clients/outcome-words.ts';
import { deadlocked } from '../../narrator/lock-waits.ts';
import { answerWords } from '../../narrator/statements.ts';
import type { Words } from '../../narrator/told.ts';
import { txnStory } from '../../narrator/transactions.ts';
import type { World } from '../../../state/world.ts';
import { reasonSentence, type Reason } from '../answer/brief.ts';
import { answer, type Root } from '../answer/cause.ts';
import type { Explanation } from '../blame/explanation.ts';
import { obstaclesTo } from '../causes/rulings.ts';
import type { Journey } from '../waits/delays.ts';

export function withValue(asked: Asked, journey: Journey, usual: Explanation): Explanation {
  const { world } = asked;
  const found = operation(world, journey.op);
  if (found === null || found.setback || found.request.type === 'move') return usual;
  const refusal = refusalWords(world, found, usual.brief.reason);
  if (refusal !== null) return withRefusal(usual, refusal);
  const step = stepAround(world, found.op);
  const reason = step !== null && isWriteStep(step) ? null : readReason(world, found);
  if (reason === null) {
    const words = stepWords(world, found);
    return words ? ledBy(usual, journey, t('What came of this step?'), textOf(words)) : usual;
  }
  // A stale read is deliberately old, so the question is which replica could serve it.
  if (isStaleRead(found.request))
    return { ...usual, roots: [...usual.roots, answer(null, reason)] };
  const lead = paragraph([readSentence(world, found), reason]);
  const told = ledBy(usual, journey, t('Why did this read get that answer?'), lead);
  const heading = t('A read gets the newest version that was committed by its timestamp.');
  const root: Root = { ...answer(null, ''), heading, decision: visibility(asked, journey, found) };
  // If the read got the newest version, the rule behind a lock or a fault that delayed it is more informative.
  const isHeldUp = obstaclesTo(asked, journey).length > 0 || !told.brief.reason.isLeadEnough;
  return isHeldUp && !found.reading?.keys[0]?.newer
    ? told
    : { ...told, roots: [root, ...usual.roots], grounds: [root] };
}

const textOf = ({ what, then }: Words): string => paragraph([what, then]);

/** A commit or a wait keeps its usual answer, which is about time, unless it was issued as a step. */
function stepWords(world: World, found: Operation): Words | null {
  const { op, request, outcome, txnTs = -1 } = found;
  if (outcome !== null && outcome.status !== 'ok') return null;
  const txn = txnOf(world, txnTs);
  const isStep = stepAround(world, op) !== null || 'stepwise' in request;
  const rests = isStep && txn?.lastOp === op && (txn.waits ?? txn.heldAt ?? txn.endedAt);
  return answerWords(world, found) ?? (rests ? txnStory(world, world.at, txn).told : null);
}

/** Returns null unless a store refused one of a transaction's statements. */
function refusalWords(world: World, found: Operation, { effect }: Reason): string | null {
  const { outcome, txnTs = -1 } = found;
  if (outcome?.status !== 'failed' || outcome.why.type !== 'txn-refused') return null;
  const txn = askerName(world, found);
  const conflict = conflictReason(world, conflictOf(found));
  if (conflict !== null)
    return paragraph([t('{txn} failed with a write conflict.', { txn }), conflict]);
  const refused = txnOf(world, txnTs);
  const { error } = outcome.why;
  if (error.kind === 'Deadlock' && refused?.deadlock?.key === error.lockKey)
    return textOf(deadlocked(world, refused));
  const words = answerWords(world, found);
  const own = words ?? { what: endedSentence(found.client, { ...found, outcome }), then: null };
  return error.kind === 'AlreadyExist' && effect !== null
    ? paragraph([own.what, t('That is because {reason}.', { reason: effect })])
    : textOf(own);
}

/** The client whose request the reason blames, if it blames one. */
function blamedClient({ root }: Reason): string | null {
  const command = root.kind === 'command' ? root.given.command : null;
  return command?.type === 'request' ? command.client : null;
}

/** The winner's request remains the root cause for “What if”, but naming it would suggest that it had failed. */
function withRefusal(usual: Explanation, lead: string): Explanation {
  const { reason } = usual.brief;
  const isLeadEnough = reason.root.kind === 'none' || blamedClient(reason) !== null;
  return { ...usual, brief: { ...usual.brief, reason: { ...reason, lead, isLeadEnough } } };
}

/** Puts the lead before the usual answer, which becomes a remark unless something else delayed the client. */
function ledBy(usual: Explanation, journey: Journey, question: string, lead: string): Explanation {
  const { brief } = usual;
  const isLeadEnough =
    brief.reason.root.kind === 'none' || blamedClient(brief.reason) === journey.client;
  const reason = { ...brief.reason, lead, isLeadEnough };
  const remarks = isLeadEnough ? [reasonSentence(brief.reason), ...brief.remarks] : brief.remarks;
  const time = seconds(lengthOf(journey.trace));
  const both = paragraph([
    question,
    isLeadEnough ? null : t('And why did it take {time}?', { time }),
  ]);
  return {
    ...usual,
    brief: { ...brief, reason, remarks, question: journey.ended === null ? brief.question : both },
  };
}

/** Finds the visibility decision for a read. If the client had cached the value, this is the earlier read's decision. */
function visibility(asked: Asked, { ended }: Journey, { reading }: Operation): Decision | null {
  const [first] = reading?.keys ?? [];
  if (ended === null || reading === undefined || first?.source === 'own') return null;
  const readTs = reading.basis === 'latest' ? 'max' : reading.ts;
  const read = last(
    asked,
    'mvcc/key-read',
    ended,
    ({ event }) => event.key === first?.key && event.readTs === readTs,
  );
  return (read && impliedDecision(asked, read)) ?? ruleAlone(asked, 'mvcc/version-visible', ended);
}
