// Renders the header of the road (the course map): its headline, the Continue button, and the user's progress.

import { lengthInLetters } from '../../../language/text-width.ts';
import { paragraph, rich, t } from '../../../language/translate.ts';
import { openWorkbench } from '../../actions/cluster-screen.ts';
import { Icon } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate } from '../../navigation/navigate.ts';
import { Emphasized } from '../../components/emphasized.tsx';
import { roadMinutes, STOPS, titleOf } from './items.ts';
import {
  continueLabel,
  itemProgressOf,
  nextInCourse,
  stopsWith,
  type Achievements,
  type NextInCourse,
} from './item-progress.ts';

export function RoadHead({ earned }: { readonly earned: Achievements }) {
  const { phone, verticalRoad } = useScreenKind();
  const upNext = nextInCourse(earned);
  const minutes = roadMinutes();
  const seen = stopsWith(earned, 'seen', 'correct').length;
  const correct = stopsWith(earned, 'correct').length;
  // In the vertical layout, the next lesson's entry doubles as the Continue button.
  const isAtStop = verticalRoad && (upNext.kind === 'start' || upNext.kind === 'continue');
  return (
    <div className="road-head">
      <h1>{t('Learn TiKV in {minutes} minutes.', { minutes })}</h1>
      <p>
        {seen === STOPS.length
          ? t('You have seen every stop, and that is enough. All the rest is optional.')
          : paragraph([
              phone && seen > 0
                ? null
                : t('TiKV is a database that runs on many computers and survives their failures.'),
              t('These {stops} stops are enough.', { stops: STOPS.length }),
            ])}
      </p>
      <div className="road-onward">
        {!isAtStop && <Continue upNext={upNext} />}
        <div className="road-tally">
          <span className="road-pips" aria-hidden="true">
            {STOPS.map((place) => (
              <i key={place.id} data-earned={itemProgressOf(place, earned).kind} />
            ))}
          </span>
          <span data-any={correct > 0 || undefined}>
            {seen === 0 ? (
              t('No stop seen yet')
            ) : (
              <Emphasized
                parts={rich('{seen} seen, <strong>{correct} with every answer right</strong>', {
                  seen,
                  correct,
                })}
              />
            )}
          </span>
        </div>
      </div>
    </div>
  );
}

/** Titles longer than this get a smaller font, so that the Continue button stays about as wide as a chapter card. */
const LONG_TITLE = 34;

function Continue({ upNext }: { readonly upNext: NextInCourse }) {
  const place = upNext.kind === 'workbench' ? null : upNext.place;
  const title = place === null ? t('Try your own ideas on the workbench') : titleOf(place);
  return (
    <button
      type="button"
      className="road-continue"
      data-long={lengthInLetters(title) > LONG_TITLE || undefined}
      onClick={() =>
        place === null ? openWorkbench() : navigate({ screen: 'scene', source: place.id })
      }
    >
      <Icon name={place === null ? 'panels' : 'play'} size={22} />
      <span>
        <small>{continueLabel(upNext)}</small> <strong>{title}</strong>
      </span>
    </button>
  );
}
