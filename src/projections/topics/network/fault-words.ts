// Describes an active fault in a few words, and labels the action that repairs it.

import { t } from '../../../language/translate.ts';
import type { HoldFilter } from '../../../sim/network.ts';
import type { Fault, LinkPair } from './active-faults.ts';
import { duration, nameIn, series } from '../../state/format.ts';
import { newLink, type World } from '../../state/world.ts';
import { linkWords, faultRateWords } from './link-words.ts';

export interface FaultWords {
  /** The description, such as `S2 is down`. */
  readonly words: string;
  /** The repair action's label, such as `Restart S2`. Empty if there is no repair. */
  readonly mending: string;
}

type NodeFault = Extract<Fault, { node: string }>;

export const faultWords = (world: World, fault: Fault): FaultWords =>
  'node' in fault ? nodeWords(nameIn(world, fault.node), fault) : networkWords(world, fault);

function nodeWords(node: string, fault: NodeFault): FaultWords {
  switch (fault.type) {
    case 'down':
      return { words: t('{node} is down', { node }), mending: t('Restart {node}', { node }) };
    case 'destroyed':
      return { words: t('{node} lost its disk', { node }), mending: '' };
    case 'paused':
      return { words: t('{node} is paused', { node }), mending: t('Resume {node}', { node }) };
    case 'trap':
      return {
        words: t('{node} dies in its next commit', { node }),
        mending: t('Spare {node}', { node }),
      };
    case 'isolated':
      return {
        words: t('{node} is cut off', { node }),
        mending: t('Heal the links of {node}', { node }),
      };
    case 'disk':
      return { words: diskWords(node, fault), mending: t('Repair the disk of {node}', { node }) };
    case 'skew':
      return {
        words: clockWords(node, fault),
        mending: t('Correct the clock of {node}', { node }),
      };
  }
}

function diskWords(node: string, { fault }: Extract<Fault, { type: 'disk' }>): string {
  switch (fault.type) {
    case 'slow':
      return t('disk of {node} is {delay} slower', { node, delay: duration(fault.by) });
    case 'stuck':
      return t('disk of {node} is stuck', { node });
    case 'almost-full':
      return t('disk of {node} is almost full', { node });
    case 'full':
      return t('disk of {node} is full', { node });
    case 'lying':
      return t('disk of {node} lies', { node });
  }
}

function clockWords(node: string, { offset, ppm }: Extract<Fault, { type: 'skew' }>): string {
  const gap = duration(Math.abs(offset));
  const drift = duration(Math.abs(ppm));
  const isBehind = offset < 0;
  const isLosing = ppm < 0;
  if (ppm === 0)
    return t('clock of {node} is {gap} {isBehind, select, true {behind} other {ahead}}', {
      node,
      gap,
      isBehind,
    });
  if (offset === 0)
    return t(
      'clock of {node} is {isLosing, select, true {losing} other {gaining}} {drift} a second',
      { node, isLosing, drift },
    );
  return t(
    'clock of {node} is {gap} {isBehind, select, true {behind} other {ahead}} and {isLosing, select, true {losing} other {gaining}} {drift} a second',
    { node, gap, isBehind, isLosing, drift },
  );
}

function networkWords(world: World, fault: Exclude<Fault, NodeFault>): FaultWords {
  switch (fault.type) {
    case 'cut': {
      const link = pairWords(world, fault.pair);
      return { words: t('{link} cut', { link }), mending: t('Restore {link}', { link }) };
    }
    case 'link': {
      const link = pairWords(world, fault.pair);
      return {
        words: t('{link} {quality}', { link, quality: qualityWords(world, fault.pair) }),
        mending: t('Reset {link}', { link }),
      };
    }
    case 'many-cuts':
      return {
        words: t('{count, plural, one {# link} other {# links}} cut', { count: fault.count }),
        mending: t('Heal the network'),
      };
    case 'many-links':
      return {
        words: t('{count, plural, one {# link} other {# links}} changed', { count: fault.count }),
        mending: t('Reset these links'),
      };
    case 'held':
      return {
        words: t('{count, plural, one {# message} other {# messages}} held', {
          count: fault.count,
        }),
        mending: t('Release all'),
      };
    case 'hold': {
      const messages = holdWords(world, fault.hold);
      return {
        words: t('hold: {messages}', { messages }),
        mending: t('Release {messages}', { messages }),
      };
    }
  }
}

/** Returns `S1 to S2`, or `S1–S2` for both directions. */
function pairWords(world: World, [link, back]: LinkPair): string {
  const from = nameIn(world, link.from);
  const to = nameIn(world, link.to);
  return back === undefined ? t('{from} to {to}', { from, to }) : `${from}–${to}`;
}

/** Describes how the link differs from the cluster's settings. */
function qualityWords(world: World, [link]: LinkPair): string {
  const usual = newLink(world, link.from, link.to);
  const isRetimed = link.latency !== usual.latency || link.jitter !== usual.jitter;
  return isRetimed ? linkWords(link) : series(faultRateWords(link));
}

/** The messages that are held, as a noun phrase: `MsgHeartbeat from S1`. */
function holdWords(world: World, hold: HoldFilter): string {
  const messages = hold.kind ?? t('every message');
  const from = hold.from === null ? null : nameIn(world, hold.from);
  const to = hold.to === null ? null : nameIn(world, hold.to);
  if (from === null) return to === null ? messages : t('{messages} to {to}', { messages, to });
  return to === null
    ? t('{messages} from {from}', { messages, from })
    : t('{messages} from {from} to {to}', { messages, from, to });
}
