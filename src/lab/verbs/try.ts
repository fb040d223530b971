// Defines `try`, the console equivalent of the page's one-click actions. It expands into ordinary commands, and only
// those are recorded.

import { paragraph, t } from '../../language/translate.ts';
import {
  RELATIVE_VALUE,
  STAGED_ACTIONS,
  type ManualStep,
  type StepRequest,
  type TryRequest,
} from '../../projections/explanations/actions/offer.ts';
import { ADAPTED_REQUESTS } from '../../projections/explanations/actions/request-offer.ts';
import { listed } from '../../projections/state/format.ts';
import { MODES, STEP_KINDS } from '../../sim/mark.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { AMOUNT_MAX, TXN_NAME } from '../syntax/argument-limits.ts';
import { notATxnName, type Args } from '../syntax/line-args.ts';
import { DATA_VERBS, TXN_VERBS } from './clients.ts';
import { anyNode, key, type Verb } from './verb.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { labelValue } from './pd.ts';

type RequestVerb = (typeof ADAPTED_REQUESTS)[number];

const isRequestVerb = (word: string): word is RequestVerb =>
  ADAPTED_REQUESTS.some((each) => each === word);

function readRequest(word: RequestVerb, args: Args, client: NodeId): TryRequest {
  const verb = [...DATA_VERBS, ...TXN_VERBS].find(({ usage }) => usage.startsWith(`${word} `));
  // The offer chooses the kind of key, so the request is read as if every key were raw.
  const action = verb?.read(args.withoutKinds(), client);
  if (args.namedKind !== null)
    throw new LineProblem(
      t('try chooses the kind of key by itself. Leave out either try or --{kind}.', {
        kind: args.namedKind,
      }),
      null,
    );
  // Reject a keyless `read at 12`, which parses as a query rather than a client request.
  if (action?.type !== 'command' || action.command.type !== 'request')
    throw new LineProblem(t('Name a key to read: try read ann --stale 3s'), args.place());
  return { type: 'request', client, request: action.command.request };
}

/** Parses `try step`, the equivalent of the Transactions tab's buttons. */
function readStepRequest(args: Args, client: NodeId): StepRequest {
  const named = args.option('mode', { type: 'words', words: MODES });
  const mode = MODES.find((each) => each === named?.text);
  if (named !== null && mode === undefined)
    throw new LineProblem(
      t('`{word}` is not a mode. Use {modes}.', { word: named.text, modes: listed(MODES, 'or') }),
      named,
    );
  const options: StepRequest['way'] = {
    ...(mode && { mode }),
    ...(args.flag('async') && { asyncCommit: true }),
    ...(args.flag('one-phase') && { onePc: true }),
  };
  const name = readName(args);
  const formula = args.option('formula')?.text;
  return {
    type: 'step',
    client,
    step: readStep(args),
    way: options,
    ...(name && { name }),
    ...(formula && { formula }),
  };
}

function readName(args: Args): string | undefined {
  const name = args.option('as', { type: 'free', what: 'name' });
  if (name === null || TXN_NAME.test(name.text)) return name?.text;
  throw new LineProblem(notATxnName(name.text), name);
}

function readStep(args: Args): ManualStep {
  const does = args.oneOf(STEP_KINDS, 'action');
  if (does === 'commit') return { does, stepwise: args.flag('step') };
  if (does === 'rollback') return { does };
  if (does === 'scan') {
    const from = args.done ? '' : args.optionalKey('first-key').bytes;
    return { does, from, to: args.done ? '' : args.optionalKey('last-key').bytes };
  }
  const name = key(args);
  if (does !== 'write' && does !== 'insert') return { does, key: name };
  if (does === 'write' && RELATIVE_VALUE.test(args.peek() ?? ''))
    return { does, key: name, by: Number(args.take('value').text) };
  return { does, key: name, value: args.bytes('value') };
}

function readTryRequest(args: Args, client: NodeId): TryRequest {
  const type = args.oneOf(
    [
      'write',
      'split',
      'move',
      'conflict',
      'kill',
      'store',
      'prepare',
      'load',
      'zone',
      'divide',
      'scatter',
      'grow',
      'repair',
      'restart',
      'step',
      ...STAGED_ACTIONS,
      ...ADAPTED_REQUESTS,
    ],
    'action',
  );
  if (isRequestVerb(type)) return readRequest(type, args, client);
  if (type === 'step') return readStepRequest(args, client);
  if (type === 'zone') return { type, node: anyNode(args), zone: labelValue(args, 'zone') };
  if (type === 'write') return { type, restartsStores: args.flag('restart') };
  if (type === 'split' && !args.done)
    return args.isRegion() ? { type, region: args.region() } : { type, key: key(args) };
  if (type !== 'move' || args.done) return { type };
  const amount = args.count('amount', AMOUNT_MAX);
  return { type, client, payment: { amount, from: key(args, 'payer'), to: key(args, 'payee') } };
}

export const TRY: Verb = {
  usage:
    'try write [--restart] | try split [KEY] | try split REGION | try move [AMOUNT FROM TO] | try conflict | try kill | try restart | try store | try prepare | try load | try zone NODE ZONE | try tie|cut|abandon|reader|snapshot|divide|scatter|grow|repair | try put|get|read|delete|scan|cas|begin|lock … | try step read|lock|delete KEY [--mode MODE] [--async] [--one-phase] [--as NAME] | try step write|insert KEY VALUE [--formula TEXT] | try step scan [FROM [TO]] | try step commit [--step] | try step rollback',
  what: () =>
    paragraph([
      t(
        'Does what one of the workbench’s first six buttons does: it chooses the arguments, and first sets up the keys and clients that it needs. With --restart, stores that are down come back first. restart is restart all. prepare only makes an old cluster’s raw sample keys transactional, and load writes about 90 new keys. tie, cut, abandon, reader and snapshot are the steps that the headline offers. Under traffic it also offers divide, which splits the raw keys into six Regions, scatter, which also sends the traffic to all keys, grow, which adds three stores, and repair, which makes all slow disks and links normal again. Before put, get or another request, try does what a client’s form does: it treats each key as the kind that it is. A stale read first switches resolved-ts on. zone puts a node in a zone, and gives a new zone its latencies.',
      ),
      t(
        'step does what a button in Transactions does, and then settles. The first step begins a transaction in the mode none, read-committed, optimistic, pessimistic or lock-reads. write also takes +10 or -10.',
      ),
      t(
        '--as names the transaction. With --formula, the table shows how a value was computed, such as 100*2.',
      ),
    ]),
  example: 'try write',
  read: (args, client) => ({ type: 'try', request: readTryRequest(args, client) }),
};
