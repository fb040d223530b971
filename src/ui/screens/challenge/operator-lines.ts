// Lists the console lines that an operator challenge offers in a drop-down, so that phone users need not type.
// Untranslated file: these are console lines.

import { t } from '../../../language/translate.ts';
import type { Challenge, Scene } from '../../../scenes/scene-format.ts';
import { storesOf } from '../../../projections/topics/cluster/selectors.ts';
import type { World } from '../../../projections/state/world.ts';
import { printTuning } from '../../../lab/commands/settings.ts';
import { TUNE_CONTROLS, TUNE_VALUES } from '../../../projections/topics/tune/tuning.ts';
import { nextStore } from '../../../sim/commands/nodes.ts';
import type { NodeId } from '../../../tikv/ids.ts';

interface Group {
  /** Says what the group's commands are for, because a challenge's briefing does not name them. */
  readonly purpose: () => string;
  /** `STORE` is a placeholder for each store. */
  readonly lines: (world: World) => readonly string[];
}

/** Each group is keyed by the `allow` entry that permits its lines. */
const GROUPS: Readonly<Record<string, Group>> = {
  scheduler: {
    purpose: () => t('Start or stop one of PD’s schedulers'),
    lines: () => [
      'scheduler add evict-leader-scheduler STORE',
      'scheduler remove evict-leader-scheduler STORE',
      'scheduler add evict-slow-store-scheduler',
      'scheduler remove evict-slow-store-scheduler',
    ],
  },
  join: {
    purpose: () => t('Add a store'),
    lines: (world) => [`join ${nextStore(storesOf(world))}`],
  },
  store: {
    purpose: () => t('Tell PD to remove, keep or label a store'),
    lines: (world) => [
      'store delete STORE',
      'store cancel-delete STORE',
      ...labelsOf(world).map((label) => `store label STORE ${label}`),
    ],
  },
  config: {
    purpose: () => t('Show or change PD’s settings'),
    lines: () => [
      'config show schedule',
      'config set max-merge-region-keys 4',
      'config set merge-schedule-limit 16',
      'config set split-merge-interval 1s',
    ],
  },
  tune: {
    purpose: () => t('Tune the cluster'),
    lines: () => [
      'tune',
      ...TUNE_CONTROLS.flatMap((control) =>
        TUNE_VALUES[control].map((value) => printTuning({ control, value })),
      ),
    ],
  },
  unsafe: {
    purpose: () => t('Unsafe recovery'),
    lines: (world) => {
      const failed = storesOf(world).filter((store) => world.nodes[store]?.status !== 'up');
      const line = `unsafe remove-failed-stores ${failed.join(',')}`;
      return [
        ...(failed.length > 0 ? [`${line} --dry-run`, line] : []),
        'unsafe remove-failed-stores show',
      ];
    },
  },
};

/** These commands change nothing, so every challenge allows them. */
const READ_ONLY: Group = {
  purpose: () => t('Inspect the cluster'),
  lines: () => ['store', 'region', 'operator show', 'scheduler show'],
};

function labelsOf({ pd }: World): string[] {
  const all = Object.values(pd.stores).flatMap(({ labels }) => labels);
  return [...new Set(all.map(({ key, value }) => `${key}=${value}`))].toSorted();
}

/** Whether the challenge is solved with pd-ctl's commands, which have no buttons. */
export const usesPdCtl = ({ allow }: Pick<Challenge, 'allow'>): boolean =>
  allow.some((word) => Object.hasOwn(GROUPS, word));

/** Whether this is a capacity challenge. Those have a button for adding a store, so `join` needs no command line. */
export const hasBusyStores = ({ cluster }: Scene): boolean =>
  Number(cluster.config['cpu.request-time'] ?? 0) > 0;

export function operatorLines(
  world: World,
  allow: readonly string[],
): { purpose: string; lines: string[] }[] {
  const forEachStore = (line: string) =>
    line.includes('STORE')
      ? storesOf(world).map((id: NodeId) => line.replace('STORE', id))
      : [line];
  const allowed = Object.entries(GROUPS).filter(([word]) => allow.includes(word));
  return [READ_ONLY, ...allowed.map(([, group]) => group)].map(({ purpose, lines }) => ({
    purpose: purpose(),
    lines: lines(world).flatMap(forEachStore),
  }));
}
