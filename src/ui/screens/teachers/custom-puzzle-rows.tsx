// The rows of “Your own lessons” for the custom puzzles stored in this browser.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import { copyPuzzleLink, openPuzzle, savePuzzle } from '../../actions/puzzle-address.ts';
import { removePuzzle, useCustomPuzzles } from '../../state/library/custom-puzzles.ts';
import { RowTitle, RowButtons } from './draft-rows.tsx';

export function CustomPuzzleRows(): ReactNode {
  return useCustomPuzzles().map((custom) => {
    const { puzzle, text } = custom;
    const title = puzzleTitle(puzzle);
    return (
      <li key={puzzle.id}>
        <RowTitle icon="lock" title={title} open={() => openPuzzle(puzzle)} />
        <span className="road-item-note">{t('Puzzle')}</span>
        <RowButtons
          title={title}
          copyLink={() => copyPuzzleLink(puzzle)}
          save={() => savePuzzle(puzzle, text)}
          remove={() => removePuzzle(custom)}
        />
      </li>
    );
  });
}
