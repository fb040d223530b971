// Renders the comparison that ends a chapter: how a simplified design (the chapter's opening scene) and TiKV (its closing
// scene) coped with the same actions.

import type { ReactNode } from 'react';
import { must } from '../../../base/assert.ts';
import { t } from '../../../language/translate.ts';
import type { OpeningOrClosing } from '../../../lessons/road.ts';
import { topicOf } from '../../../projections/pictures/cluster/topics/all.ts';
import { secondBefore } from '../../../projections/topics/traffic/second-before.ts';
import type { SceneEnding } from '../../../scenes/play-scene.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneTitle, stepWords } from '../../../scenes/scene-words.ts';
import { Button } from '../../components/button.tsx';
import { useFittingScale } from '../../components/use-fitting-scale.ts';
import { useSize } from '../../components/use-size.ts';
import { navigate, routeNow, useRoute } from '../../navigation/navigate.ts';
import { DetachedPicture } from '../../views/cluster/detached-picture.tsx';
import type { Endings } from './endings.ts';

export { playBoth } from './endings.ts';

interface Props {
  readonly endings: Endings;
  readonly onReplay?: ((opening: Scene) => void) | undefined;
}

const goTo = ({ id }: Scene): void =>
  navigate({ screen: 'scene', source: id, place: { step: 1 }, present: routeNow().present });

export function BothDesigns({ endings, onReplay = goTo }: Props): ReactNode {
  // Hide the replay button in a slide show, because it would navigate away from the slides.
  const canReplay = useRoute(({ screen }) => screen !== 'slides');
  return (
    <div className="both-designs">
      <div>
        <Design side="opening" ending={endings.opening}>
          {canReplay && (
            <Button look="small" icon="restart" onClick={() => onReplay(endings.opening.scene)}>
              {t('Break it again')}
            </Button>
          )}
        </Design>
        <Design side="closing" ending={endings.closing} />
      </div>
    </div>
  );
}

interface DesignProps {
  readonly side: OpeningOrClosing;
  readonly ending: SceneEnding;
  readonly children?: ReactNode;
}

function Design({ side, ending, children }: DesignProps): ReactNode {
  const { scene, steps } = ending;
  const name = side === 'opening' ? t('The simple design') : 'TiKV';
  const design = stepWords(scene, must(steps[0], 'a first step'));
  const outcome = stepWords(scene, must(steps.at(-1), 'a last step'));
  const traffic = secondBefore(ending.world, ending.at);
  return (
    <section className="design-side" data-side={side} aria-label={name}>
      <div className="design-name">
        <h2>{name}</h2>
        {children}
      </div>
      <p className="design-idea">
        <strong>{sceneTitle(scene)}</strong> <span>{design.say}</span>
      </p>
      <FinalPicture {...ending} />
      <p className="design-outcome" data-traffic={traffic !== null || undefined}>
        <strong>{outcome.title}</strong>{' '}
        {traffic !== null && (
          <small>
            {t('Done (context: requests that were completed)')}{' '}
            <b>{t('{rate} a second', { rate: traffic.done })}</b>
          </small>
        )}{' '}
        <span>{outcome.say}</span>
      </p>
    </section>
  );
}

/** When presenting, a picture is enlarged once it has this much space, so that the back of the room can read it. */
const PROJECTOR_SIZE = { width: 440, height: 380 };

function FinalPicture({ scene, world, at }: SceneEnding): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const topic = topicOf(scene.picture);
  const isPresenting = useRoute(({ present }) => present === true);
  const scale = useFittingScale(ref, size, scene.id, isPresenting ? PROJECTOR_SIZE : undefined);
  return (
    <div className="design-picture" ref={ref}>
      {size !== null && (
        <div style={{ width: size.width / scale, height: size.height / scale, scale: `${scale}` }}>
          <DetachedPicture
            // Remount the picture when the scale changes. Otherwise it would overflow at its old size for one frame,
            // and the scale would shrink again.
            key={scale}
            world={world}
            at={at}
            {...(topic && { topic })}
            detail="plain"
            cast="clients"
            hasMessages={false}
          />
        </div>
      )}
    </div>
  );
}
