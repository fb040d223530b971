// Renders the legend: first the symbols now in the picture, then all symbols. Hovering over one fades the others.

import { useEffect, useState, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { Icon } from '../../components/icon.tsx';
import { PanelFrame } from '../job-frame/panel-frame.tsx';
import { markGroups, type LegendMark } from './legend-marks.tsx';
import { poll } from '../../clock/timers.ts';
import { wallClock } from '../../clock/wall-clock.ts';

const PICTURE = '.bench-picture';
const POLL_MS = 250;
/** How long a message's symbol stays in the legend after the message is gone, so that the list does not flicker. */
const LINGER_MS = 4000;

/** Returns the `data-mark` names of the symbols currently drawn. It queries the DOM, so it works for every view. */
function useMarksDrawn(): readonly string[] {
  const [names, setNames] = useState<readonly string[]>([]);
  useEffect(() => {
    const keptUntil = new Map<string, number>();
    const scan = (): void => {
      const now = wallClock.now();
      const seen = new Set<string>();
      for (const element of document.querySelectorAll(`${PICTURE} [data-mark]`)) {
        const name = element.getAttribute('data-mark') ?? '';
        const until = element.matches('[data-message]') ? now + LINGER_MS : 0;
        keptUntil.set(name, Math.max(keptUntil.get(name) ?? 0, until));
        seen.add(name);
      }
      const drawn = [...keptUntil]
        .filter(([name, until]) => seen.has(name) || until > now)
        .map(([name]) => name);
      setNames((old) => (old.join() === drawn.join() ? old : drawn));
    };
    scan();
    return poll(POLL_MS, scan);
  }, []);
  return names;
}

/** Returns the `data-mark` name of the symbol under the pointer. */
function useMarkUnderPointer(): string | null {
  const [hovered, setHovered] = useState<string | null>(null);
  useEffect(() => {
    const onPointerOver = ({ target }: PointerEvent): void => {
      const mark = target instanceof Element ? target.closest('[data-mark]') : null;
      setHovered(mark?.getAttribute('data-mark') ?? null);
    };
    document.addEventListener('pointerover', onPointerOver);
    return () => document.removeEventListener('pointerover', onPointerOver);
  }, []);
  return hovered;
}

export function Legend() {
  const drawn = useMarksDrawn();
  const groups = markGroups();
  const present = groups
    .flatMap(({ marks }) => marks)
    .filter(({ names }) => names.some((name) => drawn.includes(name)));
  return (
    <PanelFrame title={t('Legend')}>
      <h3 className="small-heading">{t('In the picture now')}</h3>
      {present.length === 0 ? (
        <p className="job-note legend-marks">{t('This picture labels its marks itself.')}</p>
      ) : (
        <PresentMarks marks={present} />
      )}
      <details className="legend-all">
        <summary>
          <Icon name="right" />
          {t('All marks')}
        </summary>
        {groups.map(({ heading, marks }) => (
          <section key={heading} aria-label={heading}>
            <h4 className="small-heading">{heading}</h4>
            <ul className="legend-marks">
              {marks.map((mark) => (
                <li key={mark.names[0]} className="legend-mark">
                  <Sample mark={mark} />
                </li>
              ))}
            </ul>
          </section>
        ))}
      </details>
    </PanelFrame>
  );
}

const Sample = ({ mark }: { readonly mark: LegendMark }) => (
  <>
    <svg className="legend-drawing" viewBox="0 0 32 22" aria-hidden="true">
      {mark.drawing}
    </svg>
    {mark.words}
  </>
);

const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/** Lists the symbols currently drawn. The user highlights one by hovering, tapping or using the arrow keys. */
function PresentMarks({ marks }: { readonly marks: readonly LegendMark[] }) {
  const [name, setName] = useState<string | undefined>();
  const hovered = useMarkUnderPointer();
  const index = marks.findIndex(({ names }) => names[0] === name);
  const active = marks[index];
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    setName(marks[Math.min(marks.length - 1, Math.max(0, index + step))]?.names[0]);
  };
  return (
    <>
      <ul
        className="legend-marks"
        role="listbox"
        aria-label={t('Marks')}
        tabIndex={0}
        aria-activedescendant={active && `mark-${name}`}
        onKeyDown={onKeyDown}
        onBlur={() => setName(undefined)}
        onMouseLeave={() => setName(undefined)}
      >
        {marks.map((mark) => (
          <li
            key={mark.names[0]}
            id={`mark-${mark.names[0]}`}
            className="legend-mark"
            role="option"
            aria-selected={mark === active}
            data-lit={mark === active || mark.names.includes(hovered ?? '') || undefined}
            onMouseEnter={() => setName(mark.names[0])}
          >
            <Sample mark={mark} />
          </li>
        ))}
      </ul>
      {active && <style>{fadeAllBut(active)}</style>}
    </>
  );
}

function fadeAllBut({ names }: LegendMark): string {
  const selector = `:is(${names.map((name) => `[data-mark='${name}']`).join(', ')})`;
  // Untranslated: this is CSS.
  return `${PICTURE} [data-mark]:not(${selector}, :has(${selector}), ${selector} *) { opacity: 0.22; }`;
}
