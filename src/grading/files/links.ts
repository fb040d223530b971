// Finds Loom links in submitted text, even if they were wrapped, quoted, rewritten by an email scanner, or followed by
// punctuation. The fixed-length checksum marks the end of a link and confirms that it was reassembled correctly.

import { isCompleteBody } from '../../lab/recording/link-body.ts';
import { normalizeLines } from '../../lab/files/line-ends.ts';

export interface FoundLink {
  /** The query without the `?`, still percent-encoded. */
  readonly query: string;
  /** The URL fragment, such as `#m=1.…` or `#m=1.…&s=1.…`. Empty if the link was truncated before the `#`. */
  readonly fragment: string;
  /** True if this link merely repeats the previous link, as in an email's `text <target>`. */
  readonly isEcho: boolean;
}

/** Matches a line break and the next line's quote markers, unless that line starts a new URL. */
const WRAP = /\n[\s>|]*(?![\s>|]|https?:\/\/)/g;
const INVISIBLE = /[\u00AD\u200B-\u200F\u202A-\u202E\u2060-\u2069\uFEFF]/g;
/** Captures a link's query and the letter that starts its fragment, or else a Loom query that has no fragment. */
const LINK =
  /(?:\?((?:(?!https?:\/\/)[^<>#?\n]){0,2000}))?#([a-z])=(?=\s*\d|\s*$)|\?((?:challenge|scene|rev|by|hints|assignment)=[^\s"<>#?]*)/gi;

/** Matches the text between a link and its repetition in email, Markdown, HTML, Slack, BBCode and RTF. */
const ECHO =
  /^(?: {0,2}(?:< ?|\]?\(<? ?|\[ ?|"+>|[|\]])|"[^\n]{0,80}\\fldrslt[^\n]{0,200}?)(?:\S*= )?\S*$/;

export function findLinks(input: string): FoundLink[] {
  const lines = withoutQuotedPrintable(normalizeLines(input)).replace(INVISIBLE, '').split('\n');
  const joined = lines
    .map((line) => line.trimEnd())
    .join('\n')
    .replace(WRAP, '');
  const withAmpersands = joined.replace(/&(?:amp;)+|&#0*38;|\\u0026/gi, '&');
  const text = undoScanners(withAmpersands).replace(/\\(?=[_#&=.-])/g, '');
  const links: FoundLink[] = [];
  let end = 0;
  for (const match of text.matchAll(LINK)) {
    const [head, query = '', prefix, bareQuery = ''] = match;
    const start = match.index + head.length;
    const body = prefix === undefined ? { text: '', end: start } : bodiesAt(text, start);
    const fragment = prefix === undefined ? '' : `#${prefix.toLowerCase()}=${body.text}`;
    const between = text.slice(end, match.index);
    const isEcho = links.at(-1)?.fragment === fragment && ECHO.test(between);
    links.push({ query: query || bareQuery.replace(/[.,;:!)\]]+$/, ''), fragment, isEcho });
    end = body.end;
  }
  return links;
}

/** Returns the link's query and fragment, without the site's address. */
export const linkText = ({ query, fragment }: FoundLink): string =>
  `${query === '' ? '' : `?${query}`}${fragment}`;

interface Span {
  readonly text: string;
  readonly end: number;
}

/** Reads the encoded run in a link's fragment, plus the encoded challenge that may follow it after `&s=`. */
function bodiesAt(text: string, start: number): Span {
  const first = bodyAt(text, start);
  const [prefix] = /^&[a-z]=(?=\d+\.)/.exec(text.slice(first.end, first.end + 12)) ?? [];
  if (prefix === undefined) return first;
  const second = bodyAt(text, first.end + prefix.length);
  return { text: `${first.text}${prefix}${second.text}`, end: second.end };
}

/**
 * Reads a link's encoded payload and repairs common damage: line breaks that a text field turned into spaces (possibly
 * percent-encoded), and double hyphens that Word turned into a dash.
 */
function bodyAt(text: string, start: number): Span {
  const matchAtStart = (pattern: RegExp) => {
    pattern.lastIndex = start;
    return pattern.exec(text)?.[0] ?? '';
  };
  const spaced = matchAtStart(/[\d >]+\.[\w\s>%‐‑–—-]+\.(?:(?:[\s>]|%20|%0[AD])*[\da-f]){8}/iy);
  const tight = unescaped(spaced)
    .replace(/[\s>]|%20|%0[AD]/gi, '')
    .replace(/[‐‑]/g, '-')
    .replace(/[–—]/g, '--');
  const repaired = `${tight.slice(0, -8)}${tight.slice(-8).toLowerCase()}`;
  if (spaced !== '' && isCompleteBody(repaired))
    return { text: repaired, end: start + spaced.length };
  const rest = matchAtStart(/[\w-]*(?:\.[\w-]+){0,2}/y);
  return { text: rest, end: start + rest.length };
}

/** Decodes quoted-printable email source that was pasted without its headers. */
function withoutQuotedPrintable(text: string): string {
  const joined = text.replace(/=\n/g, '');
  if (!/#[a-z]=3D\d+\.|[?&]url=3Dhttp/.test(joined)) return text;
  return joined.replace(/=([0-7][\dA-F])/g, (_, hex: string) => charOf(hex));
}

const charOf = (hex: string): string => String.fromCharCode(Number.parseInt(hex, 16));

/** Undoes one round of percent-encoding. Spaces and non-ASCII bytes stay encoded until the student's name is parsed. */
const unescaped = (text: string): string =>
  text.replace(/%([2-7][\da-f])/gi, (all, hex: string) => (hex === '20' ? all : charOf(hex)));

/**
 * Unwraps URLs that email scanners have rewritten. Safe Links, Google and most others put the URL in a query parameter,
 * while Proofpoint has two encodings of its own.
 */
function undoScanners(scanned: string): string {
  let text = scanned
    .replace(
      /\/v2\/url\?u=([\w.-]+)/g,
      (_, code: string) => ` ${unescaped(code.replaceAll('_', '/').replaceAll('-', '%'))} `,
    )
    .replace(
      /\/v3\/__(\S{1,200000}?)__;[\w-]*!/g,
      (_, code: string) =>
        ` ${code
          .replace(/\*(?=[a-z]=\d+\.)/, '#')
          .replace(/\*(?=[\dA-F]{2})/g, '%')
          .replaceAll('*', '+')} `,
    );
  // Handle Google's redirects separately, because they do not percent-encode the colon and slashes.
  text = text.replace(/(?<=[?&]q=)https?:\/\/[^\s&"<>#]*/g, (address) => ` ${unescaped(address)}`);
  for (let round = 0; round < 3; round++)
    text = text.replace(/https?%(?:25)*3A[^\s&"<>]*/gi, (address) => ` ${unescaped(address)}`);
  // Some programs encode only the `#`.
  return text.replace(/%23([a-z])(?:=|%3D)(?=\d+\.)/gi, '#$1=');
}
