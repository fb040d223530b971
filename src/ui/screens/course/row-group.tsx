// Renders the lists of course items under “Go deeper” and on the pages for operators and teachers.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { ItemPlace } from '../../../lessons/road.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { useLive } from '../../state/cluster/live.ts';
import { titleOf } from './items.ts';
import { itemProgressOf, noteOf } from './item-progress.ts';
import { openCourseItem } from './open-item.ts';
import { useAchievements } from './use-achievements.ts';

interface RowGroupProps {
  readonly icon: IconName;
  readonly title: string;
  readonly about: string;
  /** Use `h3` inside a chapter's section. */
  readonly Heading?: 'h2' | 'h3';
  readonly children: ReactNode;
  readonly footer?: ReactNode;
}

export function RowGroup({ icon, title, about, Heading = 'h2', children, footer }: RowGroupProps) {
  return (
    <div className="road-rows" role="group" aria-label={title}>
      <Heading>
        <Icon name={icon} />
        {title}
      </Heading>
      <p>{about}</p>
      <ul>{children}</ul>
      {footer}
    </div>
  );
}

interface RowProps {
  readonly title: string;
  /** A second line under the title. */
  readonly about?: string | undefined;
  readonly onClick: () => void;
}

export const ActionRow = ({ icon, title, about, onClick }: RowProps & { icon: IconName }) => (
  <li>
    <button type="button" className="road-item" onClick={onClick}>
      <Icon name={icon} />
      <span>
        {title} <small>{about}</small>
      </span>
    </button>
  </li>
);

export const SchedulesRow = (): ReactNode => (
  <ActionRow
    icon="lock"
    title={t('Textbook schedules')}
    about={t('Run r1(x) w2(x) in every order')}
    onClick={() => navigate({ screen: 'schedule', source: 'lost-update' })}
  />
);

export function ItemRow({ place, about }: Pick<RowProps, 'about'> & { place: ItemPlace }) {
  const live = useLive();
  const earned = useAchievements();
  const { kind } = itemProgressOf(place, earned);
  return (
    <li>
      <button
        type="button"
        className="road-item"
        data-earned={kind}
        onClick={() => openCourseItem(place, live)}
      >
        <i>{(kind === 'correct' || kind === 'solved') && <Icon name="check" size={10} />}</i>
        <span>
          {titleOf(place)} {about !== undefined && <small>{about}</small>}
        </span>{' '}
        <small className="road-item-note">{noteOf(place, earned)}</small>
      </button>
    </li>
  );
}
