// A Region's title above the picture: its name, keys and replicas, with links to the whole cluster and to other Regions.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import {
  hasManyRegions,
  membersIn,
  replicasOf,
} from '../../../projections/topics/cluster/selectors.ts';
import { endsOf } from '../../../projections/pictures/cluster/rows.ts';
import { series } from '../../../projections/state/format.ts';
import { majoritiesOf, votersIn } from '../../../projections/state/membership.ts';
import { mapRegions, regionKeysWords } from '../../../projections/topics/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { resolveView } from '../../../projections/pictures/views/names.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { showRegion, showWholeCluster } from '../../actions/table/one-region-actions.ts';
import { Crumb } from '../controls/picture-switch.tsx';
import { useTouch } from '../controls/use-touch.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { pictureShown, useScene } from '../../state/lesson/scene-store.ts';
import { useModel } from '../../state/cluster/live.ts';
import { useIsRegionSelected } from './parts/row-name.tsx';

/** Describes a Region's replicas. In a joint configuration, it describes both majorities. */
function replicasWords(world: World, region: RegionId): string {
  const members = membersIn(world, region);
  const sets = majoritiesOf(members);
  if (sets.length > 1)
    return series(
      sets.map(({ side, needed, voters: { length: count } }) =>
        side === 'old'
          ? t('old voters: {needed} of {count}', { needed, count })
          : t('new voters: {needed} of {count}', { needed, count }),
      ),
    );
  const learners = members.learners.length;
  const voters = votersIn(members).length;
  if (learners > 0)
    return t(
      '{voters, plural, one {# voter} other {# voters}}, {learners, plural, one {# learner} other {# learners}}',
      { voters, learners },
    );
  const count = voters || replicasOf(world, region).length;
  return t('{count, plural, one {# replica} other {# replicas}}', { count });
}

function headerModel(world: World, _now: Micros, region: RegionId) {
  const state = world.regions[region];
  const about =
    state &&
    t('{keys}, {replicas}', {
      keys: regionKeysWords(endsOf(world, state.region)),
      replicas: replicasWords(world, region),
    });
  return { region, about, hasOthers: hasManyRegions(world) };
}

export function RegionHeader(): ReactNode {
  const { region, about, hasOthers } = useModel(headerModel);
  const { chooseRegion } = useTouch();
  const isSelected = useIsRegionSelected(region);
  const isWorkbench = useRoute(isOnBench);
  const isAboutCluster = useScene((state) => resolveView(pictureShown(state)).isWhole === true);
  const title = (
    <>
      {(hasOthers || isWorkbench || isAboutCluster) && (
        <Crumb onClick={showWholeCluster}>{t('Cluster')}</Crumb>
      )}
      <button
        type="button"
        className="region-crumb"
        data-region={region}
        aria-pressed={isSelected}
        onClick={({ shiftKey }) => chooseRegion(region, shiftKey)}
      >
        {t('Region {region}', { region })}
      </button>
      {hasOthers && (
        <Menu opener={<Button look="plain small" icon="down" hint={t('Go to another Region')} />}>
          <OtherRegions shown={region} />
        </Menu>
      )}
    </>
  );
  return <PictureHead title={<span className="region-title">{title}</span>} about={about} />;
}

const regionList = (world: World) =>
  mapRegions(world).map((region) => ({ id: region.id, keys: regionKeysWords(region) }));

/** Mounted only while the menu is open, because a cluster can have hundreds of Regions. */
function OtherRegions({ shown }: { readonly shown: RegionId }) {
  return useModel(regionList).map(({ id, keys }) => (
    <MenuItem
      key={id}
      icon={id === shown ? 'check' : 'stage'}
      aside={keys}
      onSelect={() => showRegion(id)}
    >
      {t('Region {region}', { region: id })}
    </MenuItem>
  ));
}
