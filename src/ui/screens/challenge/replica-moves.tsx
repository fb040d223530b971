// Renders the toolbar's menu that moves a replica, for a custom challenge that allows PD's operators.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { mapRegions, rangeName } from '../../../projections/topics/cluster/region-map.ts';
import type { Command } from '../../../sim/command.ts';
import { moveEntries } from '../../actions/table/replica-actions.ts';
import { actAll } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { useModel, useSession } from '../../state/cluster/live.ts';

interface Move {
  readonly label: string;
  /** The Region's keys, or null if there is only one Region. */
  readonly range: string | null;
  readonly commands: readonly Command[];
}

function movesOf(world: World): Move[] {
  const regions = mapRegions(world);
  return regions.flatMap((region) =>
    region.stores.flatMap((from) =>
      Object.values(moveEntries(world, region.id, from)).flatMap((entry) =>
        entry === null
          ? []
          : {
              label: `${nodeName(from)} → ${entry.label}`,
              range: regions.length > 1 ? rangeName(region) : null,
              commands: entry.commands ?? [],
            },
      ),
    ),
  );
}

export const ReplicaMoves = (): ReactNode => (
  <Menu side="top" opener={<Button icon="right">{t('Move a replica')}</Button>}>
    <Moves />
  </Menu>
);

function Moves(): ReactNode {
  const session = useSession();
  const moves = useModel(movesOf);
  if (moves.length === 0)
    return (
      <MenuItem icon="right" disabled>
        {t('No replica can move right now.')}
      </MenuItem>
    );
  return moves.map(({ label, range, commands }) => (
    <MenuItem
      key={`${range} ${label}`}
      icon="right"
      aside={range}
      onSelect={() => void actAll(session, commands)}
    >
      {label}
    </MenuItem>
  ));
}
