// A Chinese input method types its own forms of punctuation, and sometimes of letters and digits. These are their ASCII twins.

/** What the same keys give, apart from the block of full-width forms. `、` separates the items of a list. */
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
/** The block of full-width forms repeats ASCII at this distance. */
const SHIFT = 0xfee0;

/** Has the same length, so places in it stay true. */
export const narrowed = (text: string): string =>
  text.replace(
    FULL_WIDTH,
    (char) => OTHERS[char] ?? String.fromCharCode(char.charCodeAt(0) - SHIFT),
  );
