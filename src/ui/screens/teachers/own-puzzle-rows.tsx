// The rows of “Your own lessons” for the puzzles that this browser keeps.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import { copyPuzzleLink, openPuzzle, savePuzzle } from '../../actions/puzzle-address.ts';
import { Button } from '../../components/button.tsx';
import { removePuzzle, useOwnPuzzles } from '../../state/library/own-puzzles.ts';
import { OwnTitle } from './stored-rows.tsx';

export function OwnPuzzles(): ReactNode {
  return useOwnPuzzles().map((own) => {
    const { puzzle, text } = own;
    const title = puzzleTitle(puzzle);
    return (
      <li key={puzzle.id}>
        <OwnTitle icon="lock" title={title} open={() => openPuzzle(puzzle)} />
        <span className="road-item-note">{t('Puzzle')}</span>
        <Button
          look="bare"
          icon="link"
          hint={t('Copy a link to {title}', { title })}
          onClick={() => copyPuzzleLink(puzzle)}
        />
        <Button
          look="bare"
          icon="download"
          hint={t('Save {name} as a file', { name: title })}
          onClick={() => savePuzzle(puzzle, text)}
        />
        <Button
          look="bare"
          icon="trash"
          hint={t('Remove {title}', { title })}
          onClick={() => removePuzzle(own)}
        />
      </li>
    );
  });
}
