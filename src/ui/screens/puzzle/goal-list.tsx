// Lists the goals that a puzzle's fix must meet, and checks off each one that holds for every interleaving (order).

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { goalWords } from '../../../puzzles/puzzle-words.ts';
import { printHazard } from '../../../puzzles/puzzle.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import type { FixTest } from './use-fix-test.ts';

interface Props {
  readonly test: FixTest;
  /** The order of steps that the table currently shows. */
  readonly order: string;
  readonly onOpen: (order: string) => void;
}

export function GoalList({ test, order, onOpen }: Props): ReactNode {
  const openNext = (orders: readonly string[]): void => {
    const sorted = orders.toSorted();
    onOpen(sorted.find((each) => each > order) ?? sorted[0] ?? order);
  };
  return (
    <ul className="puzzle-goals" aria-label={t('Goals')}>
      {test.goals.map(({ hazard, missedBy }) => (
        <Goal
          key={printHazard(hazard)}
          words={goalWords(hazard)}
          isMet={missedBy.length > 0 ? false : test.isDone || null}
        >
          {missedBy.length > 0 && (
            <Button
              look="text"
              hint={t('Show the next of these orders')}
              onClick={() => openNext(missedBy)}
            >
              {t('{count, plural, one {# order misses this} other {# orders miss this}}', {
                count: missedBy.length,
              })}
            </Button>
          )}
        </Goal>
      ))}
      {test.doesOtherWork && <Goal words={t('The work stays the same')} isMet={false} />}
    </ul>
  );
}

interface GoalProps {
  readonly words: string;
  /** Null while the result is not known yet. */
  readonly isMet: boolean | null;
  readonly children?: ReactNode;
}

const Goal = ({ words, isMet, children }: GoalProps): ReactNode => (
  <li data-met={isMet ?? undefined}>
    <Icon name={isMet === null ? 'clock' : isMet ? 'check' : 'close'} />
    <span>{words}</span>{' '}
    <span className="unseen">
      {isMet === null ? t('being tested') : isMet ? t('met (context: a goal)') : t('not met')}
    </span>{' '}
    {children}
  </li>
);
