// The slide for a puzzle: how many people broke it and fixed it, and the fix that most of them found.

import type { ReactNode } from 'react';
import type { PuzzleTally } from '../../../grading/puzzle-tally.ts';
import { t } from '../../../language/translate.ts';
import { fixWords, puzzleText, puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import type { Puzzle } from '../../../puzzles/puzzle.ts';
import { HalvesChart } from '../gradebook/puzzle-charts.tsx';
import { FittedText, SlideFrame } from '../present/slide-frame.tsx';
import { useSearchedFix } from './prepared-slides.ts';

export function PuzzleSlide({ tally }: { readonly tally: PuzzleTally }): ReactNode {
  const { puzzle } = tally.task;
  const [common] = tally.fixes;
  return (
    <SlideFrame title={puzzleTitle(puzzle)}>
      <div className="slide-split review-question review-puzzle">
        <FittedText>
          <p>{puzzleText(puzzle, puzzle.story)}</p>
          {tally.people > 0 && <HalvesChart tally={tally} />}
        </FittedText>
        {common === undefined ? (
          <SearchedFix puzzle={puzzle} />
        ) : (
          <FixWords
            puzzle={puzzle}
            heading={t(
              'The most common fix, from {count, plural, one {# person} other {# people}}',
              { count: common.count },
            )}
            words={fixWords(puzzle, common.fix)}
          />
        )}
      </div>
    </SlideFrame>
  );
}

interface FixProps {
  readonly puzzle: Puzzle;
  readonly heading: string;
  readonly words: string;
}

/** The React key makes the text refit when the search finishes and `words` changes. */
const FixWords = ({ puzzle, heading, words }: FixProps): ReactNode => (
  <FittedText key={words}>
    <h2>{heading}</h2>
    <p className="review-point">{words}</p>
    {puzzle.afterword !== null && <p>{puzzleText(puzzle, puzzle.afterword)}</p>}
  </FittedText>
);

/** A puzzle file has no solution, so Loom searches for one if nobody in the class found one. */
function SearchedFix({ puzzle }: { readonly puzzle: Puzzle }): ReactNode {
  const search = useSearchedFix(puzzle);
  const words = (): string => {
    if (search.state === 'waiting') return t('Searching for a fix.');
    return search.state === 'failed' || search.result === null
      ? t('Loom found no fix. How would you fix it?')
      : fixWords(puzzle, search.result);
  };
  return <FixWords puzzle={puzzle} heading={t('A fix with the fewest changes')} words={words()} />;
}
