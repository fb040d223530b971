// Renders the tools for a capacity challenge, in which stores get overloaded: split a Region, move a leader, add a store.

import { DropdownMenu } from 'radix-ui';
import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { perSecond } from '../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { nodeName, series } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { leaderOf } from '../../../projections/topics/cluster/selectors.ts';
import { mapRegions, rangeName } from '../../../projections/topics/cluster/region-map.ts';
import { measureTraffic } from '../../../projections/topics/traffic/measure.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { useRealTime } from '../../actions/lesson/lesson-speed.ts';
import { runLine } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { useModel, useSession } from '../../state/cluster/live.ts';

interface Row {
  readonly id: RegionId;
  readonly range: string;
  readonly load: string;
  readonly leader: NodeId | null;
  readonly voters: readonly NodeId[];
}

/** Returns a row per Region with its load in the last second, in the same order as the cluster diagram. */
function rowsOf(world: World): Row[] {
  const stores = Object.values(measureTraffic(world, 1).stores);
  return mapRegions(world).map((region) => {
    const { id, voters } = region;
    const served = stores.reduce((sum, { replicas }) => sum + (replicas[id]?.served ?? 0), 0);
    const leader = leaderOf(world, id)?.store ?? null;
    return { id, range: rangeName(region), load: perSecond(served), leader, voters };
  });
}

export function CapacityTools({ allow }: { readonly allow: readonly string[] }): ReactNode {
  const session = useSession();
  useRealTime();
  // Untranslated: this is a console line.
  const addStore = (): void => void runLine(session, 'try store');
  return (
    <>
      {allow.includes('split') && (
        <Menu side="top" opener={<Button icon="cut">{t('Split a Region')}</Button>}>
          <Splits />
        </Menu>
      )}
      {allow.includes('transfer-leader') && (
        <Menu side="top" opener={<Button icon="right">{t('Move a leader')}</Button>}>
          <LeaderMoves />
        </Menu>
      )}
      {allow.includes('join') && (
        <Button icon="add" onClick={addStore}>
          {t('Add a store')}
        </Button>
      )}
    </>
  );
}

function Splits(): ReactNode {
  const session = useSession();
  // Untranslated: this is a console line.
  const split = (id: RegionId): void => void runLine(session, `try split r${id}`);
  return useModel(rowsOf).map(({ id, range, load }) => (
    <MenuItem key={id} icon="cut" aside={load} onSelect={() => split(id)}>
      {range}
    </MenuItem>
  ));
}

/** Lists each Region on one line, followed by buttons for the stores that could lead it. */
function LeaderMoves(): ReactNode {
  const session = useSession();
  // Untranslated: this is a console line.
  const move = (id: RegionId, to: NodeId): void =>
    void runLine(session, `transfer-leader r${id} ${to}`);
  return useModel(rowsOf).map(
    ({ id, range, load, leader, voters }) =>
      leader !== null && (
        <div key={id} className="leader-moves" role="group">
          {range}
          <small>{t('{load} on {store}', { load, store: nodeName(leader) })}</small>
          {voters
            .filter((to) => to !== leader)
            .map((to) => (
              <DropdownMenu.Item
                key={to}
                className="menu-item"
                aria-label={series([range, load, `${nodeName(leader)} → ${nodeName(to)}`])}
                onSelect={() => move(id, to)}
              >
                → {nodeName(to)}
              </DropdownMenu.Item>
            ))}
        </div>
      ),
  );
}
