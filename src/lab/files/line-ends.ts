// Removes the differences between texts that come only from the program that saved or copied them.

/** Normalizes line endings, and strips a byte order mark, a DOS Ctrl-Z, and the Markdown fence that chat apps add. */
export function normalizeLines(text: string): string {
  const lines = text.replace(/^\uFEFF+/, '').replace(/\r\r?\n|\r/g, '\n');
  const content = lines.endsWith('\u001A') ? lines.slice(0, -1) : lines;
  // Leave an empty line in place of the opening fence, so that line numbers in errors still match the file.
  return /^```[\w-]*(\n[^]*\n)```\s*$/.exec(content)?.[1] ?? content;
}
