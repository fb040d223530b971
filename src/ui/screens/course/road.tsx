// Renders the road (the course map): its chapters in two rows, followed by links to everything that is optional.

import { useLayoutEffect, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { CHAPTERS, ROAD } from '../../../lessons/road.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate, useNavigation } from '../../navigation/navigate.ts';
import type { Route } from '../../navigation/route.ts';
import { offersTeaching, carriedLessons } from '../../navigation/page-meta.ts';
import { firstPending } from './item-progress.ts';
import { RoadChapter } from './road-chapter.tsx';
import { RoadFrame } from './road-frame.tsx';
import { RoadHead } from './road-head.tsx';
import { readSceneLink } from '../../../scenes/scene-link.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { Button } from '../../components/button.tsx';
import { useAchievements } from './use-achievements.ts';
import { inLanguage } from '../../../language/authored.ts';
import { Ticked } from '../../components/ticked.tsx';
import { assignments } from '../../state/library/joined-assignments.ts';

/** Must match the columns in road.css. The links take the last cell of the second row. */
const COLUMNS = 4;
const ROWS = [CHAPTERS.slice(0, COLUMNS), CHAPTERS.slice(COLUMNS)];
const SECOND_ROW = ROAD.findIndex(({ chapter }) => chapter === CHAPTERS[COLUMNS]);

export function Road() {
  const earned = useAchievements();
  const next = firstPending(earned);
  const reached = next === null ? ROAD.length : ROAD.indexOf(next);
  const { verticalRoad } = useScreenKind();
  useScrollToNext();
  return (
    <RoadFrame>
      <RoadHead earned={earned} />
      <YourAssignments />
      <TeachersLessons />
      <div className="road-way">
        {ROWS.map((chapters, i) => (
          <div key={i} className="road-row" data-turned={reached >= SECOND_ROW || undefined}>
            {chapters.map((chapter) => (
              <RoadChapter key={chapter.id} chapter={chapter} earned={earned} reached={reached} />
            ))}
            {!verticalRoad && i === ROWS.length - 1 && <OtherPages />}
          </div>
        ))}
      </div>
      {verticalRoad && <OtherPages />}
    </RoadFrame>
  );
}

/** In the vertical layout, scrolls to the next lesson when the road opens, except after Back or a reload. */
function useScrollToNext(): void {
  useLayoutEffect(() => {
    if (useNavigation.getState().by === 'return') return;
    document
      .querySelector('[data-shape=vertical] .road-stop[aria-current]')
      ?.scrollIntoView({ block: 'nearest' });
  }, []);
}

const OtherPages = () => (
  <nav className="road-doors" aria-label={t('Beyond the road')}>
    <PageLink
      to={{ screen: 'course', deeper: 'lesson' }}
      icon="book"
      title={t('Go deeper')}
      about={t('Optional lessons and challenges')}
    />
    <PageLink
      to={{ screen: 'operators' }}
      icon="disk"
      title={t('For operators')}
      about={t('Drills for being on call')}
    />
    {offersTeaching() && (
      <PageLink
        to={{ screen: 'teachers' }}
        icon="stage"
        title={t('For teachers')}
        about={t('Class plans, homework, grades and your own lessons')}
      />
    )}
  </nav>
);

interface PageLinkProps {
  readonly to: Route;
  readonly icon: IconName;
  readonly title: string;
  readonly about: string;
}

const PageLink = ({ to, icon, title, about }: PageLinkProps) => (
  <button type="button" className="road-door" onClick={() => navigate(to)}>
    <Icon name={icon} />
    <span>
      <strong>{title}</strong> <small>{about}</small>
    </span>
    <Icon name="right" />
  </button>
);

/** Lists the lessons that a teacher has packaged into this file, above the course map. */
function TeachersLessons(): ReactNode {
  const [lessons] = useState(() =>
    carriedLessons().map((source) => ({ source, read: readSceneLink(source) })),
  );
  if (lessons.length === 0) return null;
  return (
    <section className="road-assignments" aria-label={t('From your teacher')}>
      <h2>{t('From your teacher')}</h2>
      {lessons.map(({ source, read }) => (
        <Button
          key={source}
          icon={read.ok && read.scene.challenge !== null ? 'target' : 'book'}
          onClick={() => navigate({ screen: 'scene', source })}
        >
          <span className="ellipsis">
            {read.ok ? sceneTitle(read.scene) : t('A damaged lesson')}
          </span>
        </Button>
      ))}
    </section>
  );
}

/** Lists the assignments that the user has joined, above the course map. */
function YourAssignments() {
  const [problem, setProblem] = useState('');
  const stored = assignments.use(({ entries }) => entries);
  if (stored.length === 0) return null;
  const open = async (body: string): Promise<void> => {
    const result = (await import('../homework/homework-store.ts')).loadHomework(body);
    if (result.ok) navigate({ screen: 'assignment', body });
    else setProblem(result.reason);
  };
  return (
    <section className="road-assignments" aria-label={t('Your assignments')}>
      <h2>{t('Your assignments')}</h2>
      {stored.map(({ key, value: { title, body } }) => (
        <Button key={key} icon="inbox" onClick={() => void open(body)}>
          <span className="ellipsis">{inLanguage(title)}</span>
        </Button>
      ))}
      {problem !== '' && (
        <p role="status">
          <Ticked>{problem}</Ticked>
        </p>
      )}
    </section>
  );
}
