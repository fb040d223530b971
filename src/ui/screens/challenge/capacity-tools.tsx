// The tools of a challenge whose stores can be busy: split a Region, move a leader, add a store.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { rangeName } from '../../../projections/pictures/cluster/rows.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { leaderOf } from '../../../projections/topics/cluster/questions.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import { useRealTime } from '../../actions/lesson/learn-time.ts';
import { runLine } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import type { IconName } from '../../components/icon.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { useModel, useSession } from '../../state/cluster/live.ts';

interface Choice {
  readonly words: string;
  readonly aside: string;
  readonly line: string;
}

const splitsOf = (world: World): Choice[] =>
  mapRegions(world).map((region) => ({
    words: rangeName(region),
    aside: t('Region {region}', { region: region.id }),
    // Untranslated: This is a console line.
    line: `try split r${region.id}`,
  }));

const movesOf = (world: World): Choice[] =>
  mapRegions(world).flatMap((region) => {
    const from = leaderOf(world, region.id)?.store;
    if (from === undefined) return [];
    return region.voters
      .filter((to) => to !== from)
      .map((to) => ({
        words: rangeName(region),
        aside: `${nodeName(from)} → ${nodeName(to)}`,
        // Untranslated: This is a console line.
        line: `transfer-leader r${region.id} ${to}`,
      }));
  });

export function CapacityTools({ allow }: { readonly allow: readonly string[] }): ReactNode {
  const session = useSession();
  useRealTime();
  // Untranslated: This is a console line.
  const addStore = (): void => void runLine(session, 'try store');
  return (
    <>
      {allow.includes('split') && <Chooser icon="cut" label={t('Split a Region')} of={splitsOf} />}
      {allow.includes('transfer-leader') && (
        <Chooser icon="right" label={t('Move a leader')} of={movesOf} />
      )}
      {allow.includes('join') && (
        <Button icon="add" onClick={addStore}>
          {t('Add a store')}
        </Button>
      )}
    </>
  );
}

interface ChooserProps {
  readonly icon: IconName;
  readonly label: string;
  readonly of: (world: World) => Choice[];
}

function Chooser({ icon, label, of }: ChooserProps): ReactNode {
  const session = useSession();
  const choices = useModel(of);
  return (
    <Menu side="top" opener={<Button icon={icon}>{label}</Button>}>
      {choices.map(({ words, aside, line }) => (
        <MenuItem key={line} icon={icon} aside={aside} onSelect={() => void runLine(session, line)}>
          {words}
        </MenuItem>
      ))}
    </Menu>
  );
}
