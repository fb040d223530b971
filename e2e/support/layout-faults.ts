// Detects layout problems by measuring the page. Playwright sends `layoutFaults` to the browser as text, so it cannot
// reference anything outside its own body.

export type LayoutFaultKind =
  | 'overlapping cards'
  | 'clipped text'
  | 'hidden control'
  | 'cut by the panel'
  | 'missing cluster';

export interface LayoutFault {
  readonly kind: LayoutFaultKind;
  readonly what: string;
}

/** Lists the layout problems on the current page. `panel` selects an open panel, which must cut through nothing. */
export function layoutFaults(panel?: string): LayoutFault[] {
  type Rect = Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'>;
  const CARDS = `.region-box, .replica-card, .actor`;
  const CONTROLS = 'button, a[href], input, select, summary, [role=button], [role=slider]';
  /** The buttons that advance a lesson. They must be visible without scrolling. */
  const NEXT_BUTTONS = '.lesson-show, .lesson-turns button';
  const PICTURES =
    '.picture-frame, .cluster-picture, .program-phone, .st, .trace, .inside, .steps-view';
  const SMALLEST_STAGE = { width: 280, height: 200 };

  const all = (selector: string) => [...document.querySelectorAll(selector)].filter(isDrawn);
  const isDrawn = (element: Element) =>
    element.checkVisibility({ visibilityProperty: true }) &&
    // Chromium still reports an element as visible inside an SVG group that is not displayed.
    element.closest('.unseen, defs, title, g[style*="display: none"]') === null &&
    !styleOf(element.closest('.lesson-words') ?? element).clipPath.startsWith('inset(50%') &&
    !styleOf(element).clipPath.startsWith('inset(50%') &&
    styleOf(element).opacity !== '0';
  const styleOf = (element: Element) => getComputedStyle(element);
  const boxOf = (element: Element): Rect => element.getBoundingClientRect();
  const width = (box: Rect) => box.right - box.left;
  const height = (box: Rect) => box.bottom - box.top;
  const shared = (a: Rect, b: Rect): Rect => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const overlap = (a: Rect, b: Rect) => width(shared(a, b)) > 1.5 && height(shared(a, b)) > 1.5;
  const nameOf = (element: Element) => {
    const named = element.matches('rect') ? (element.parentElement ?? element) : element;
    const words = (named.getAttribute('aria-label') ?? named.textContent).trim().slice(0, 32);
    return `${named.classList[0] ?? named.tagName} “${words}”`;
  };
  const pairs = <T>(items: readonly T[]) =>
    items.flatMap((a, i) => items.slice(i + 1).map((b) => [a, b] as const));

  interface Clip {
    readonly by: Element;
    readonly box: Rect;
    readonly x: string;
    readonly y: string;
  }
  let clips = new Map<Element, Clip[]>();
  const scrolls = (overflow: string) => overflow === 'auto' || overflow === 'scroll';

  /** The ancestors that clip or scroll this element's contents, innermost first. The window comes last. */
  function clipsOf(element: Element | null): Clip[] {
    if (element === null || element === document.body) {
      const box = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
      return [{ by: document.body, box, x: 'hidden', y: 'hidden' }];
    }
    const known = clips.get(element);
    if (known !== undefined) return known;
    const { overflowX: x, overflowY: y, position, textOverflow, display } = styleOf(element);
    const outer = clipsOf(position === 'fixed' ? null : element.parentElement);
    // Treat an ellipsis as scrollable overflow, because it also tells the user that there is more text.
    const own = {
      by: element,
      box: boxOf(element),
      x: textOverflow === 'ellipsis' ? 'auto' : x,
      y,
    };
    const found =
      (x === 'visible' && y === 'visible') || display === 'contents' ? outer : [own, ...outer];
    clips.set(element, found);
    return found;
  }

  /** Returns the ancestor, if any, that clips this box in a way that scrolling cannot fix. */
  function clippedBy(box: Rect, within: Element | null): Element | undefined {
    let { left, top, right, bottom } = box;
    for (const { by, box: edge, x, y } of clipsOf(within)) {
      if (scrolls(x)) {
        const across = Math.min(right - left, width(edge));
        left = Math.max(edge.left, Math.min(left, edge.right - across));
        right = left + across;
      } else if (x !== 'visible' && (left < edge.left - 1.5 || right > edge.right + 1.5)) return by;
      if (scrolls(y)) {
        if (height(edge) < Math.min(bottom - top, 40) - 1.5) return by;
        top = edge.top;
        bottom = edge.bottom;
      } else if (y !== 'visible' && (top < edge.top - 1.5 || bottom > edge.bottom + 1.5)) return by;
    }
    return undefined;
  }

  const seenPart = (box: Rect, within: Element | null) =>
    clipsOf(within).reduce((seen, clip) => shared(seen, clip.box), box);

  function overlappingCards(): string[] {
    const cards = all(CARDS).map((card) => ({
      card,
      box: seenPart(boxOf(card), card.parentElement),
    }));
    return pairs(cards)
      .filter(([a, b]) => overlap(a.box, b.box))
      .map(([a, b]) => `${nameOf(a.card)} and ${nameOf(b.card)}`);
  }

  /** Every line of text, without the empty space above and below its letters. */
  function linesOfText(): { owner: Element; box: Rect; words: string }[] {
    const lines = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const owner = node.parentElement;
      const words = node.textContent?.trim().slice(0, 32) ?? '';
      if (owner === null || words === '' || !isDrawn(owner)) continue;
      range.selectNodeContents(node);
      for (const { left, top, right, bottom } of range.getClientRects()) {
        const air = (bottom - top) * 0.2;
        const box = { left, right, top: top + air, bottom: bottom - air };
        if (right > left)
          lines.push({ owner, box, words: `${nameOf(owner).split(' ')[0]} “${words}”` });
      }
    }
    return lines;
  }

  /** Counts sticky elements among `element` and its ancestors. Text may scroll under an element with a higher count. */
  function stickiness(element: Element | null): number {
    if (element === null) return 0;
    return Number(styleOf(element).position === 'sticky') + stickiness(element.parentElement);
  }

  function clippedText(): string[] {
    const lines = linesOfText();
    const cut = lines.flatMap(({ owner, box, words }) => {
      const by = clippedBy(box, owner);
      // A step's note is left out on purpose when it has no room, and the row's tooltip has it.
      if (by?.classList.contains('step-note')) return [];
      if (by !== undefined) return `${words} is cut off by ${by.classList[0] ?? by.tagName}`;
      const card = owner.closest('.replica-card, .actor, .button, .big-button, .answer');
      const edge = boxOf(card ?? document.body);
      const seen = seenPart(box, owner);
      const leaves = seen.left < edge.left - 1.5 || seen.right > edge.right + 1.5;
      return leaves ? `${words} leaves its box` : [];
    });
    const seen = lines
      .map((line) => ({ ...line, box: seenPart(line.box, line.owner) }))
      .filter(({ box }) => width(box) > 0 && height(box) > 0);
    const piled = pairs(seen)
      .filter(([a, b]) => overlap(a.box, b.box) && stickiness(a.owner) === stickiness(b.owner))
      // Skip a line that overlaps itself. The browser reports two boxes for a truncated line: the full and the visible
      // one.
      .filter(([a, b]) => a.owner !== b.owner || a.words !== b.words)
      .map(([a, b]) => `${a.words} runs into ${b.words}`);
    const covered = all('.button, .referee').flatMap((cover) => {
      const area = seenPart(boxOf(cover), cover.parentElement);
      return seen
        .filter(({ owner, box }) => overlap(box, area) && !cover.contains(owner))
        .filter(({ owner }) => stickiness(owner) === stickiness(cover))
        .map(({ words }) => `${words} runs into ${nameOf(cover)}`);
    });
    return [...cut, ...piled, ...covered];
  }

  /** Returns the element that covers this one at its center or near either end. Overlaps within a drawing are ignored. */
  function coverOf(element: Element): Element | undefined {
    const box = seenPart(boxOf(element), element.parentElement);
    if (width(box) <= 0 || height(box) <= 0) return element.parentElement ?? element;
    const own = element.closest(`${PICTURES}, .deck-timeline, svg, label`) ?? element;
    const whole =
      element.closest('.stage') !== null && own !== element ? element.closest('.stage') : own;
    return [0.5, 0.15, 0.85]
      .map((at) => document.elementFromPoint(box.left + width(box) * at, box.top + height(box) / 2))
      .find((top): top is Element => {
        if (top === null || top.contains(element) || element.contains(top)) return false;
        const isDrawing =
          top instanceof SVGElement ||
          element instanceof SVGElement ||
          own.matches('label, .deck-timeline');
        return !(isDrawing && whole?.contains(top) === true && top.closest('.button') === null);
      });
  }

  /** Like `coverOf`, but first scrolls the element into view as far as a user could. */
  function coverAfterScrolling(element: Element): Element | undefined {
    if (coverOf(element) === undefined) return undefined;
    const panels = clipsOf(element.parentElement).filter(({ x, y }) => scrolls(x) || scrolls(y));
    const before = panels.map(({ by }) => ({ by, left: by.scrollLeft, top: by.scrollTop }));
    for (const { by, x, y } of panels) {
      const box = boxOf(element);
      const edge = boxOf(by);
      if (scrolls(x)) by.scrollLeft += (box.left + box.right - edge.left - edge.right) / 2;
      if (scrolls(y)) by.scrollTop += (box.top + box.bottom - edge.top - edge.bottom) / 2;
    }
    const unscrolled = clips;
    clips = new Map();
    // Clear `data-covered` manually. The page clears it on scroll, but that event fires only after this function returns.
    const isLifted =
      element.hasAttribute('data-covered') && before.some(({ by, top }) => by.scrollTop !== top);
    if (isLifted) element.removeAttribute('data-covered');
    const cover = coverOf(element);
    if (isLifted) element.setAttribute('data-covered', '');
    clips = unscrolled;
    for (const { by, left, top } of before) by.scrollTo({ left, top, behavior: 'instant' });
    return cover;
  }

  function hiddenControls(): string[] {
    return all(CONTROLS).flatMap((control) => {
      const box = boxOf(control);
      // Skip controls without a usable box: network links are thin lines, and inline terms may wrap across two lines.
      if (width(box) < 2 || height(box) < 2 || control.getClientRects().length > 1) return [];
      // For SVG controls and sliders, check only the center, because the hit area is larger than the visible shape.
      const x = (box.left + box.right) / 2;
      const y = (box.top + box.bottom) / 2;
      const isLoose = control instanceof SVGElement || control.matches('[role=slider]');
      const core = isLoose ? { left: x, right: x, top: y, bottom: y } : box;
      const by = clippedBy(core, control.parentElement);
      if (by !== undefined)
        return `${nameOf(control)} is cut off by ${by.classList[0] ?? by.tagName}`;
      const mustShow = control.matches(NEXT_BUTTONS);
      if (mustShow && height(seenPart(box, control.parentElement)) < height(box) - 1.5)
        return `${nameOf(control)} needs scrolling`;
      const cover = mustShow ? coverOf(control) : coverAfterScrolling(control);
      return cover === undefined ? [] : `${nameOf(control)} is covered by ${nameOf(cover)}`;
    });
  }

  /**
   * Finds the text and controls of which the panel leaves only a part, by lying on them or by ending their scrolling box.
   * A picture may scroll, so only its overlaps count.
   */
  function cutByPanel(): string[] {
    const items = [
      ...linesOfText(),
      ...all(CONTROLS)
        .filter((control) => control instanceof HTMLElement)
        .map((owner) => ({ owner, box: boxOf(owner), words: nameOf(owner) })),
    ];
    return (panel === undefined ? [] : all(panel)).flatMap((cover) => {
      const area = boxOf(cover);
      const reach = {
        left: area.left,
        right: area.right,
        top: area.top - 4,
        bottom: area.bottom + 4,
      };
      return items
        .filter(({ owner, box }) => {
          const seen = seenPart(box, owner);
          if (cover.contains(owner) || width(seen) <= 0 || height(seen) <= 1.5) return false;
          const isPartial = height(seen) < height(box) - 1.5 && owner.closest('.stage') === null;
          return overlap(seen, isPartial ? reach : area);
        })
        .map(({ words }) => words);
    });
  }

  function missingCluster(): string[] {
    const [stage] = all('.stage, .both-designs');
    if (stage === undefined || !all(PICTURES).some((picture) => stage.contains(picture)))
      return ['There is no picture'];
    const box = seenPart(boxOf(stage), stage.parentElement);
    if (width(box) < SMALLEST_STAGE.width || height(box) < SMALLEST_STAGE.height)
      return [
        `The picture has only ${Math.round(width(box))} by ${Math.round(height(box))} pixels`,
      ];
    const middle = document.elementFromPoint(
      (box.left + box.right) / 2,
      (box.top + box.bottom) / 2,
    );
    if (middle !== null && !stage.contains(middle)) return [`${nameOf(middle)} covers the picture`];
    return all(CARDS).flatMap((card) => {
      if (clippedBy(boxOf(card), card.parentElement)) return `${nameOf(card)} is cut off`;
      const cover = coverAfterScrolling(card);
      return cover && !stage.contains(cover) ? `${nameOf(cover)} covers ${nameOf(card)}` : [];
    });
  }

  const checks: Record<LayoutFaultKind, () => string[]> = {
    'overlapping cards': overlappingCards,
    'clipped text': clippedText,
    'hidden control': hiddenControls,
    'cut by the panel': cutByPanel,
    'missing cluster': missingCluster,
  };
  return Object.entries(checks).flatMap(([kind, check]) =>
    [...new Set(check())].map((what) => ({ kind: kind as LayoutFaultKind, what })),
  );
}
