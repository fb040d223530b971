// Renders the “Go deeper” page, which lists the course's optional activities: those of one kind, or those of one chapter.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { newExperiment } from '../../../lessons/experiments/new-experiment.ts';
import {
  CHAPTERS,
  DEEPER_KINDS,
  ITEMS,
  ROAD,
  type Chapter,
  type DeeperKind,
} from '../../../lessons/road.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { navigate, pushRoute, routeNow } from '../../navigation/navigate.ts';
import { LandingPage } from './road-frame.tsx';
import { ActionRow, ItemRow, RowGroup, SchedulesRow } from './row-group.tsx';

const HEADINGS: Readonly<
  Record<DeeperKind, () => { icon: IconName; title: string; about: string }>
> = {
  lesson: () => ({
    icon: 'book',
    title: t('Lessons'),
    about: t('Guess, then watch what happens.'),
  }),
  challenge: () => ({
    icon: 'target',
    title: t('Challenges'),
    about: t('Break the cluster. Loom is the referee.'),
  }),
  puzzle: () => ({
    icon: 'lock',
    title: t('Puzzles'),
    about: t('You are the scheduler. Break it, then fix it.'),
  }),
  experiment: () => ({
    icon: 'flask',
    title: t('Experiments'),
    about: t('Change one thing, and measure the effect.'),
  }),
  rule: () => ({
    icon: 'console',
    title: t('Write the rule'),
    about: t('You write one line. Loom tries to break it.'),
  }),
  story: () => ({
    icon: 'search',
    title: t('True stories'),
    about: t('Real bugs from TiKV’s history.'),
  }),
};

/** What the page lists. */
export type DeeperList = DeeperKind | Chapter;

/** Returns the list that an address names, as in `?course=puzzle` or `?course=leaders`, or null if there is none. */
export const deeperListNamed = (name: string | undefined): DeeperList | null =>
  DEEPER_KINDS.find((kind) => kind === name) ?? CHAPTERS.find(({ id }) => id === name) ?? null;

const show = (deeper: DeeperKind | Chapter['id']): void =>
  pushRoute({ ...routeNow(), screen: 'course', deeper });

const hasItems = (chapter: Chapter, kind: DeeperKind): boolean => kind in chapter.deeper;

const rowsOf = (chapter: Chapter, kind: DeeperKind): ReactNode =>
  ITEMS.filter(
    (item) => item.chapter === chapter && item.kind === kind && !ROAD.includes(item),
  ).map((place) => <ItemRow key={place.id} place={place} />);

export const GoDeeper = ({ list }: { readonly list: DeeperList }): ReactNode => (
  <LandingPage
    title={t('Go deeper')}
    about={t('All of this is optional. Pick what interests you, in any order.')}
  >
    <nav className="deeper-kinds" aria-label={t('Kinds of activity')}>
      {DEEPER_KINDS.map((kind) => (
        <KindButton key={kind} kind={kind} isShown={kind === list} />
      ))}
    </nav>
    {typeof list === 'string' ? <OfKind kind={list} /> : <OfChapter chapter={list} />}
  </LandingPage>
);

function KindButton({ kind, isShown }: { readonly kind: DeeperKind; readonly isShown: boolean }) {
  const { icon, title, about } = HEADINGS[kind]();
  return (
    <button type="button" aria-current={isShown ? 'page' : undefined} onClick={() => show(kind)}>
      <strong>
        <Icon name={icon} />
        {title}
      </strong>{' '}
      <small>{about}</small>
    </button>
  );
}

const OfKind = ({ kind }: { readonly kind: DeeperKind }): ReactNode => (
  <section className="deeper-list" aria-label={HEADINGS[kind]().title}>
    {CHAPTERS.filter((chapter) => hasItems(chapter, kind)).map((chapter) => (
      <div key={chapter.id} className="road-rows" role="group" aria-label={chapter.title()}>
        <h2>
          <button type="button" className="deeper-chapter" onClick={() => show(chapter.id)}>
            {chapter.title()}
            <Icon name="right" />
          </button>
        </h2>
        <ul>{rowsOf(chapter, kind)}</ul>
      </div>
    ))}
    {kind in ON_YOUR_OWN && (
      <div className="road-rows" role="group" aria-label={t('On your own')}>
        <h2>{t('On your own')}</h2>
        <ul>{ON_YOUR_OWN[kind]}</ul>
      </div>
    )}
  </section>
);

const OfChapter = ({ chapter }: { readonly chapter: Chapter }): ReactNode => (
  <section className="deeper-list" aria-label={chapter.title()}>
    <h2 className="deeper-title">
      {t('More from the chapter “{chapter}”', { chapter: chapter.title() })}
    </h2>
    {DEEPER_KINDS.filter((kind) => hasItems(chapter, kind)).map((kind) => (
      <RowGroup key={kind} Heading="h3" {...HEADINGS[kind]()}>
        {rowsOf(chapter, kind)}
        {ON_YOUR_OWN[kind]}
      </RowGroup>
    ))}
  </section>
);

const NewExperimentRow = (): ReactNode => (
  <ActionRow
    icon="add"
    title={t('Make your own experiment')}
    onClick={() => navigate({ screen: 'experiment', source: newExperiment.id })}
  />
);

/** The row that ends a kind's list, for those who want to go on without a prepared activity. */
const ON_YOUR_OWN: Readonly<Partial<Record<DeeperKind, ReactNode>>> = {
  experiment: <NewExperimentRow />,
  puzzle: <SchedulesRow />,
};
