// Turns a part of the page into an SVG file that needs neither the page's style sheets nor a browser. Drawings are copied with
// their computed styles, HTML becomes rectangles and text, and a canvas becomes an embedded image.
// The file includes its fonts, but no controls, shadows or gradients.
// Untranslated file: it writes selectors and CSS.

import { unbreakablePieces } from '../../language/line-breaks.ts';

const SVG = 'http://www.w3.org/2000/svg';

const INHERITED = [
  'fill',
  'fill-opacity',
  'fill-rule',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-dashoffset',
  'stroke-linecap',
  'stroke-linejoin',
  'paint-order',
  'font-family',
  'font-size',
  'font-weight',
  'font-style',
  'letter-spacing',
  'text-anchor',
  'dominant-baseline',
  'visibility',
  'marker-start',
  'marker-end',
];

/** The non-inherited CSS properties and their defaults, which can be left out of the file. */
const NOT_INHERITED: Readonly<Record<string, string>> = {
  opacity: '1',
  'clip-path': 'none',
  'text-decoration-line': 'none',
  'stop-color': 'rgb(0, 0, 0)',
};

/** Controls are omitted, because they would do nothing in a file. */
const OMITTED = '.button, select, input, style, script, title';

type Attributes = Readonly<Record<string, string | number>>;

function add(parent: Element, tag: string, attributes: Attributes = {}): SVGElement {
  const element = document.createElementNS(SVG, tag);
  for (const [name, value] of Object.entries(attributes))
    element.setAttribute(name, `${typeof value === 'number' ? +value.toFixed(2) : value}`);
  parent.append(element);
  return element;
}

/** Keys can contain control characters, most of which XML does not allow. */
const xmlText = (text: string): string =>
  text.replace(/[^\P{Cc}\t\n]|[\ufffe\uffff]|\p{Cs}/gu, '\ufffd');

const matrixText = ({ a, b, c, d, e, f }: DOMMatrix): string =>
  `matrix(${[a, b, c, d, e, f].map((value) => +value.toFixed(4)).join(' ')})`;

const boxOf = ({ x, y, width, height }: DOMRect): Attributes => ({ x, y, width, height });

const isTransparent = (color: string): boolean => /^rgba\(.*, 0\)$|\/ 0\)$/.test(color);

let colorCanvas: CanvasRenderingContext2D | null = null;

/** Converts a computed style value for export. Mixed colors become `rgba()`, which drawing programs understand. */
function plainValue(value: string): string {
  if (!/^(color|oklab|oklch)\(/.test(value))
    return value.replace(/^url\("?[^#]*(#[^")]*)"?\)/, 'url($1)');
  colorCanvas ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true })!;
  colorCanvas.clearRect(0, 0, 1, 1);
  colorCanvas.fillStyle = value;
  colorCanvas.fillRect(0, 0, 1, 1);
  const [r, g, b, alpha = 0] = colorCanvas.getImageData(0, 0, 1, 1).data;
  return `rgba(${r}, ${g}, ${b}, ${+(alpha / 255).toFixed(3)})`;
}

/** Copies an SVG element with its computed styles, omitting those that it inherits from `outer`. */
function copyShape(shape: Element, parent: Element, outer: CSSStyleDeclaration | null): void {
  const style = getComputedStyle(shape);
  if (style.display === 'none' || style.opacity === '0' || shape.matches(OMITTED)) return;
  if (shape instanceof SVGForeignObjectElement) {
    // Invert the surrounding transforms, because HTML content is measured in screen coordinates.
    const inverse = DOMMatrix.fromMatrix(shape.getScreenCTM() ?? undefined).inverse();
    const group = add(parent, 'g', { transform: matrixText(inverse) });
    for (const child of shape.children) copyElement(child, group);
    return;
  }
  const isRoot = shape instanceof SVGSVGElement;
  const copy = add(parent, isRoot ? 'g' : shape.localName);
  for (const { name, value } of isRoot ? [] : shape.attributes)
    if (
      !/^(class|style|role|tabindex|transform|aria-.*|data-.*)$/.test(name) &&
      !INHERITED.includes(name)
    )
      copy.setAttribute(name, xmlText(value));
  for (const name of [...INHERITED, ...Object.keys(NOT_INHERITED)]) {
    const value = style.getPropertyValue(name);
    if (value !== (NOT_INHERITED[name] ?? outer?.getPropertyValue(name)))
      copy.setAttribute(name.replace(/-line$/, ''), plainValue(value));
  }
  const matrix = shape instanceof SVGGraphicsElement ? shape.getScreenCTM() : null;
  const outerMatrix =
    outer === null ? new DOMMatrix() : (shape.parentNode as SVGGraphicsElement).getScreenCTM?.();
  if (matrix && outerMatrix) {
    const transform = matrixText(DOMMatrix.fromMatrix(outerMatrix).inverse().multiply(matrix));
    if (transform !== 'matrix(1 0 0 1 0 0)') copy.setAttribute('transform', transform);
  } else if (shape.hasAttribute('transform'))
    copy.setAttribute('transform', shape.getAttribute('transform')!);
  for (const child of shape.childNodes)
    if (child instanceof Text) copy.append(xmlText(child.data));
    else if (child instanceof Element) copyShape(child, copy, style);
}

/** Returns the font's numeral settings as inline CSS, because SVG has no attribute for them. */
const digitStyleOf = (style: CSSStyleDeclaration): string =>
  `font-variant-numeric: ${style.fontVariantNumeric}; font-feature-settings: ${style.fontFeatureSettings}`;

/** Splits a text into the pieces that the browser never breaks, each with its offset. */
function piecesOf(text: string): { word: string; index: number }[] {
  return [...text.matchAll(/[^\s-]*-|[^\s-]+/g)].flatMap((found) => {
    let end = found.index;
    return unbreakablePieces(found[0]).map((word) => {
      end += word.length;
      return { word, index: end - word.length };
    });
  });
}

/** Adds one `text` element for each line, at the position where the browser laid it out. */
function copyText(node: Text, parent: Element, style: CSSStyleDeclaration, scale: number): void {
  const range = document.createRange();
  const lines: { text: string; box: DOMRect; right: number }[] = [];
  for (const { word, index } of piecesOf(node.data)) {
    range.setStart(node, index);
    range.setEnd(node, index + word.length);
    const box = range.getClientRects()[0];
    const line = lines.at(-1);
    if (box === undefined) continue;
    if (line === undefined || Math.abs(line.box.y - box.y) > 2)
      lines.push({ text: word, box, right: box.right });
    else {
      line.text += /\s/.test(node.data.charAt(index - 1)) ? ` ${word}` : word;
      line.right = box.right;
    }
  }
  const size = Number.parseFloat(style.fontSize) * scale;
  for (const { text, box, right } of lines)
    add(parent, 'text', {
      x: box.x,
      textLength: right - box.x,
      // In Loom's fonts, the baseline lies this far below the middle of a line.
      y: box.y + box.height / 2 + 0.36 * size,
      fill: plainValue(style.color),
      'font-family': style.fontFamily,
      'font-size': size,
      'font-weight': style.fontWeight,
      style: digitStyleOf(style),
      ...(style.textDecorationLine !== 'none' && { 'text-decoration': style.textDecorationLine }),
    }).append(xmlText(text));
}

function copyBox(box: DOMRect, parent: Element, style: CSSStyleDeclaration, scale: number): void {
  const length = (name: string): number => Number.parseFloat(style.getPropertyValue(name)) * scale;
  const radius = style.borderTopLeftRadius.endsWith('%')
    ? Infinity
    : length('border-top-left-radius');
  const rx = Math.min(radius, box.width / 2, box.height / 2);
  if (!isTransparent(style.backgroundColor))
    add(parent, 'rect', { ...boxOf(box), rx, fill: plainValue(style.backgroundColor) });
  const { left, top, right, bottom } = box;
  const sides = Object.entries({
    top: `M${left} ${top}H${right}`,
    right: `M${right} ${top}V${bottom}`,
    bottom: `M${left} ${bottom}H${right}`,
    left: `M${left} ${top}V${bottom}`,
  }).flatMap(([side, d]) => {
    const width = length(`border-${side}-width`);
    const color = style.getPropertyValue(`border-${side}-color`);
    const dashes = style.getPropertyValue(`border-${side}-style`) === 'solid' ? 'none' : '4 3';
    const pen = {
      fill: 'none',
      stroke: plainValue(color),
      'stroke-width': width,
      'stroke-dasharray': dashes,
    };
    return width > 0 && !isTransparent(color) ? [{ d, pen }] : [];
  });
  if (sides.length === 4) add(parent, 'rect', { ...boxOf(box), rx, ...sides[0]!.pen });
  else for (const { d, pen } of sides) add(parent, 'path', { d, ...pen });
}

/** Roughly the order in which a browser paints siblings. A plain container is painted with its positioned children. */
function layerOf(node: Node): number {
  if (!(node instanceof HTMLElement || node instanceof SVGSVGElement)) return 0;
  const { position, zIndex } = getComputedStyle(node);
  if (position !== 'static') return 0.5 + (Number(zIndex) || 0);
  return node instanceof HTMLElement ? Math.max(0, ...Array.from(node.children, layerOf)) : 0;
}

let clipCount = 0;

function copyElement(element: Element, parent: Element): void {
  if (element instanceof SVGSVGElement) return copyShape(element, parent, null);
  const style = getComputedStyle(element);
  if (!(element instanceof HTMLElement) || element.matches(OMITTED)) return;
  // Skip hidden elements, including screen-reader-only content, which is marked by this clip path.
  if (style.display === 'none' || style.opacity === '0' || style.clipPath === 'inset(50%)') return;
  const box = element.getBoundingClientRect();
  // The scale that CSS transforms apply to the element, rounded to 0.05. A tiny element is assumed to be unscaled.
  const scale =
    element.offsetWidth > 8 ? Math.round((20 * box.width) / element.offsetWidth) / 20 : 1;
  const isVisible = style.visibility === 'visible';
  let group = style.opacity === '1' ? parent : add(parent, 'g', { opacity: style.opacity });
  if (isVisible) copyBox(box, group, style, scale);
  if (element instanceof HTMLCanvasElement && element.width > 0)
    add(group, 'image', { ...boxOf(box), href: element.toDataURL() });
  const overflows =
    element.scrollWidth > element.clientWidth || element.scrollHeight > element.clientHeight;
  if (overflows && style.overflow !== 'visible') {
    const id = `clip-${++clipCount}`;
    add(add(group, 'clipPath', { id }), 'rect', boxOf(box));
    group = add(group, 'g', { 'clip-path': `url(#${id})` });
  }
  for (const child of [...element.childNodes].toSorted((a, b) => layerOf(a) - layerOf(b)))
    if (child instanceof Element) copyElement(child, group);
    else if (child instanceof Text && isVisible) copyText(child, group, style, scale);
}

/** Embeds the fonts that the picture uses as data URLs. Otherwise it would fall back to the viewer's fonts. */
async function fontsFor(picture: string): Promise<string> {
  const faces = [...document.styleSheets].flatMap((sheet) =>
    [...sheet.cssRules]
      .filter((rule) => rule instanceof CSSFontFaceRule)
      .filter(({ style }) =>
        picture.includes(style.getPropertyValue('font-family').replaceAll('"', '')),
      )
      .map(async ({ cssText }) => {
        const address = /url\("?([^")]+)/.exec(cssText)?.[1] ?? '';
        const response = await fetch(new URL(address, sheet.href ?? document.baseURI));
        if (!response.ok) return '';
        const bytes = Array.from(new Uint8Array(await response.arrayBuffer()), (byte) =>
          String.fromCharCode(byte),
        );
        return cssText.replace(address, `data:font/woff2;base64,${btoa(bytes.join(''))}`);
      }),
  );
  return (await Promise.all(faces.map((face) => face.catch(() => '')))).join('\n');
}

export async function svgOf(part: Element, title: string): Promise<string> {
  const box = part.getBoundingClientRect();
  const svg = add(document.createElement('div'), 'svg', {
    width: box.width,
    height: box.height,
    lang: document.documentElement.lang,
    viewBox: `${box.x} ${box.y} ${box.width} ${box.height}`,
  });
  add(svg, 'title').append(xmlText(title));
  const sheet = add(svg, 'style');
  add(svg, 'rect', { ...boxOf(box), fill: getComputedStyle(part).getPropertyValue('--paper') });
  clipCount = 0;
  copyElement(part, svg);
  // Copy in the fill patterns that the picture uses, because they are defined elsewhere on the page.
  const used = new Set(
    Array.from(svg.outerHTML.matchAll(/url\(#([\w-]+)\)/g), ([, id]) => `#${id}`),
  );
  for (const id of used) {
    const shared = svg.querySelector(id) === null ? document.querySelector(id) : null;
    if (shared !== null) copyShape(shared, add(svg, 'defs'), null);
  }
  const digitRule = `text { ${digitStyleOf(getComputedStyle(part))} }`;
  sheet.append(`${await fontsFor(svg.outerHTML)}\n${digitRule}`);
  return `${new XMLSerializer().serializeToString(svg)}\n`;
}
