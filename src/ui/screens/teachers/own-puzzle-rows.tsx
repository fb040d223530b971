// The rows of “Your own lessons” for the custom puzzles stored in this browser.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import { copyPuzzleLink, openPuzzle, savePuzzle } from '../../actions/puzzle-address.ts';
import { removePuzzle, useOwnPuzzles } from '../../state/library/own-puzzles.ts';
import { OwnTitle, RowButtons } from './stored-rows.tsx';

export function OwnPuzzles(): ReactNode {
  return useOwnPuzzles().map((own) => {
    const { puzzle, text } = own;
    const title = puzzleTitle(puzzle);
    return (
      <li key={puzzle.id}>
        <OwnTitle icon="lock" title={title} open={() => openPuzzle(puzzle)} />
        <span className="road-item-note">{t('Puzzle')}</span>
        <RowButtons
          title={title}
          copyLink={() => copyPuzzleLink(puzzle)}
          save={() => savePuzzle(puzzle, text)}
          remove={() => removePuzzle(own)}
        />
      </li>
    );
  });
}
