// Stores the answers to puzzles that are played outside assignments. The order and the fix are saved separately, so
// solving one half never changes the other.

import { useMemo } from 'react';
import { isRecord } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import { NO_ANSWER, type Puzzle, type PuzzleAnswer } from '../../../puzzles/puzzle.ts';
import { puzzleStorageName, storedAnswer } from '../../../puzzles/stored-attempt.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { storedRecords } from '../../platform/stored-records.ts';
import { parseJson, storageFullWords } from '../../platform/web-storage.ts';

export const puzzleAnswers = storedRecords<PuzzleAnswer>('puzzle-answer', {
  read(text, name) {
    const data = parseJson(text);
    if (!isRecord(data)) return { ok: false, name, reason: t('It is not a JSON object.') };
    const { order, fix } = storedAnswer({ ...NO_ANSWER, ...data });
    return { ok: true, value: { ...(order !== null && { order }), ...(fix !== null && { fix }) } };
  },
});

export function usePuzzleAnswer(puzzle: Puzzle): PuzzleAnswer {
  const name = puzzleStorageName(puzzle);
  const halves = puzzleAnswers.use((answers) => answers.get(name));
  return useMemo(() => ({ ...NO_ANSWER, ...halves }), [halves]);
}

export function savePuzzleHalf(puzzle: Puzzle, half: Partial<PuzzleAnswer>): void {
  const name = puzzleStorageName(puzzle);
  puzzleAnswers.change(name, half);
  if (puzzleAnswers.isStored(name)) return askToPersist();
  showNotice({
    topic: 'progress',
    text: t('Your new progress is not stored. {reason} It lasts until you close this tab.', {
      reason: storageFullWords(),
    }),
  });
}
