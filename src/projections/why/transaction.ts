// Why a transaction is where it is, and where its time went.

import { t } from '../../language/translate.ts';
import { requestWords } from '../clients/request-words.ts';
import { operation } from '../cluster/questions.ts';
import { atNow, during, latest, newest, type Asked } from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import type { Transaction } from '../state/mvcc.ts';
import { timeOf } from '../trace/spans.ts';
import { operationsOf, traceTransaction } from '../trace/transaction-trace.ts';
import { keysWord } from '../transactions/txn-words.ts';
import { reasonOf, type Brief } from './brief.ts';
import { answer, decided, type Root } from './cause.ts';
import { deathsOf, journeyOf } from './delays.ts';
import type { Explanation } from './explanation.ts';
import { operationCauses } from './failures.ts';
import { withPositions } from './key.ts';
import { whyOperation } from './operation.ts';
import { endedSentence } from './operation-details.ts';
import { mentions } from './rule-causes.ts';
import { shareWords } from './time-words.ts';
import { explain } from './topic-brief.ts';
import type { Topic } from './topic.ts';

export const transactionNamed = ({ world }: Asked, name: string): Transaction | undefined =>
  world.transactions.list.findLast((each) => each.name === name);

export function whyTransaction(asked: Asked, name: string): Explanation {
  const txn = transactionNamed(asked, name);
  const question = t('What became of transaction {txn}?', { txn: name });
  // A transaction exists only once PD has given it a start timestamp. Until then, an older one may have its name.
  const beginning = Object.values(asked.world.clients)
    .flatMap(({ open }) => open.slice(0, 1))
    .find(
      ({ request, abandoned }) =>
        !abandoned &&
        (request.type === 'begin' || (request.type === 'move' && txn === undefined)) &&
        request.name === name,
    );
  if (beginning !== undefined) return whyOperation(asked, beginning.op);
  if (txn === undefined) {
    const root = answer(null, t('There is no transaction {txn}.', { txn: name }));
    return explain(asked, { question, answer: root });
  }
  const isOurs = ({ event }: { event: { startTs: unknown } }): boolean =>
    event.startTs === txn.startTs;
  const ended = newest(asked, 'client/txn-ended', isOurs);
  const courses = operationsOf(asked, txn.startTs);
  // The operation that ended it, or the one that runs, says why it is where it is.
  const op = ended?.event.op ?? courses.find((course) => course.ended === null)?.op;
  if (op !== undefined && txn.phase !== 'abandoned') {
    const root = answer(ended, phaseWords(txn), () => operationCauses(asked, op));
    const { brief: own, claims } = whyOperation(asked, op);
    const request = courses.find((course) => course.op === op)?.started.event.request;
    const scope =
      request === undefined || request.type === 'move' || txn.phase === 'failed'
        ? []
        : [
            t('This is about its request to {operation}, and not about the whole transaction.', {
              operation: requestWords(request),
            }),
          ];
    const brief = { ...own, remarks: [...own.remarks, ...scope] };
    return {
      brief,
      claims,
      roots: [root, ...(txn.phase === 'failed' ? rejection(asked, txn) : [])],
    };
  }
  const life = { from: txn.begunAt, to: asked.world.at };
  const causes = txn.phase === 'abandoned' ? deathsOf(asked, txn.client, life).slice(0, 1) : [];
  const root = answer(null, phaseWords(txn), () => causes);
  const newestOp = operation(asked.world, courses.at(-1)?.op ?? 0);
  const failures =
    newestOp?.outcome?.status === 'failed' ? [answer(null, endedSentence(newestOp))] : [];
  const topic: Topic = {
    question,
    answer: root,
    roots: [root, ...failures],
    concerns: (violation) => mentions(violation, ['startTs', 'readTs'], txn.startTs),
    ...(txn.phase === 'abandoned' && {
      question: t('Why did transaction {txn} never end?', { txn: name }),
      effect:
        txn.committedAt === null
          ? t('no client is left to finish transaction {txn}', { txn: name })
          : t('transaction {txn} is committed, but {client} never heard that', {
              txn: name,
              client: nodeName(txn.client),
            }),
    }),
    ...(txn.phase === 'open' && {
      question: t('Why is transaction {txn} open?', { txn: name }),
      plain: t('It stays open until {client} commits it or rolls it back', {
        client: nodeName(txn.client),
      }),
    }),
  };
  return explain(asked, topic);
}

/** The brief beside a transaction's trace. Its reason is that of the operation that waited longest. */
export function transactionBrief(question: Asked, startTs: number): Brief | null {
  const asked = atNow(question);
  const trace = traceTransaction(asked, startTs);
  const [dearest] = operationsOf(asked, startTs)
    .flatMap(({ op }) => journeyOf(asked, op) ?? [])
    .map((journey) => ({
      journey,
      time: timeOf(journey.delays.filter(({ cost }) => cost !== 'queue')),
    }))
    .toSorted((a, b) => b.time - a.time);
  if (trace === null || dearest === undefined) return null;
  const { brief } = whyOperation(asked, dearest.journey.op);
  if (dearest.journey.started.event.request.type === 'move') return brief;
  const reason = reasonOf({ kind: 'none', clause: shareWords(trace) });
  return {
    ...(dearest.time > 0 ? brief : { reason, steps: [], symptom: null }),
    question: t('Where did this transaction’s time go?'),
    trace,
    remarks: [],
  };
}

/** The rule by which a store found a write conflict. Any other error is explained by its own sentence. */
function rejection(asked: Asked, { startTs, begunAt }: Transaction): Root[] {
  const life = { from: begunAt, to: asked.world.at };
  const refused = latest(
    (['txn/prewrite-rejected', 'txn/commit-rejected'] as const).flatMap((type) =>
      during(asked, type, life, ({ event }) => event.startTs === startTs),
    ),
  );
  const verdict = refused?.event.verdicts.find(
    ({ rule, holds }) => holds && rule === 'txn/write-conflict',
  );
  if (refused === null || verdict === undefined) return [];
  const statement = t('{store} rejected it', { store: nodeName(refused.id.node) });
  return [decided(refused, statement, withPositions(asked.world, verdict))];
}

function phaseWords({ name: txn, phase, buffer, client: node }: Transaction): string {
  const client = nodeName(node);
  const keys = buffer.length === 0 ? t('no buffered writes') : keysWord(buffer.map(([key]) => key));
  switch (phase) {
    case 'open':
      return t("{client}'s transaction {txn} is open, with {keys}.", { client, txn, keys });
    case 'prewriting':
      return t("{client}'s transaction {txn} is locking its keys, with {keys}.", {
        client,
        txn,
        keys,
      });
    case 'committing':
      return t("{client}'s transaction {txn} is committing, with {keys}.", { client, txn, keys });
    case 'committed':
      return t("{client}'s transaction {txn} is committed, with {keys}.", { client, txn, keys });
    case 'rolled-back':
      return t("{client}'s transaction {txn} is rolled back, with {keys}.", { client, txn, keys });
    case 'failed':
      return t("{client}'s transaction {txn} has failed, with {keys}.", { client, txn, keys });
    case 'undetermined':
      return t("{client}'s transaction {txn} has an unknown outcome, with {keys}.", {
        client,
        txn,
        keys,
      });
    case 'abandoned':
      return t("{client}'s transaction {txn} lost its client, with {keys}.", { client, txn, keys });
  }
}
