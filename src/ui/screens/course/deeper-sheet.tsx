// Renders the “Go deeper” section of the course map, which lists a chapter's additional items by kind.

import { t } from '../../../language/translate.ts';
import { newExperiment } from '../../../lessons/experiments/new-experiment.ts';
import {
  ITEMS,
  ROAD,
  type Chapter,
  type DeeperKind,
  type ItemPlace,
} from '../../../lessons/road.ts';
import type { IconName } from '../../components/icon.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { ActionRow, ItemRow, RowGroup, SchedulesRow } from './row-group.tsx';

export const deeperIn = (chapter: Chapter): ItemPlace[] =>
  ITEMS.filter((item) => item.chapter === chapter && !ROAD.includes(item));

const HEADINGS: Readonly<
  Record<DeeperKind, () => { icon: IconName; title: string; about: string }>
> = {
  puzzle: () => ({
    icon: 'lock',
    title: t('Puzzles'),
    about: t('You are the scheduler. Break it, then fix it.'),
  }),
  lesson: () => ({
    icon: 'book',
    title: t('Lessons'),
    about: t('Guess, then watch what happens.'),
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
  challenge: () => ({
    icon: 'target',
    title: t('Challenges'),
    about: t('Break the cluster. Loom is the referee.'),
  }),
  story: () => ({
    icon: 'search',
    title: t('True stories'),
    about: t('Real bugs from TiKV’s history.'),
  }),
};

/** There is space for three columns, and any puzzles fill the first. */
const columnsOf = ({ deeper }: Chapter): DeeperKind[][] =>
  deeper.puzzle === undefined
    ? [['lesson'], ['experiment', 'rule'], ['challenge', 'story']]
    : [['puzzle'], ['lesson', 'experiment', 'rule'], ['challenge', 'story']];

export function DeeperSheet({ chapter, id }: { readonly chapter: Chapter; readonly id: string }) {
  const items = deeperIn(chapter);
  const itemsOf = (kind: DeeperKind): ItemPlace[] => items.filter((item) => item.kind === kind);
  const filled = columnsOf(chapter)
    .map((kinds) => kinds.filter((kind) => itemsOf(kind).length > 0))
    .filter((kinds) => kinds.length > 0);
  return (
    <section
      id={id}
      className="road-sheet"
      data-puzzles={chapter.deeper.puzzle !== undefined || undefined}
      aria-label={t('Go deeper: {chapter}', { chapter: chapter.title() })}
    >
      {filled.map((kinds) => (
        <div key={kinds[0]}>
          {kinds.map((kind) => (
            <RowGroup key={kind} Heading="h3" {...HEADINGS[kind]()}>
              {itemsOf(kind).map((place) => (
                <ItemRow key={place.id} place={place} />
              ))}
              {kind === 'experiment' && (
                <ActionRow
                  icon="add"
                  title={t('Make your own experiment')}
                  onClick={() => navigate({ screen: 'experiment', source: newExperiment.id })}
                />
              )}
              {kind === 'puzzle' && <SchedulesRow />}
            </RowGroup>
          ))}
        </div>
      ))}
    </section>
  );
}
