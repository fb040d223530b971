// Serves “Who can be elected?” as a custom lesson with the `cards` picture, whose stores can be clicked as answers.

import { whoCanWin } from '../../src/lessons/scenes/who-can-win.ts';
import { textSpansOf } from '../../src/scenes/scene-words.ts';
import type { Page } from './test.ts';

const FIGURE_FIELDS: ReadonlySet<string> = new Set(['picture', 'show', 'try']);

function withoutFigures(field: string, value: unknown): unknown {
  if (FIGURE_FIELDS.has(field)) return undefined;
  if (field === 'highlight') return (value as string[]).filter((ref) => ref.startsWith('store:'));
  if (field !== 'say' && field !== 'why') return value;
  return textSpansOf(value as string)
    .map(({ text }) => text)
    .join('');
}

/** Returns the part of the URL that opens the lesson. */
export async function serveCardsLesson(page: Page): Promise<string> {
  const plain = JSON.parse(JSON.stringify(whoCanWin, withoutFigures)) as object;
  const body = JSON.stringify({ ...plain, id: 'cards', picture: 'cards' });
  await page.route('**/lessons/cards.yaml', (route) => route.fulfill({ body }));
  return 'scene=lessons/cards.yaml';
}
