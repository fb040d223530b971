// Prints a one-click action request as a `try` console line.
// Untranslated file: it writes console lines.

import { bytesOf } from '../../base/bytes.ts';
import type { HandStep, StepWish, Wish } from '../../projections/explanations/actions/offer.ts';
import { by, printRequest } from './clients.ts';
import { wordOf } from '../../projections/topics/wording/line-word.ts';

function stepWords(step: HandStep): string[] {
  if (step.does === 'commit') return step.stepwise ? ['--step'] : [];
  if (step.does === 'rollback') return [];
  if (step.does === 'scan') return [step.from, step.to].map(wordOf);
  if ('by' in step) return [wordOf(step.key), step.by < 0 ? `${step.by}` : `+${step.by}`];
  return ('value' in step ? [step.key, step.value] : [step.key]).map(wordOf);
}

const printStep = ({ client, step, way, name, formula }: StepWish): string =>
  [
    `${by(client)}try step ${step.does}`,
    ...stepWords(step),
    ...(way.mode ? ['--mode', way.mode] : []),
    ...(way.asyncCommit ? ['--async'] : []),
    ...(way.onePc ? ['--one-phase'] : []),
    ...(name ? ['--as', name] : []),
    ...(formula ? ['--formula', wordOf(bytesOf(formula))] : []),
  ].join(' ');

export function printWish(wish: Wish): string {
  if (wish.type === 'step') return printStep(wish);
  if (wish.type === 'request') return `${by(wish.client)}try ${printRequest(wish.request)}`;
  if (wish.type === 'zone') return `try zone ${wish.node} ${wish.zone}`;
  if (wish.type === 'write' && wish.restartsStores) return 'try write --restart';
  if (wish.type === 'split' && wish.key !== undefined) {
    const word = wordOf(wish.key);
    // Without quotes, a key such as r1 would name a Region.
    return `try split ${/^r\S*\d$/i.test(word) ? `"${word}"` : word}`;
  }
  if (wish.type === 'split' && wish.region !== undefined) return `try split r${wish.region}`;
  if (wish.type !== 'move' || wish.payment === undefined) return `try ${wish.type}`;
  const { amount, from, to } = wish.payment;
  return `${by(wish.client ?? 'c1')}try move ${amount} ${wordOf(from)} ${wordOf(to)}`;
}
