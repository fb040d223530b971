// Writes a drawing as a standalone SVG file, with a heading above it.
// Untranslated file: its strings are SVG.

import { clippedTo, wrapped } from '../../language/text-width.ts';
import { languageNow } from '../../language/translate.ts';
import { attributesOf, PAINTS, type Drawing, type ChartMark } from './marks.ts';

export interface Heading {
  readonly title: string;
  readonly about: string;
}

const MARGIN = 32;
const TITLE_SIZE = 22;
const ABOUT_SIZE = 14;
const LINE = 20;
/** Always include Chinese fonts, because a title may be in Chinese regardless of the UI language. */
const FONTS =
  "Inter, Helvetica, Arial, 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', 'Source Han Sans SC', sans-serif";

/** Escapes text for XML. Control characters and lone surrogates become spaces, because XML cannot represent them. */
const escaped = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ')
    .replaceAll(/[&<>"]/g, (char) => `&#${char.codePointAt(0)};`);

const hyphenated = (name: string): string => name.replaceAll(/[A-Z]/g, '-$&').toLowerCase();

function elementText(mark: ChartMark): string {
  const attributes = Object.entries(attributesOf(mark, (paint) => PAINTS[paint]))
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${hyphenated(name)}="${escaped(String(value))}"`)
    .join(' ');
  return mark.kind === 'text'
    ? `<text ${attributes}>${escaped(mark.text)}</text>`
    : `<${mark.kind} ${attributes}/>`;
}

function headingMarks({ title, about }: Heading, width: number): ChartMark[] {
  const text = clippedTo(title, TITLE_SIZE, width, true);
  const lines = wrapped(about, ABOUT_SIZE, width).map((line, i): ChartMark => {
    const y = MARGIN + (i + 2) * LINE;
    return { kind: 'text', x: MARGIN, y, text: line, size: ABOUT_SIZE, fill: 'muted' };
  });
  const y = MARGIN + LINE / 2;
  return [
    { kind: 'text', x: MARGIN, y, text, size: TITLE_SIZE, fill: 'ink', isBold: true },
    ...lines,
  ];
}

export function svgText(drawing: Drawing, heading: Heading): string {
  const head = headingMarks(heading, drawing.width);
  const top = MARGIN + (head.length + 1) * LINE;
  const width = drawing.width + 2 * MARGIN;
  const height = top + drawing.height + MARGIN;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" lang="${languageNow().locale}" font-family="${FONTS}">`,
    `<title>${escaped(heading.title)}</title>`,
    `<desc>${escaped(heading.about)}</desc>`,
    elementText({ kind: 'rect', x: 0, y: 0, width, height, fill: 'paper' }),
    ...head.map(elementText),
    `<g transform="translate(${MARGIN},${top})">`,
    ...drawing.marks.map(elementText),
    '</g>',
    '</svg>\n',
  ].join('\n');
}
