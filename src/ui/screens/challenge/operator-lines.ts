// The console lines that an operator's challenge offers to pick from, so that a phone needs no typing.
// Untranslated file: These are console lines.

import type { Challenge, Scene } from '../../../scenes/scene-format.ts';
import { storesOf } from '../../../projections/topics/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import { nextStore } from '../../../sim/commands/nodes.ts';
import type { NodeId } from '../../../tikv/ids.ts';

/** By the word of `allow` that permits them. `STORE` stands for each store in turn. */
const LINES: Readonly<Record<string, (world: World) => readonly string[]>> = {
  scheduler: () => [
    'scheduler add evict-leader-scheduler STORE',
    'scheduler remove evict-leader-scheduler STORE',
    'scheduler add evict-slow-store-scheduler',
    'scheduler remove evict-slow-store-scheduler',
  ],
  join: (world) => [`join ${nextStore(storesOf(world))}`],
  store: (world) => [
    'store delete STORE',
    'store cancel-delete STORE',
    ...labelsOf(world).map((label) => `store label STORE ${label}`),
  ],
  config: () => [
    'config show schedule',
    'config set max-merge-region-keys 4',
    'config set merge-schedule-limit 16',
    'config set split-merge-interval 1s',
  ],
  unsafe: (world) => {
    const failed = storesOf(world).filter((store) => world.nodes[store]?.status !== 'up');
    const line = `unsafe remove-failed-stores ${failed.join(',')}`;
    return [
      ...(failed.length > 0 ? [`${line} --dry-run`, line] : []),
      'unsafe remove-failed-stores show',
    ];
  },
};

/** These only look, so every challenge allows them. */
const LOOKS = ['store', 'region', 'operator show', 'scheduler show'];

function labelsOf({ pd }: World): string[] {
  const all = Object.values(pd.stores).flatMap(({ labels }) => labels);
  return [...new Set(all.map(({ key, value }) => `${key}=${value}`))].toSorted();
}

/** Whether the challenge is solved with pd-ctl's commands, which have no buttons. */
export const isOperated = ({ allow }: Pick<Challenge, 'allow'>): boolean =>
  allow.some((word) => Object.hasOwn(LINES, word));

/** Such a challenge has buttons for more capacity, so `join` alone needs no command line there. */
export const hasBusyStores = ({ cluster }: Scene): boolean =>
  Number(cluster.config['cpu.request-time'] ?? 0) > 0;

export function operatorLines(world: World, allow: readonly string[]): string[] {
  const forEachStore = (line: string) =>
    line.includes('STORE')
      ? storesOf(world).map((id: NodeId) => line.replace('STORE', id))
      : [line];
  const allowed = Object.entries(LINES).filter(([word]) => allow.includes(word));
  return [...LOOKS, ...allowed.flatMap(([, lines]) => lines(world).flatMap(forEachStore))];
}
