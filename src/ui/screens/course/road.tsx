// Renders the road (the course map): its chapters in two rows, followed by links for operators and teachers.

import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { CHAPTERS, ROAD } from '../../../lessons/road.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate, useNavigation, useRoute } from '../../navigation/navigate.ts';
import { offersTeaching, carriedLessons } from '../../navigation/page-meta.ts';
import { DRILLS } from './items.ts';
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

/** Must match the columns in road.css. The two links take the last cell of the second row. */
const COLUMNS = 4;
const ROWS = [CHAPTERS.slice(0, COLUMNS), CHAPTERS.slice(COLUMNS)];
const SECOND_ROW = ROAD.findIndex(({ chapter }) => chapter === CHAPTERS[COLUMNS]);

export function Road() {
  const earned = useAchievements();
  const next = firstPending(earned);
  const reached = next === null ? ROAD.length : ROAD.indexOf(next);
  const { verticalRoad } = useScreenKind();
  useScrollToCurrent();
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
            {!verticalRoad && i === ROWS.length - 1 && <AudienceLinks />}
          </div>
        ))}
      </div>
      {verticalRoad && <AudienceLinks />}
    </RoadFrame>
  );
}

const reveal = (selector: string): void =>
  document.querySelector(selector)?.scrollIntoView({ block: 'nearest' });

/** Scrolls to the open “Go deeper” section or, in the vertical layout, to the next lesson, except after Back or a reload. */
function useScrollToCurrent(): void {
  const fold = useRoute((route) => (route.screen === 'course' ? route.fold : undefined));
  const { verticalRoad } = useScreenKind();
  const shown = useRef<{ readonly fold: string | undefined }>(null);
  useLayoutEffect(() => {
    const before = shown.current;
    shown.current = { fold };
    const keepsScroll =
      before === null ? useNavigation.getState().by === 'return' : before.fold === fold;
    if (keepsScroll) return;
    if (fold !== undefined) {
      reveal('.road-sheet');
      // If the section is taller than the window, keep its button and top in view.
      reveal('.road-deeper[aria-expanded=true]');
    } else if (before === null && verticalRoad) reveal('.road-stop[aria-current]');
  }, [fold, verticalRoad]);
}

const AudienceLinks = () => (
  <nav
    className="road-doors"
    aria-label={offersTeaching() ? t('Operators and teachers') : t('For operators')}
  >
    <AudienceLink
      screen="operators"
      icon="disk"
      title={t('For operators')}
      about={t('{count} drills for what you will be paged for', { count: DRILLS.length })}
    />
    {offersTeaching() && (
      <AudienceLink
        screen="teachers"
        icon="stage"
        title={t('For teachers')}
        about={t('Class plans, homework, grades and your own lessons')}
      />
    )}
  </nav>
);

interface AudienceLinkProps {
  readonly screen: 'operators' | 'teachers';
  readonly icon: IconName;
  readonly title: string;
  readonly about: string;
}

const AudienceLink = ({ screen, icon, title, about }: AudienceLinkProps) => (
  <button type="button" className="road-door" onClick={() => navigate({ screen })}>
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
