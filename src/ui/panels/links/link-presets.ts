// Named presets for link quality. Loom's network is slower than a real one so that messages can be watched, but the
// presets keep realistic proportions.

import { t } from '../../../language/translate.ts';
import type { LinkProperties } from '../../../sim/network.ts';

/** Takes latency and jitter in milliseconds, and the percentages of messages lost, duplicated and reordered. */
const quality = (
  [latency, jitter]: readonly [number, number],
  [lost, duplicated, reordered]: readonly [number, number, number] = [0, 0, 0],
): LinkProperties => ({
  latency: latency * 1000,
  jitter: jitter * 1000,
  lossPerMillion: lost * 10_000,
  duplicatePerMillion: duplicated * 10_000,
  reorderPerMillion: reordered * 10_000,
});

export const linkPresets = () => [
  { name: t('LAN'), link: quality([2, 1]) },
  { name: t('Two cities'), link: quality([10, 2]) },
  { name: t('WAN'), link: quality([80, 15]) },
  { name: t('Satellite'), link: quality([300, 30]) },
  { name: t('Lossy Wi-Fi'), link: quality([12, 10], [5, 1, 2]) },
  { name: t('Bad day'), link: quality([200, 150], [20, 5, 10]) },
];
