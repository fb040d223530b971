// The standalone page for a puzzle. It saves the user's answer in this browser and links to the next puzzle.

import { useEffect, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { placeOf, puzzleProgressId } from '../../../lessons/road.ts';
import { PUZZLES } from '../../../puzzles/built-in.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import type { Puzzle, PuzzleAnswer } from '../../../puzzles/puzzle.ts';
import { listOf, linkTo, type NavLink } from '../../actions/lesson/exit-links.ts';
import {
  copyPuzzleLink,
  openPuzzle,
  puzzleAt,
  savePuzzle,
  type FoundPuzzle,
} from '../../actions/puzzle-address.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { navigate, openList } from '../../navigation/navigate.ts';
import { notePuzzle, useProgress } from '../../state/library/progress.ts';
import { savePuzzleHalf, usePuzzleAnswer } from '../../state/library/puzzle-answers.ts';
import { LearnBar } from '../bars/learn-bar.tsx';
import { PuzzleScreen } from './puzzle-screen.tsx';

const toCourse = (): NavLink => ({ words: t('Course'), go: openList });

export function PuzzlePage({ source }: { readonly source: string }): ReactNode {
  const [found, setFound] = useState<FoundPuzzle | null>(null);
  useEffect(() => void puzzleAt(source).then(setFound), [source]);
  if (found === null) return null;
  if (found.ok) return <OpenPuzzle puzzle={found.puzzle} />;
  return (
    <div className="plot-screen">
      <LearnBar back={toCourse()} title={t('Puzzle')} />
      <main className="schedule-main">
        <div className="schedule-words">
          <div className="schedule-headline">
            <h1>{t('Loom could not open this puzzle.')}</h1>
            <p>
              <Ticked>{found.reason}</Ticked>
            </p>
          </div>
          <div className="schedule-next">
            <Button look="primary" onClick={() => navigate({ screen: 'puzzle', source: '' })}>
              {t('Open the first puzzle')}
            </Button>
          </div>
        </div>
      </main>
    </div>
  );
}

function linkAfter(index: number): NavLink {
  const next = PUZZLES[index + 1];
  if (index < 0) return linkTo(t('Try Loom’s own puzzles'), { screen: 'puzzle', source: '' });
  if (next === undefined) return linkTo(t('Back to the course'), { screen: 'course' });
  return { words: t('Next puzzle'), go: () => openPuzzle(next) };
}

function OpenPuzzle({ puzzle }: { readonly puzzle: Puzzle }): ReactNode {
  const answer = usePuzzleAnswer(puzzle);
  const index = PUZZLES.indexOf(puzzle);
  const coursePlace = index < 0 ? null : placeOf(puzzle.id, 'puzzle');
  const save = (half: Partial<PuzzleAnswer>): void => {
    savePuzzleHalf(puzzle, half);
    if (index >= 0) notePuzzle(puzzleProgressId(puzzle.id), half.fix !== undefined);
  };
  return (
    <PuzzleScreen
      puzzle={puzzle}
      answer={answer}
      onAnswer={save}
      back={coursePlace === null ? toCourse() : listOf(coursePlace, { screen: 'puzzle' })}
      onward={linkAfter(index)}
      group={
        index < 0
          ? t('Puzzle')
          : t('Puzzle {number} of {count}', { number: index + 1, count: PUZZLES.length })
      }
    >
      <PuzzleMenus puzzle={puzzle} />
    </PuzzleScreen>
  );
}

/** Renders the Puzzles and Share menus. They are merged on a phone, which has room for only one. */
function PuzzleMenus({ puzzle }: { readonly puzzle: Puzzle }): ReactNode {
  const { phone } = useScreenKind();
  const { lessons } = useProgress();
  const sharing = (
    <>
      <MenuItem icon="link" onSelect={() => copyPuzzleLink(puzzle)}>
        {t('Copy a link')}
      </MenuItem>
      <MenuItem icon="download" onSelect={() => savePuzzle(puzzle)}>
        {t('Save as a file')}
      </MenuItem>
    </>
  );
  return (
    <>
      <Menu
        align="end"
        opener={
          <Button look={phone ? 'bare' : 'plain'} icon="list" aria-label={t('Puzzles')}>
            {!phone && t('Puzzles')}
          </Button>
        }
      >
        {PUZZLES.map((each) => {
          const isSolved = lessons[puzzleProgressId(each.id)]?.done === true;
          return (
            <MenuItem
              key={each.id}
              icon={isSolved ? 'check' : 'target'}
              aside={isSolved ? t('Solved') : ''}
              onSelect={() => openPuzzle(each)}
            >
              {puzzleTitle(each)}
            </MenuItem>
          );
        })}
        {phone && <MenuLine />}
        {phone && sharing}
      </Menu>
      {!phone && (
        <Menu
          align="end"
          opener={
            <Button look="plain" icon="upload">
              {t('Share')}
            </Button>
          }
        >
          {sharing}
        </Menu>
      )}
    </>
  );
}
