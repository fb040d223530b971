// Parses a page of the manual with markdown-it. Raw HTML is off, so everything in a page is escaped, and links that would
// run code are left as text.

import Slugger from 'github-slugger';
import MarkdownIt, { type Token } from 'markdown-it';
import { t } from '../../../language/translate.ts';
import { pictureHtml } from './pictures.ts';

export interface PageSection {
  /** The heading's anchor, generated as on GitHub so that links work both there and in Help. */
  readonly anchor: string;
  readonly heading: string;
  readonly level: number;
  /** The section's text without markup, up to the next heading. */
  text: string;
  /** The paths of the section's images, as written. */
  readonly images: string[];
}

export interface Page {
  /** The file name, such as `views.md`. */
  readonly name: string;
  readonly title: string;
  readonly sections: readonly PageSection[];
  /** The targets of the page's links, as written. */
  readonly links: readonly string[];
  readonly html: () => string;
}

/** Prefixes heading ids, so that they do not collide with those of the page behind the dialog. */
export const idOf = (anchor: string): string => `help-${anchor}`;

/** Resolves a link on the page `from`, or returns null if it leads outside the manual. */
export function linkTargetOf(href: string, from: string): string | null {
  if (href.startsWith('#')) return `${from}${href}`;
  return /^(?:\.\/|\.\.\/manual\/)?([\w-]+\.md(?:#.*)?)$/.exec(href)?.[1] ?? null;
}

const markdown = new MarkdownIt({ html: false });
const HTML_COMMENTS = / ?<!--.*-->$/gm;

const plainText = (token: Token | undefined): string =>
  (token?.children ?? [])
    .filter(({ type }) => type !== 'image')
    .map(({ type, content }) => (type.endsWith('break') ? ' ' : content))
    .join('');

const sourceOf = (image: Token | undefined): string => String(image?.attrGet('src'));

markdown.renderer.rules['image'] = (tokens, i) =>
  pictureHtml(sourceOf(tokens[i]), markdown.utils.escapeHtml(plainText(tokens[i])));

/** `anchors`, if given, override the anchors derived from the headings. */
export function readPage(name: string, source: string, anchors: readonly string[] = []): Page {
  const tokens = markdown.parse(source.replace(HTML_COMMENTS, ''), {});
  const slugger = new Slugger();
  const sections: PageSection[] = [];
  const links: string[] = [];
  let columns: string[] = [];
  let column = 0;
  for (const [i, token] of tokens.entries()) {
    const section = sections.at(-1);
    if (token.type === 'heading_open') {
      const heading = plainText(tokens[i + 1]);
      const anchor = anchors[sections.length] ?? slugger.slug(heading);
      sections.push({ anchor, heading, level: Number(token.tag[1]), text: '', images: [] });
      token.attrSet('id', idOf(anchor));
    } else if (section && token.content !== '' && tokens[i - 1]?.type !== 'heading_open') {
      section.text += `${token.type === 'inline' ? plainText(token) : token.content} `;
    }
    if (section && /^(?:td|th|list_item)_close$/.test(token.type)) section.text += '· ';
    // Demote headings by two levels, so that they nest under the dialog's h2 title.
    if (token.type.startsWith('heading_')) token.tag = `h${Math.min(6, Number(token.tag[1]) + 2)}`;
    // Label each cell with its column, because phones show table rows as lists.
    if (token.type === 'table_open') columns = [];
    if (token.type === 'tr_open') column = 0;
    if (token.type === 'th_open') columns.push(plainText(tokens[i + 1]));
    if (token.type === 'td_open') token.attrSet('data-column', columns[column++] ?? '');
    const inline = token.children ?? [];
    links.push(...routeLinks(inline, name));
    section?.images.push(...inline.filter(({ type }) => type === 'image').map(sourceOf));
  }
  const html = () => markdown.renderer.render(tokens, markdown.options, {});
  return { name, title: sections[0]?.heading ?? name, sections, links, html };
}

/** Makes manual links open in Help and web links in a new tab. Source links become text with a tooltip. Returns the hrefs. */
function routeLinks(inline: readonly Token[], page: string): string[] {
  return inline.flatMap((token, i) => {
    if (token.type !== 'link_open') return [];
    const href = String(token.attrGet('href'));
    const place = linkTargetOf(href, page);
    if (place !== null) {
      token.attrs = [
        ['href', `#/${place}`],
        ['data-place', decodeURI(place)],
      ];
    } else if (/^[a-z]+:/.test(href)) {
      token.attrs = [
        ['href', href],
        ['target', '_blank'],
        ['rel', 'noreferrer'],
      ];
    } else {
      const path = new URL(href, 'file:///src/manual/').pathname.slice(1);
      token.attrs = [
        ['class', 'markdown-source'],
        ['title', t('In Loom’s source: {path}', { path })],
      ];
      const close = inline.slice(i).find(({ type }) => type === 'link_close');
      for (const each of [token, close]) if (each) each.tag = 'span';
    }
    return [href];
  });
}
