// One of the pictures of keys, on the stage or on the wall. It is drawn in units of its own, and scaled as a whole.

import { t } from '../../../language/translate.ts';
import type { KeyPicture as Name } from '../../../scenes/scene-format.ts';
import { keysSwitch } from '../../actions/table/picture-actions.ts';
import { PictureSwitch } from '../controls/picture-switch.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { useInScene, useScene, type SceneState } from '../../state/lesson/scene-store.ts';
import { useModel } from '../../state/cluster/live.ts';
import { ClientMapView } from './client-map-view.tsx';
import { LocksView } from './locks-view.tsx';
import { MapView } from './map-view.tsx';
import type { PictureProps } from './picture-parts.tsx';
import { RangeOrHashView } from './range-or-hash-view.tsx';
import { ReadsView } from './reads-view.tsx';
import { SplitsView } from './splits-view.tsx';
import { RowsOnDiskView } from './rows-on-disk-view.tsx';
import { orderedMap } from '../../../projections/pd/ordered-map.ts';
import type { World } from '../../../projections/state/world.ts';

const VIEWS = {
  map: MapView,
  versions: RowsOnDiskView,
  'range-or-hash': RangeOrHashView,
  'client-map': ClientMapView,
  splits: SplitsView,
  reads: ReadsView,
  locks: LocksView,
};

function questionOf({
  scene,
  steps,
  asking,
  touched,
  phase,
}: SceneState): PictureProps['question'] {
  if (scene === null || touched) return null;
  if (asking || phase === 'coming') return 'open';
  return scene.script.slice(steps.length).some(({ ask }) => ask !== null) ? 'ahead' : null;
}

interface KeyPictureProps {
  readonly name: Name;
  readonly width: number;
  readonly height: number;
  /** Pixels of a unit. */
  readonly scale: number;
  /** On a projector: how far from the left edge it begins, in pixels. */
  readonly wallFrom?: number;
}

export function KeyPicture({ name, width, height, scale, wallFrom }: KeyPictureProps) {
  const question = useScene(questionOf);
  const step = useScene(({ scene, steps }) => `${scene?.id} ${steps.length}`);
  const inScene = useInScene();
  const wall = wallFrom !== undefined;
  const tools = useRoute((route) => !inScene || route.tools === true) && !wall;
  const View = VIEWS[name];
  return (
    <div
      className="keys"
      data-wall={wall || undefined}
      style={{ width, height, scale: `${scale}`, left: wallFrom }}
    >
      {tools && <KeysHead name={name} />}
      <View
        width={width}
        question={question}
        tools={tools}
        wall={wall}
        step={step}
        height={height}
      />
    </div>
  );
}

function countsOf(world: World): { readonly keys: number; readonly regions: number } {
  const { regions } = orderedMap(world);
  const keys = regions.reduce((sum, { entries }) => sum + entries.length, 0);
  return { keys, regions: regions.length };
}

function KeysHead({ name }: { readonly name: Name }) {
  const { phone } = useScreenKind();
  const { keys, regions } = useModel(countsOf);
  const choices = keysSwitch(name);
  // The other pictures belong to a lesson, and have no switch.
  if (!choices.some(({ isOn }) => isOn)) return null;
  const control = <PictureSwitch name={t('What Keys shows')} choices={choices} />;
  if (phone) return <PictureHead>{control}</PictureHead>;
  return (
    <PictureHead
      title={t('{keys, plural, =0 {No keys} one {# key} other {# keys}}', { keys })}
      about={t('in {regions, plural, one {# Region} other {# Regions}}', { regions })}
    >
      {control}
    </PictureHead>
  );
}
