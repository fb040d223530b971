// Renders the “For operators” page, which lists every drill with its task.

import { sceneText } from '../../../scenes/scene-words.ts';
import { t } from '../../../language/translate.ts';
import type { ItemPlace } from '../../../lessons/road.ts';
import { DRILLS, sceneOf } from './items.ts';
import { LandingPage } from './road-frame.tsx';
import { ItemRow, RowGroup } from './row-group.tsx';

function taskOf(place: ItemPlace): string {
  const task = sceneOf(place)?.challenge?.task;
  return task === undefined ? t('Guess, then watch what happens.') : sceneText(place, task);
}

export const ForOperators = () => (
  <LandingPage
    title={t('For operators')}
    about={t('Rehearse what you will be paged for. Most drills take pd-ctl’s own commands.')}
  >
    <div className="road-sheet">
      <RowGroup
        icon="disk"
        title={t('Drills')}
        about={t('They go from routine work to the last resort. Each has a cluster of its own.')}
      >
        {DRILLS.map((place) => (
          <ItemRow key={place.id} place={place} about={taskOf(place)} />
        ))}
      </RowGroup>
    </div>
  </LandingPage>
);
