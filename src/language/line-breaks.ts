// Finds the positions where a line may break, including between the characters of scripts that have no spaces.

/** Matches square (full-width) characters: Han, kana, Hangul, their punctuation and the full-width forms. */
export const WIDE =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe10-\ufe19\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{20000}-\u{3ffff}]/u;

const NO_BREAK_BEFORE =
  /[，。、：；？！）］｝〉》」』】〕％．・ー々～”’…—·,.:;?!)\]}%/\u00a0\p{M}]/u;
const NO_BREAK_AFTER = /[（［｛〈《「『【〔“‘([{\u00a0]/;
const FULL_WIDTH_WORD = /^[０-９Ａ-Ｚａ-ｚ．]{2}$/;

const mayBreakBetween = (before: string, after: string): boolean =>
  WIDE.test(before + after) &&
  !NO_BREAK_AFTER.test(before) &&
  !NO_BREAK_BEFORE.test(after) &&
  !FULL_WIDTH_WORD.test(before + after);

/** Splits text without spaces into pieces that must each stay on one line. A Latin word or a number is one piece. */
export function unbreakablePieces(word: string): string[] {
  if (!WIDE.test(word)) return [word];
  const pieces: string[] = [];
  let before = '';
  for (const char of word) {
    if (before === '' || mayBreakBetween(before, char)) pieces.push(char);
    else pieces[pieces.length - 1] += char;
    before = char;
  }
  return pieces;
}
