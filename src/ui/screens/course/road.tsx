// Renders the road (the course map): its chapters in two rows, followed by links for operators and teachers.

import { useLayoutEffect, useRef } from 'react';
import { t } from '../../../language/translate.ts';
import { CHAPTERS, ROAD } from '../../../lessons/road.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate, useNavigation, useRoute } from '../../navigation/navigate.ts';
import { offersTeaching } from '../../navigation/page-meta.ts';
import { DRILLS } from './items.ts';
import { nextOnRoad } from './item-progress.ts';
import { RoadChapter } from './road-chapter.tsx';
import { RoadFrame } from './road-frame.tsx';
import { RoadHead } from './road-head.tsx';
import { TeachersLessons } from './teachers-lessons.tsx';
import { useAchievements } from './use-achievements.ts';
import { YourAssignments } from './your-assignments.tsx';

/** Must match the columns in road.css. The two links take the last cell of the second row. */
const COLUMNS = 4;
const ROWS = [CHAPTERS.slice(0, COLUMNS), CHAPTERS.slice(COLUMNS)];
const SECOND_ROW = ROAD.findIndex(({ chapter }) => chapter === CHAPTERS[COLUMNS]);

export function Road() {
  const earned = useAchievements();
  const next = nextOnRoad(earned);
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
        about={t('Handouts, homework, grades and your own lessons')}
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
