// Markdown helpers for the generated parts of the manual.

/** Generated Markdown, keyed by the name in its marker: `<!-- generated: NAME -->`. */
export type ManualParts = Readonly<Record<string, string>>;

export type MarkdownRow = readonly string[];

export const code = (text: string): string => `\`${text}\``;

export const codes = (texts: readonly string[]): string => texts.map(code).join(', ');

export const blocks = (...texts: readonly string[]): string =>
  texts.filter((text) => text !== '').join('\n\n');

export const fenced = (language: string, lines: readonly string[]): string =>
  [`\`\`\`${language}`, ...lines, '```'].join('\n');

export const table = (head: MarkdownRow, rows: readonly MarkdownRow[]): string =>
  [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

/** Formats a value in the largest unit that divides it evenly. `units` holds `[size, name]` pairs in descending order. */
function inUnits(value: number, units: readonly (readonly [number, string])[]): string {
  const [size, name] = units.find(([size]) => value >= size && value % size === 0) ?? [1, ''];
  return `${(value / size).toLocaleString('en-US')} ${name}`.trim();
}

export const countText = (count: number): string => inUnits(count, []);

export const bytesText = (bytes: number): string =>
  inUnits(
    bytes,
    ['TiB', 'GiB', 'MiB', 'KiB', 'B'].map((name, i) => [1024 ** (4 - i), name]),
  );

export const durationText = (ms: number): string =>
  inUnits(ms, [
    [3_600_000, 'h'],
    [60_000, 'min'],
    [1000, 's'],
    [1, 'ms'],
  ]);
