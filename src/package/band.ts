// The band below a demo's picture, which holds all of its words: the script's caption, or else a copy of Loom's own text.

/** The band's height in pixels. Loom's ordinary page keeps its own text, so a low band is enough for the captions. */
export const BAND_HEIGHT = { large: 136, ordinary: 88 };

export const BAND_HTML = '<footer><section><p></p><div></div></section></footer>';

/** Text that is too long at the smallest size overflows into further columns, which are shown as pages. */
export const BAND_STYLE = `
  footer { box-sizing: border-box; height: var(--band); padding: 4px 40px 10px; overflow: hidden;
      font: 500 26px/1.2 'Inter Variable', system-ui, sans-serif; text-align: center; overflow-wrap: anywhere }
  section { height: 100%; align-content: center; overflow: hidden }
  section[data-paged] { columns: 1; column-gap: 0; column-fill: auto; align-content: start }
  footer :is(p, b, span) { display: block; margin: 0; font: inherit; color: inherit; text-wrap: balance }
  footer :is(p, b, span:only-child) { font-weight: 600 }
  footer b { font-weight: 700 }
  footer b ~ span { font-size: max(22px, 0.75em); color: var(--ink2) }
  footer span[data-option] { display: inline-block; margin-inline: 0.7em }
  footer .mark-chip { padding: 0; border: 0; box-shadow: 0 0 0 0.06em var(--tone); font: inherit; white-space: normal }
  footer p:not(:empty) + div { display: none }`;

export interface Band {
  /** Shows a caption, or Loom's own text if `words` is empty. */
  write(words: string): Promise<void>;
  /** Leaves out the sentence below Loom's headline, which changes too often to read while time runs. */
  setBrief(isBrief: boolean): void;
  /** Shows a page of the text, and returns how many there are. */
  turnTo(page: number): number;
}

export type WithBand = Window & { band?: Band };

/** Runs in the wrapper page. `source` selects the element in Loom's frame whose text is copied. */
export async function installBand(source: string): Promise<void> {
  const SIZES = [44, 40, 36, 32, 29, 26, 24, 22];
  const loom = frames[0]!.document;
  const section = document.querySelector('section')!;
  const caption = section.querySelector('p')!;
  const copy = section.querySelector('div')!;
  let isBrief = false;
  let copied = '';

  const fit = (): void => {
    const fits = (size: number): boolean => {
      section.style.fontSize = `${size}px`;
      return caption.offsetHeight + copy.offsetHeight <= section.clientHeight;
    };
    section.removeAttribute('data-paged');
    section.toggleAttribute('data-paged', !SIZES.some(fits));
    section.scrollLeft = 0;
  };
  const lineOf = (part: Element): HTMLElement => {
    const line = document.createElement(/^H\d$/.test(part.tagName) ? 'b' : 'span');
    const option = part.querySelector('.present-option');
    line.toggleAttribute('data-option', option !== null);
    // Copy nodes instead of markup, so that an author's text stays text.
    line.append(...[...(option ?? part).childNodes].map((node) => document.importNode(node, true)));
    return line;
  };
  const follow = (): void => {
    const words = loom.querySelector(source);
    const all = [...(words?.querySelectorAll('h1, h2, p') ?? [])];
    const isCut = isBrief && words?.closest('[data-phase]') === null;
    const parts = (isCut ? all.slice(0, 1) : all).filter((part) => part.textContent !== '');
    const markup = parts.map((part) => part.outerHTML).join('');
    if (markup === copied) return;
    copied = markup;
    copy.replaceChildren(...parts.map(lineOf));
    if (caption.textContent === '') fit();
  };

  (window as WithBand).band = {
    async write(words) {
      await document.fonts.load('1em "Inter Variable"', words);
      caption.textContent = words;
      fit();
    },
    setBrief(is) {
      isBrief = is;
      follow();
    },
    turnTo(page) {
      section.scrollLeft = page * section.clientWidth;
      return Math.max(1, Math.round(section.scrollWidth / section.clientWidth));
    },
  };
  await document.fonts.load('1em "Inter Variable"');
  document.fonts.addEventListener('loadingdone', fit);
  const changes = { childList: true, subtree: true, characterData: true };
  new MutationObserver(follow).observe(loom.body, { ...changes, attributeFilter: ['data-tone'] });
  follow();
}
