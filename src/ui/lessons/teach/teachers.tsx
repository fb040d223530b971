// What the list of lessons offers to teachers.

import { Icon, type IconName } from '../../kit/icon.tsx';
import type { TeachersPage } from '../../navigation/route.ts';
import { navigate } from '../../navigation/navigate.ts';
import { useOffline } from '../../platform/offline.ts';

interface Page {
  readonly icon: IconName;
  readonly title: string;
  readonly about: string;
  readonly page: TeachersPage;
}

const PAGES: readonly Page[] = [
  { icon: 'print', title: 'Handouts', about: 'Print questions or answers', page: 'handouts' },
  {
    icon: 'link',
    title: 'Class links',
    page: 'links',
    about: 'Open a lesson at any question',
  },
  { icon: 'inbox', title: 'Hand-ins', about: 'Check the whole class at once', page: 'hand-ins' },
  { icon: 'list', title: 'Assignments', about: 'Set homework with one link', page: 'assignments' },
  { icon: 'check', title: 'Gradebook', about: 'See who has done what', page: 'gradebook' },
];

const OFFLINE = {
  'not-yet': 'Getting ready for offline use …',
  'until-reload': 'Ready for offline use, until you reload.',
  always: 'Ready for offline use.',
} as const;

export function Teachers() {
  const works = useOffline((offline) => offline.works);
  return (
    <section className="teachers" aria-label="For teachers">
      <h2>For teachers</h2>
      <p role="status">{OFFLINE[works]}</p>
      {PAGES.map(({ icon, title, about, page }) => (
        <button
          key={page}
          type="button"
          className="course-challenge"
          onClick={() => navigate({ screen: 'teachers', page })}
        >
          <Icon name={icon} size={20} />
          <span>
            <strong>{title}</strong>
            <small>{about}</small>
          </span>
        </button>
      ))}
    </section>
  );
}
