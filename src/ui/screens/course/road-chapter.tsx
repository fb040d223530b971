// Renders one chapter of the course map (the “road”): its card, and a button for its opening, lessons and closing.

import { rich, t } from '../../../language/translate.ts';
import { placeLabel, ROAD, type Chapter, type ItemPlace } from '../../../lessons/road.ts';
import { Icon } from '../../components/icon.tsx';
import { Phrased } from '../../components/phrased.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate } from '../../navigation/navigate.ts';
import { Emphasized } from '../../components/emphasized.tsx';
import { minutesOf, titleOf } from './items.ts';
import {
  continueLabel,
  itemProgressOf,
  noteOf,
  nextInCourse,
  nextOnRoad,
  shortNoteOf,
  type Achievements,
} from './item-progress.ts';
import { Sketch } from './sketches.tsx';

interface Props {
  readonly chapter: Chapter;
  readonly earned: Achievements;
  /** The road is drawn as completed up to this index of `ROAD`. */
  readonly reached: number;
}

export const RoadChapter = ({ chapter, earned, reached }: Props) => (
  <section className="road-chapter" aria-label={chapter.title()}>
    <div className="road-card">
      <div>
        <h2>{chapter.title()}</h2>
        <p>
          <Phrased text={chapter.about()} />
        </p>
      </div>
      <Sketch chapter={chapter.id} />
    </div>
    <ol className="road-stops">
      {ROAD.filter((place) => place.chapter === chapter).map((place) => (
        <RoadStop key={place.id} place={place} earned={earned} reached={reached} />
      ))}
    </ol>
  </section>
);

function RoadStop({ place, earned, reached }: Omit<Props, 'chapter'> & { place: ItemPlace }) {
  const { verticalRoad } = useScreenKind();
  const index = ROAD.indexOf(place);
  const isNext = place === nextOnRoad(earned);
  const isStop = place.stop !== null;
  const Words = isStop ? StopWords : BookendWords;
  // The winding road has room for the name of an opening or closing, but not for its title.
  const isTitleHidden = !isStop && !verticalRoad;
  return (
    <li data-walked={index < reached || undefined} data-bookend={isStop ? undefined : place.kind}>
      <button
        type="button"
        className="road-stop"
        data-earned={itemProgressOf(place, earned).kind}
        aria-current={isNext ? 'step' : undefined}
        title={isTitleHidden ? titleOf(place) : undefined}
        onClick={() => navigate({ screen: 'scene', source: place.id })}
      >
        <span className="road-disc" aria-hidden="true">
          {place.stop ?? <Icon name={place.kind === 'opening' ? 'kill' : 'flag'} size={14} />}
        </span>
        {isTitleHidden && (
          <span className="road-disc-name" aria-hidden="true">
            {placeLabel(place)}
          </span>
        )}
        <span className={isTitleHidden ? 'unseen' : 'road-words'}>
          <Words place={place} earned={earned} isNext={isNext} />
          {isNext && verticalRoad && <Icon name="play" size={20} />}
        </span>
      </button>
    </li>
  );
}

interface WordsProps {
  readonly place: ItemPlace;
  readonly earned: Achievements;
  readonly isNext: boolean;
}

function StopWords({ place, earned, isNext }: WordsProps) {
  const { verticalRoad } = useScreenKind();
  const { kind } = itemProgressOf(place, earned);
  const title = titleOf(place);
  const minutes = minutesOf(place) ?? 0;
  const note = () => {
    if (!isNext) return (verticalRoad ? noteOf : shortNoteOf)(place, earned);
    if (!verticalRoad)
      return <Emphasized parts={rich('<strong>Next</strong> · {minutes} min', { minutes })} />;
    return nextInCourse(earned).kind === 'start'
      ? t('Start · {minutes} min', { minutes })
      : t('Continue · {minutes} min', { minutes });
  };
  return (
    <>
      <strong>
        <Phrased text={title} />
      </strong>{' '}
      <span className="unseen">{placeLabel(place)}</span>{' '}
      <small>
        {kind !== 'open' && <Icon name={kind === 'seen' ? 'eye' : 'check'} size={14} />}
        <span>{note()}</span>
      </small>
    </>
  );
}

/** The text of a chapter's opening or closing. */
const BookendWords = ({ place, earned, isNext }: WordsProps) =>
  isNext ? (
    <>
      <strong>{titleOf(place)}</strong> <small>{continueLabel(nextInCourse(earned))}</small>
    </>
  ) : (
    <small>
      {placeLabel(place)} · {titleOf(place)}{' '}
      {itemProgressOf(place, earned).kind === 'seen' && <span className="unseen">{t('Seen')}</span>}
    </small>
  );
