// Renders the command palette's rows in sections. A long list is rendered only as far as the user has scrolled.

import type { UseComboboxReturnValue } from 'downshift';
import { useLayoutEffect, useMemo, useRef, useState, type ReactNode, type UIEvent } from 'react';
import { t } from '../../../language/translate.ts';
import type { LossCost } from '../../../projections/topics/status/cost-words.ts';
import { Icon } from '../../components/icon.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { linesOfAction, type PaletteRow, type PaletteSection } from './row.ts';

interface Props {
  readonly sections: readonly PaletteSection[];
  readonly text: string;
  readonly isLoading: boolean;
  readonly combobox: UseComboboxReturnValue<PaletteRow>;
  readonly onChoose: (row: PaletteRow) => void;
  readonly onTake: (row: PaletteRow, keepOpen: boolean) => void;
}

/** The number of extra rows rendered past the furthest one that the user has reached. */
const OVERSCAN = 40;
/** Only this many rows, plus the highlighted one, show their action's impact, because computing it scans every Region. */
const COST_ROWS = 12;

export function RowList(props: Props): ReactNode {
  const { sections, text, isLoading, combobox, onChoose, onTake } = props;
  const { highlightedIndex, getMenuProps, getItemProps } = combobox;
  const list = useRef<HTMLDivElement>(null);
  const [reached, setReached] = useState({ text, count: OVERSCAN });
  const count = Math.max(reached.count, highlightedIndex + OVERSCAN / 2);
  const isTouch = useRef(false);
  // The id of the row that is waiting for a second tap.
  const [armed, setArmed] = useState<string | null>(null);
  if (reached.text !== text) {
    setReached({ text, count: OVERSCAN });
    setArmed(null);
  }
  const shownText = useRef(text);
  useLayoutEffect(() => {
    if (shownText.current !== text) list.current?.scrollTo(0, 0);
    shownText.current = text;
  }, [text]);
  const onScroll = ({ currentTarget: box }: UIEvent): void => {
    if (box.scrollTop + 2 * box.clientHeight > box.scrollHeight)
      setReached({ text, count: count + OVERSCAN });
  };
  const press = (row: PaletteRow, keepOpen: boolean): void => {
    // Touch has no hover, so the first tap on a harmful action only shows its impact.
    const needsSecondTap = isTouch.current && armed !== row.id && costOf(row)?.isHarmful === true;
    setArmed(needsSecondTap ? row.id : null);
    if (needsSecondTap) onChoose(row);
    else onTake(row, keepOpen);
  };
  const starts = sections.map((_, i) =>
    sections.slice(0, i).reduce((sum, { rows }) => sum + rows.length, 0),
  );
  return (
    <div className="palette-results">
      <div
        // oxlint-disable-next-line react/refs -- Downshift only joins the ref with its own.
        {...getMenuProps({ ref: list, 'aria-label': t('Results'), onScroll })}
        className="palette-list"
        hidden={sections.length === 0}
        tabIndex={-1}
        onPointerDown={({ pointerType }) => void (isTouch.current = pointerType === 'touch')}
        onMouseDown={(event) => event.preventDefault()}
      >
        {sections.map(({ id, title, rows }, i) => {
          const start = starts[i] ?? 0;
          if (start >= count) return null;
          return (
            <div key={id} role="group" aria-label={title}>
              <p className="small-heading palette-heading" aria-hidden="true">
                {title}
              </p>
              {rows.slice(0, count - start).map((row, at) => (
                <div
                  key={row.id}
                  {...getItemProps({ item: row, index: start + at })}
                  className="palette-row"
                  data-kind={row.effect.type}
                  aria-disabled={row.action?.unavailable !== undefined}
                  onClick={({ shiftKey }) => press(row, shiftKey)}
                >
                  <RowContent
                    row={row}
                    hasCost={start + at < COST_ROWS || start + at === highlightedIndex}
                    isArmed={armed === row.id}
                  />
                </div>
              ))}
            </div>
          );
        })}
      </div>
      <p className="palette-nothing" role="status">
        {sections.length === 0 && nothingWords(text.trim(), isLoading)}
      </p>
    </div>
  );
}

const nothingWords = (text: string, isLoading: boolean): string =>
  isLoading
    ? t('Searching…')
    : t('Nothing matches “{text}”. Try fewer or shorter words.', { text: text.slice(0, 60) });

const costOf = ({ action }: Pick<PaletteRow, 'action'>): LossCost | null =>
  action?.unavailable === undefined ? (action?.cost?.() ?? null) : null;

interface RowProps {
  readonly row: PaletteRow;
  readonly hasCost: boolean;
  readonly isArmed: boolean;
}

function RowContent({ row, hasCost, isArmed }: RowProps): ReactNode {
  const { icon, title, isCode, action } = row;
  const cost = useMemo(() => (hasCost ? costOf(row) : null), [hasCost, row]);
  const note = action?.unavailable ?? cost?.brief ?? row.note ?? '';
  const lines = action === undefined ? '' : linesOfAction(action).join(' · ');
  return (
    <>
      <Icon name={icon} />
      <span className="palette-words ellipsis">
        <span className="palette-title" data-code={isCode}>
          {title}
        </span>{' '}
        <span className="palette-note" data-harmful={cost?.isHarmful}>
          <Ticked>{note}</Ticked>
        </span>
      </span>{' '}
      {action?.isOn === true && <span className="palette-state">{t('On')}</span>}{' '}
      {isArmed && <span className="palette-state">{t('Tap again')}</span>}
      {!isArmed && lines !== '' && <code className="palette-code ellipsis">{lines}</code>}
      {lines === '' && action?.shortcut !== undefined && (
        <kbd className="key">{action.shortcut}</kbd>
      )}
    </>
  );
}
