// One chapter of the road: its card, its two stops, and its fold.

import { useId, type CSSProperties } from 'react';
import { rich, t } from '../../../language/translate.ts';
import type { Chapter, ItemPlace } from '../../../lessons/road.ts';
import { Icon } from '../../components/icon.tsx';
import { lengthInLetters } from '../../../language/text-width.ts';
import { Phrased } from '../../components/phrased.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate, replaceRoute, routeNow, useRoute } from '../../navigation/navigate.ts';
import { deeperIn, DeeperSheet } from './deeper-sheet.tsx';
import { Emphasized } from '../../components/emphasized.tsx';
import { minutesOf, STOPS, titleOf } from './items.ts';
import { markOf, noteOf, onwardOf, type Earned } from './marks.ts';
import { Sketch } from './sketches.tsx';

interface Props {
  readonly chapter: Chapter;
  readonly earned: Earned;
  /** The road is dark up to this stop. */
  readonly reached: number;
}

export function RoadChapter({ chapter, earned, reached }: Props) {
  const isOpen = useRoute((route) => route.screen === 'course' && route.fold === chapter.id);
  const sheet = useId();
  const toggle = (): void =>
    replaceRoute({ ...routeNow(), screen: 'course', fold: isOpen ? undefined : chapter.id });
  return (
    <>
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
          {STOPS.filter((place) => place.chapter === chapter).map((place) => (
            <Stop key={place.id} place={place} earned={earned} reached={reached} />
          ))}
        </ol>
        <button
          type="button"
          className="road-deeper"
          aria-expanded={isOpen}
          aria-controls={isOpen ? sheet : undefined}
          onClick={toggle}
        >
          <strong>{t('Go deeper')}</strong>
          <i /> {t('{count} more', { count: deeperIn(chapter).length })}
          <Icon name={isOpen ? 'up' : 'down'} />
        </button>
      </section>
      {isOpen && <DeeperSheet chapter={chapter} id={sheet} />}
    </>
  );
}

function Stop({ place, earned, reached }: Omit<Props, 'chapter'> & { readonly place: ItemPlace }) {
  const { verticalRoad } = useScreenKind();
  const stop = place.stop ?? 0;
  const { kind } = markOf(place, earned);
  const title = titleOf(place);
  const minutes = minutesOf(place) ?? 0;
  const isNext = stop === reached;
  const note = () => {
    if (!isNext) return noteOf(place, earned);
    if (!verticalRoad)
      return <Emphasized parts={rich('<strong>Next</strong> · {minutes} min', { minutes })} />;
    return onwardOf(earned).kind === 'start'
      ? t('Start · {minutes} min', { minutes })
      : t('Continue · {minutes} min', { minutes });
  };
  return (
    <li data-walked={stop < reached || undefined}>
      <button
        type="button"
        className="road-stop"
        data-earned={kind}
        aria-current={isNext ? 'step' : undefined}
        onClick={() => navigate({ screen: 'scene', source: place.id })}
      >
        <span className="road-disc" aria-hidden="true">
          {stop}
        </span>
        <span className="road-words">
          <strong style={{ '--letters': lengthInLetters(title) } as CSSProperties}>
            <Phrased text={title} />
          </strong>{' '}
          <span className="unseen">{t('Stop {stop}', { stop })}</span>{' '}
          <small>
            {kind !== 'open' && <Icon name={kind === 'seen' ? 'eye' : 'check'} size={14} />}
            <span>{note()}</span>
          </small>
          {isNext && verticalRoad && <Icon name="play" size={20} />}
        </span>
      </button>
      {place === STOPS.at(-1) && (
        <span className="road-flag">
          <Icon name="flag" />
        </span>
      )}
    </li>
  );
}
