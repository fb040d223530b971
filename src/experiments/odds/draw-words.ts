// Describes a random draw for the Odds screen: in a few words for the chart, and in a sentence for the answer.

import { t } from '../../language/translate.ts';
import { traitsOf } from '../../projections/topics/network/message-kind.ts';
import { messageLabel } from '../../projections/topics/network/message-label.ts';
import { clock, duration, nameIn } from '../../projections/state/format.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { NodeMessage } from '../../tikv/node/message.ts';
import type { OddsStep } from './odds.ts';
import { latenessOf } from './rivals.ts';
import type { Draw } from './work/draws.ts';
import type { RunScan } from './work/scan-run.ts';

export const timeWords = (at: Micros): string => t('{time}\u00a0s', { time: clock(at) });

function messageNoun(message: NodeMessage): string {
  switch (traitsOf(message).kind) {
    case 'heartbeat':
      return t('heartbeat');
    case 'pre-vote':
      return t('pre-vote request');
    case 'vote':
      return t('vote request');
    case 'client-answer':
      return t('answer');
    default:
      return t('message “{label}”', { label: messageLabel(message) });
  }
}

export function drawLabel(scan: RunScan, draw: Draw): string {
  const node = nameIn(scan, draw.node);
  switch (draw.kind) {
    case 'timeout':
      return t('{node} draws a timeout of {ticks} ticks', { node, ticks: draw.ticks });
    case 'message': {
      const message = messageNoun(draw.message);
      const to = nameIn(scan, draw.to);
      if (draw.delay === null)
        return t('{node}’s {message} to {to} is lost', { node, message, to });
      const delay = duration(draw.delay);
      return t('{node}’s {message} to {to} takes {delay}', { node, message, to, delay });
    }
    case 'cut':
      return t('{node}’s message draws how soon it fails on a cut link', { node });
    case 'held':
      return t('{node}’s held message draws its delay', { node });
    case 'disk':
      return t('{node}’s disk write takes {time}', { node, time: duration(draw.time) });
    case 'backoff':
      return t('{node} draws a backoff of {time}', { node, time: duration(draw.time) });
    case 'first-tick':
      return t('{node} draws {time} until its first tick', { node, time: duration(draw.time) });
    case 'pd-timeout':
      return t('{node} draws an election timeout', { node });
    case 'pd-choice':
      return t('{node} picks what to move', { node });
    case 'load':
      return t('{node}’s load picks its keys', { node });
  }
}

export function stepLabel(scan: RunScan, step: OddsStep): string {
  const [draw, ...others] = step.draws;
  const lateness = latenessOf(scan, step);
  const label =
    draw.kind === 'message' && lateness !== null
      ? t('{node}’s {message} is {time} too slow', {
          node: nameIn(scan, draw.node),
          message: messageNoun(draw.message),
          time: duration(lateness),
        })
      : drawLabel(scan, draw);
  return others.length === 0
    ? label
    : t('{label}, and {count, plural, one {# more draw} other {# more draws}}', {
        label,
        count: others.length,
      });
}

export function drawSentence(scan: RunScan, step: OddsStep): string {
  const [draw] = step.draws;
  const node = nameIn(scan, draw.node);
  const at = timeWords(step.at);
  switch (draw.kind) {
    case 'timeout':
      return t('At {at}, {node} drew an election timeout of {ticks}\u00a0ticks.', {
        at,
        node,
        ticks: draw.ticks,
      });
    case 'message': {
      const message = messageNoun(draw.message);
      const to = nameIn(scan, draw.to);
      return draw.delay === null
        ? t('At {at}, the link lost {node}’s {message} to {to}.', { at, node, message, to })
        : t('At {at}, {node} sent its {message}, which would reach {to} in {delay}.', {
            at,
            node,
            message,
            to,
            delay: duration(draw.delay),
          });
    }
    case 'disk':
      return t('At {at}, {node} began a disk write that would take {time}.', {
        at,
        node,
        time: duration(draw.time),
      });
    default:
      return t('The draw came at {at}: {label}.', { at, label: drawLabel(scan, draw) });
  }
}
