// One of the pictures of keys, on the stage or on the wall. It is drawn in units of its own, and scaled as a whole.

import type { KeyPicture as Name } from '../../../scenes/scene-format.ts';
import { Button } from '../../kit/button.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { useInScene, useScene, type SceneState } from '../../world/scene-store.ts';
import { setViewer } from '../../viewer/viewer-store.ts';
import { ClientMapView } from './client-map-view.tsx';
import { LocksView } from './locks-view.tsx';
import { MapView } from './map-view.tsx';
import type { PictureProps } from './picture-parts.tsx';
import { RangeOrHashView } from './range-or-hash-view.tsx';
import { ReadsView } from './reads-view.tsx';
import { SplitsView } from './splits-view.tsx';
import { VersionsView } from './versions-view.tsx';

const VIEWS = {
  map: MapView,
  versions: VersionsView,
  'range-or-hash': RangeOrHashView,
  'client-map': ClientMapView,
  splits: SplitsView,
  reads: ReadsView,
  locks: LocksView,
};

const SWITCH = [
  ['map', 'Keys'],
  ['versions', 'Versions'],
  ['client-map', 'Clients'],
] as const;

/** The switch has a row of its own above the picture. */
const SWITCH_HEIGHT = 40;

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
  const hasSwitch = tools && SWITCH.some(([view]) => view === name);
  const above = hasSwitch ? SWITCH_HEIGHT : 0;
  const View = VIEWS[name];
  return (
    <div
      className="keys"
      data-wall={wall || undefined}
      style={{ width, height, scale: `${scale}`, left: wallFrom, paddingTop: above }}
    >
      {hasSwitch && (
        <div className="keys-switch" role="group" aria-label="What the map shows">
          {SWITCH.map(([view, word]) => (
            <Button
              key={view}
              look="small"
              aria-pressed={view === name}
              onClick={() => setViewer({ view })}
            >
              {word}
            </Button>
          ))}
        </div>
      )}
      <View
        width={width}
        question={question}
        tools={tools}
        wall={wall}
        step={step}
        height={height - above}
      />
    </div>
  );
}
