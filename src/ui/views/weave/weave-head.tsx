// The row above All Regions, and what Now says about its picture.

import { t } from '../../../language/translate.ts';
import { regionsSwitch, unfocusAction } from '../../actions/table/picture-actions.ts';
import { ActionButton } from '../controls/action-button.tsx';
import { PictureSwitch } from '../controls/picture-switch.tsx';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useSaying } from '../../state/selection/view-words.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import type { WeaveShape } from './weave-shape.ts';
import { PictureVerdict, useHasVerdict } from '../../state/selection/picture-verdict.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { alarmsOf } from '../../../projections/status/alarms.ts';
import { weaveSentence } from '../../../projections/status/alarm-words.ts';

interface HeadProps {
  readonly shape: WeaveShape;
  readonly hasSwitch: boolean;
}

export function WeaveHead({ shape: { regions, stores, sentence }, hasSwitch }: HeadProps) {
  const shows = useViewer((viewer) => viewer.weaveShows);
  const focus = useViewer((viewer) => viewer.region);
  const unfocus = focus === null ? null : unfocusAction(focus);
  const isInScene = useInScene();
  const hasVerdict = useHasVerdict();
  const isByTime = hasSwitch && shows === 'transactions';
  useSaying({ note: sentence });
  const title = isByTime
    ? t('Transactions')
    : t('{count, plural, one {# Region} other {# Regions}}', { count: regions.length });
  const about = isByTime
    ? t('step by step')
    : t('on {count, plural, one {# store} other {# stores}}', { count: stores.length });
  return (
    // A lesson's words take the place of Now, so there the sentence stays with the picture.
    <PictureHead title={title} about={isInScene && !hasVerdict ? sentence : about}>
      {hasVerdict && <WeaveVerdict />}
      {unfocus !== null && <ActionButton look="plain" hint={unfocus.title} action={unfocus} />}
      {hasSwitch && (
        <PictureSwitch
          name={t('What All Regions shows')}
          choices={regionsSwitch(shows)}
          // Untranslated: these are keys.
          shortcut="Shift T"
        />
      )}
    </PictureHead>
  );
}

function WeaveVerdict() {
  const verdict = useModel(
    (world, now) => weaveSentence(world, alarmsOf(world, now), { countsReplicas: true }),
    [],
  );
  return <PictureVerdict verdict={verdict} />;
}
