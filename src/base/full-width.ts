// Converts the full-width punctuation, letters and digits that Chinese input methods produce to ASCII.

/** Punctuation outside Unicode's block of full-width forms. `、` separates the items of a list. */
const OTHERS: Readonly<Record<string, string>> = {
  '。': '.',
  '、': ',',
  '《': '<',
  '》': '>',
  '【': '[',
  '】': ']',
  '￥': '$',
};

const FULL_WIDTH = /[！-～。、《》【】￥]/g;
/** The offset from an ASCII character to its full-width form. */
const SHIFT = 0xfee0;

/** Converts full-width characters to ASCII. The length is unchanged, so positions in the text remain valid. */
export const toHalfWidth = (text: string): string =>
  text.replace(
    FULL_WIDTH,
    (char) => OTHERS[char] ?? String.fromCharCode(char.charCodeAt(0) - SHIFT),
  );
