// Prints a one-click action request as a `try` console line.
// Untranslated file: it writes console lines.

import { bytesOf } from '../../base/bytes.ts';
import type {
  ManualStep,
  RequestsChange,
  StepRequest,
  TryRequest,
} from '../../projections/explanations/actions/offer.ts';
import { clientPrefix, printRequest } from './clients.ts';
import { printTuning } from './settings.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import { printDuration } from '../syntax/print-duration.ts';

function stepWords(step: ManualStep): string[] {
  if (step.does === 'commit') return step.stepwise ? ['--step'] : [];
  if (step.does === 'rollback') return [];
  if (step.does === 'scan') return [step.from, step.to].map(wordOf);
  if ('by' in step) return [wordOf(step.key), step.by < 0 ? `${step.by}` : `+${step.by}`];
  return ('value' in step ? [step.key, step.value] : [step.key]).map(wordOf);
}

const printStep = ({ client, step, way, name, formula }: StepRequest): string =>
  [
    `${clientPrefix(client)}try step ${step.does}`,
    ...stepWords(step),
    ...(way.mode ? ['--mode', way.mode] : []),
    ...(way.asyncCommit ? ['--async'] : []),
    ...(way.onePc ? ['--one-phase'] : []),
    ...(name ? ['--as', name] : []),
    ...(formula ? ['--formula', wordOf(bytesOf(formula))] : []),
  ].join(' ');

function printRequests({ choice, rate, duration }: RequestsChange): string {
  if (rate === 0) return 'requests off';
  return `requests ${choice} ${rate}/s${duration ? ` for ${printDuration(duration)}` : ''}`;
}

export function printTry(request: TryRequest): string {
  if (request.type === 'step') return printStep(request);
  if (request.type === 'request')
    return `${clientPrefix(request.client)}try ${printRequest(request.request)}`;
  if (request.type === 'requests') return printRequests(request);
  if (request.type === 'tune') return printTuning(request);
  if (request.type === 'zone') return `try zone ${request.node} ${request.zone}`;
  if (request.type === 'write' && request.restartsStores) return 'try write --restart';
  if (request.type === 'split' && request.key !== undefined) {
    const word = wordOf(request.key);
    // Quote a key such as r1, which would otherwise be parsed as a Region.
    return `try split ${/^r\S*\d$/i.test(word) ? `"${word}"` : word}`;
  }
  if (request.type === 'split' && request.region !== undefined)
    return `try split r${request.region}`;
  if (request.type !== 'move' || request.payment === undefined) return `try ${request.type}`;
  const { amount, from, to } = request.payment;
  return `${clientPrefix(request.client ?? 'c1')}try move ${amount} ${wordOf(from)} ${wordOf(to)}`;
}
