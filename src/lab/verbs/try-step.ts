// Parses the `try step` console command, the equivalent of the Transactions tab's buttons.

import { t } from '../../language/translate.ts';
import {
  RELATIVE_VALUE,
  type ManualStep,
  type StepRequest,
} from '../../projections/explanations/actions/offer.ts';
import { listed } from '../../projections/state/format.ts';
import { MODES, STEP_KINDS } from '../../sim/mark.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { TXN_NAME } from '../syntax/argument-limits.ts';
import { notATxnName, type Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { key } from './verb.ts';

export function readStepRequest(args: Args, client: NodeId): StepRequest {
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
