// Names the slow disks and links that requests wait for, whether or not they limit the traffic.

import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Bottleneck, SlowParts } from '../../state/bottleneck.ts';
import { listed, nameIn, nodeNames } from '../../state/format.ts';
import { linkKey, type World } from '../../state/world.ts';
import { nextLimits } from '../../topics/traffic/next-limits.ts';
import { slowParts } from '../../topics/traffic/slow-parts.ts';
import type { Wording } from './narration.ts';

export function slowedWords(world: World, faults: SlowParts): Wording {
  const then = t('Requests wait for {parts}.', { parts: partNames(world, faults) });
  return { what: slowedHeadline(faults), then };
}

function slowedHeadline({ disks, links }: SlowParts): string {
  const count = disks.length;
  if (links.length === 0)
    return t('{count, plural, one {A slow disk holds} other {Slow disks hold}} requests up.', {
      count,
    });
  return count === 0
    ? t('The network holds requests up.')
    : t('Disks and the network hold requests up.');
}

/** Mentions faults that are not the bottleneck. A fault can add a lot of latency without limiting throughput. */
export function otherFaultsSentence(world: World, bottleneck: Bottleneck): string | null {
  const { limit, waits, full } = bottleneck;
  const next = limit.type === 'outage' ? null : nextLimits(world, bottleneck).faults;
  if (next !== null) {
    const parts = partNames(world, next);
    const isAmongStores = next.links.flat().every((node) => bottleneck.stores.includes(node));
    return limit.type === 'latch' && isAmongStores
      ? t('Each write holds the latch longer because of {parts}.', { parts })
      : t('Requests are also held up by {parts}.', { parts });
  }
  const isQueued = full.length > 0 && !['slowed', 'outage', 'latch'].includes(limit.type);
  const faults = isQueued || limit.type === 'keeps-up' ? slowParts(world, waits) : null;
  if (faults === null) return null;
  const parts = partNames(world, faults);
  return limit.type === 'keeps-up'
    ? t('But each request takes longer, because of {parts}.', { parts })
    : t('Requests also wait for {parts}, but that is not the limit.', { parts });
}

function partNames(world: World, { disks, links }: SlowParts): string {
  const isLossy = links.some(([a, b]) =>
    [linkKey(a, b), linkKey(b, a)].some((key) => world.links[key]?.lossPerMillion),
  );
  const parts = [
    disks.length > 0 &&
      t('{count, plural, one {{stores}’s slow disk} other {the slow disks of {stores}}}', {
        stores: nodeNames(disks),
        count: disks.length,
      }),
    links.length > 0 && linkWords(world, links, isLossy),
  ].filter((part) => part !== false);
  return listed(parts);
}

/** If several links share a node, describes them by that node. */
function linkWords(
  world: World,
  links: readonly (readonly [NodeId, NodeId])[],
  isLossy: boolean,
): string {
  const shared = links[0]?.find((node) => links.every((link) => link.includes(node)));
  if (links.length > 1 && shared !== undefined)
    return t('{node}’s {isLossy, select, true {unreliable} other {slow}} links', {
      node: nameIn(world, shared),
      isLossy,
    });
  return t(
    'the {isLossy, select, true {unreliable} other {slow}} {count, plural, one {link} other {links}} {links}',
    {
      isLossy,
      count: links.length,
      links: listed(links.map((link) => link.map((node) => nameIn(world, node)).join('–'))),
    },
  );
}
