// Qualities of a link that have a name, each with its numbers. The network that Loom is built with is slower than a real
// one, so that one can look on; these stand to each other as the real ones do.

import { t } from '../../../language/translate.ts';
import type { LinkProperties } from '../../../sim/network.ts';

/** Milliseconds; and of its messages so many per cent are lost, doubled, overtaken. */
const quality = (
  [latency, jitter]: readonly [number, number],
  [lost, doubled, overtaken]: readonly [number, number, number] = [0, 0, 0],
): LinkProperties => ({
  latency: latency * 1000,
  jitter: jitter * 1000,
  lossPerMillion: lost * 10_000,
  duplicatePerMillion: doubled * 10_000,
  reorderPerMillion: overtaken * 10_000,
});

export const linkPresets = () => [
  { name: t('LAN'), link: quality([2, 1]) },
  { name: t('Two cities'), link: quality([10, 2]) },
  { name: t('WAN'), link: quality([80, 15]) },
  { name: t('Satellite'), link: quality([300, 30]) },
  { name: t('Lossy Wi-Fi'), link: quality([12, 10], [5, 1, 2]) },
  { name: t('Bad day'), link: quality([200, 150], [20, 5, 10]) },
];
