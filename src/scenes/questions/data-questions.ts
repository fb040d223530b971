// Suggests lesson questions about requests, key values and locks.

import { bytesOf, type Bytes } from '../../base/bytes.ts';
import { equalPlain } from '../../base/plain.ts';
import { t } from '../../language/translate.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { duration, shown } from '../../projections/state/format.ts';
import { requestWords } from '../../projections/topics/clients/request-words.ts';
import { keysNamed } from '../../projections/topics/transactions/stages.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { SECOND } from '../../tikv/ids.ts';
import {
  countChoices,
  PRIORITY,
  stepDuration,
  whenWords,
  type DraftQuestion,
} from './candidate.ts';
import { keyValuesOf, literal, valueOfKey, type StepFacts } from './step-facts.ts';

/** The maximum number of questions of each kind that are suggested for one step. */
const PER_KIND = 2;

export function dataQuestions(facts: StepFacts): DraftQuestion[] {
  const operations = operationsIn(facts);
  const isRandom =
    facts.before.hasLoad ||
    facts.after.hasLoad ||
    facts.commands.some(({ type }) => type === 'load');
  return [
    isRandom ? [] : operations.map((operation) => valueRead(facts, operation)),
    operations.map((operation) => outcome(facts, operation)),
    isRandom ? [] : [...facts.after.values.keys()].map((key) => valueStored(facts, key)),
    [lockCount(facts)],
  ]
    .map((kind) => kind.filter((question) => question !== null))
    .flatMap((kind) => kind.toSorted((a, b) => a.interest - b.interest).slice(-PER_KIND));
}

const isIssued = ({ commands, before }: StepFacts, operation: Operation): boolean =>
  operation.startedAt >= before.at &&
  commands.some(
    (command) =>
      command.type === 'request' &&
      command.client === operation.client &&
      equalPlain(command.request, operation.request),
  );

/** Lists the operations that the step started or that were already pending, excluding those of a workload. */
const operationsIn = (facts: StepFacts): Operation[] =>
  Object.values(facts.world.clients)
    .flatMap(({ ended, open }) => [...ended, ...open])
    .filter((each) => isIssued(facts, each) || facts.before.openOps.includes(each.op))
    .filter(({ abandoned, op }) => !abandoned && !isLoadOp(op))
    // Skip reads at an explicit timestamp, because the answer depends on it and the question would not mention it.
    .filter(({ request }) => request.type !== 'read' || request.at === null);

const usualPriority = ({ before, after }: StepFacts): number =>
  before.hasFault || after.hasFault ? PRIORITY.afterFault : PRIORITY.routine;

function outcome(facts: StepFacts, operation: Operation): DraftQuestion | null {
  const { op, client, request, endedAt, attempts } = operation;
  const isOk = operation.outcome?.status === 'ok';
  // Skip requests that the client answered from its own write buffer, without contacting a store.
  if (isOk && attempts === 0 && request.type !== 'commit') return null;
  // Round up if a reply arrived and down if none did, so that the answer stays true for the rounded time.
  const seconds =
    endedAt === null
      ? Math.floor(stepDuration(facts) / SECOND)
      : Math.max(1, Math.ceil(stepDuration(facts) / SECOND));
  if (seconds === 0) return null;
  const time = duration(seconds * SECOND);
  const requests = facts.commands.filter(({ type }) => type === 'request');
  return {
    question:
      requests.length === 1 && isIssued(facts, operation)
        ? t('What reply will {client} get within {time}?', { client, time })
        : t('What reply will {client}’s request to {operation} get within {time}?', {
            client,
            operation: requestWords(request),
            time,
          }),
    choices: [
      { id: 'success', text: t('Success'), verdict: t('The request succeeded.') },
      { id: 'error', text: t('An error'), verdict: t('The request ended with an error.') },
      { id: 'none', text: t('No reply'), verdict: t('The request has no reply yet.') },
    ],
    // Untranslated: This is an expression.
    answer: `op(${op}).ok ? 'success' : op(${op}).ended ? 'error' : 'none'`,
    interest: isOk ? usualPriority(facts) : PRIORITY.surprise,
  };
}

const VALUES_MAX = 3;

/** Offers the key's newest values, sorted so that neither position nor id reveals the correct one. */
function valueChoices(
  facts: StepFacts,
  key: Bytes,
  expression: string,
  verdictOf: (value: string | null) => string,
): Pick<DraftQuestion, 'choices' | 'answer' | 'needsRequests'> {
  const newestFirst = [
    facts.evaluate(expression),
    ...[...(facts.written.get(key) ?? [])].toReversed(),
  ];
  const values = [...new Set(newestFirst)]
    .filter((value) => typeof value === 'string')
    .slice(0, VALUES_MAX)
    .toSorted();
  const choices = values.map((value, i) => {
    const text = shown(bytesOf(value));
    return { id: `value-${i + 1}`, text, verdict: verdictOf(text) };
  });
  const tests = values.map((value, i) => `${expression} == ${literal(value)} ? 'value-${i + 1}'`);
  return {
    choices: [...choices, { id: 'none', text: t('No value'), verdict: verdictOf(null) }],
    // Any other value matches no option, so validation fails if the lesson is later edited to write such a value.
    answer: [...tests, `${expression} ?? 'none'`].join(' : '),
    needsRequests: true,
  };
}

function valueRead(
  facts: StepFacts,
  { op, client, request, txnTs, outcome: end }: Operation,
): DraftQuestion | null {
  // Skip reads inside a transaction, which `read-questions.ts` covers.
  if (txnTs !== undefined) return null;
  const isRead = request.type === 'get' || request.type === 'txn-get' || request.type === 'read';
  const [bytes, ...others] = isRead ? keysNamed(request) : [];
  if (bytes === undefined || others.length > 0 || end?.status !== 'ok') return null;
  const key = shown(bytes);
  const expression = `op(${op}).value`;
  const isNewest = facts.evaluate(expression) === facts.after.values.get(bytes);
  // Skip a key that has only ever had one value, because students could read the answer from the diagram.
  if (isNewest && (facts.written.get(bytes)?.size ?? 0) < 2) return null;
  return {
    question: t('What will {client} read for {key}?', { client, key }),
    ...valueChoices(facts, bytes, expression, (value) =>
      value === null
        ? t('{client} found no value for {key}.', { client, key })
        : t('{client} read {key} = {value}.', { client, key, value }),
    ),
    interest: isNewest ? usualPriority(facts) : PRIORITY.surprise,
  };
}

function valueStored(facts: StepFacts, bytes: Bytes): DraftQuestion | null {
  const now = facts.after.values.get(bytes) ?? null;
  const hasChanged = now !== (facts.before.values.get(bytes) ?? null);
  const isWriteMissing = facts.commands
    .flatMap(keyValuesOf)
    .some(
      ([key, value]) =>
        key === bytes && value !== undefined && (now === null || value !== bytesOf(now)),
    );
  if (!hasChanged && !(isWriteMissing && stepDuration(facts) >= SECOND)) return null;
  const key = shown(bytes);
  return {
    question: t('What will {key} hold {when}?', { key, when: whenWords(facts, hasChanged) }),
    ...valueChoices(facts, bytes, valueOfKey(bytes), (value) =>
      value === null
        ? t('{key} has no value.', { key })
        : t('{key} holds {value}.', { key, value }),
    ),
    interest: hasChanged ? usualPriority(facts) : PRIORITY.surprise,
  };
}

function lockCount(facts: StepFacts): DraftQuestion | null {
  const counts = { was: facts.before.locks, now: facts.after.locks, least: 0 };
  if (counts.now === counts.was) return null;
  return {
    question: t('How many keys will be locked {when}?', { when: whenWords(facts, false) }),
    choices: countChoices(facts, counts, (count) =>
      t('{count, plural, =0 {No key is locked} one {# key is locked} other {# keys are locked}}.', {
        count,
      }),
    ),
    answer: 'locks().length',
    needsRequests: true,
    interest: PRIORITY.routine,
  };
}
