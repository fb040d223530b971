// Renders the command palette, which combines search, menu and console. It replaces the side panel on the workbench, and
// floats elsewhere.

import { useCombobox } from 'downshift';
import { useEffect, useMemo, useState, type KeyboardEvent, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { typeScale } from '../../components/use-size.ts';
import { setPreview } from '../../state/selection/preview-store.ts';
import { closePalette, openPalette } from '../../state/selection/palette-store.ts';
import { useLive } from '../../state/cluster/live.ts';
import { PROMPT_ID } from './early-line.ts';
import { LastCommands } from './last-commands.tsx';
import { Prompt } from './prompt.tsx';
import { RowList } from './row-list.tsx';
import { linesOfAction, type PaletteRow } from './row.ts';
import { completionRows } from './rows.ts';
import { useLine, type PaletteLine, type LineState } from './use-line.ts';
import { useListing, type PaletteContext } from './use-listing.ts';

export const Palette = (): ReactNode => <Panel isSearch={false} hasCluster />;

const WIDTH = 600;
const MARGIN = 4;

/** Positions the palette so that its prompt covers the page's search field, if there is one. */
function boxAtField(): { top: number; left: number; width: number } {
  const field = document.querySelector('.palette-field')?.getBoundingClientRect();
  const width = Math.min(WIDTH * typeScale(), innerWidth - 2 * MARGIN);
  const middle = field === undefined ? innerWidth / 2 : field.left + field.width / 2;
  const left = Math.max(MARGIN, Math.min(middle - width / 2, innerWidth - MARGIN - width));
  return { top: MARGIN, left, width };
}

export function PagePalette({ hasCluster }: { readonly hasCluster: boolean }): ReactNode {
  const [box, setBox] = useState(boxAtField);
  useEffect(() => {
    const measure = (): void => setBox(boxAtField());
    addEventListener('resize', measure);
    return () => removeEventListener('resize', measure);
  }, []);
  return (
    <>
      <div className="palette-outside" onClick={closePalette} />
      <div className="palette-at-field" style={box}>
        <Panel isSearch hasCluster={hasCluster} />
      </div>
    </>
  );
}

const { stateChangeTypes } = useCombobox;

/** The Downshift events in which the user moves the highlight. Text and focus changes must keep it on the default row. */
const MOVES: ReadonlySet<string> = new Set([
  stateChangeTypes.InputKeyDownArrowDown,
  stateChangeTypes.InputKeyDownArrowUp,
  stateChangeTypes.InputKeyDownPageDown,
  stateChangeTypes.InputKeyDownPageUp,
  stateChangeTypes.ItemMouseMove,
]);

/** A row chosen with an arrow key or the pointer. The choice lasts until the text changes. */
interface Choice {
  readonly id: string;
  readonly text: LineState['text'];
}

function Panel({ isSearch, hasCluster }: Omit<PaletteContext, 'live'>): ReactNode {
  const live = useLive();
  const context = useMemo(() => ({ live, isSearch, hasCluster }), [live, isSearch, hasCluster]);
  const line = useLine(context);
  const { state } = line;
  const { sections, defaultRowId, isLoading } = useListing(context, state);
  const rows = useMemo(() => sections.flatMap((section) => section.rows), [sections]);
  const [choice, setChoice] = useState<Choice | null>(null);
  if (choice !== null && choice.text !== state.text) setChoice(null);
  const index = rows.findIndex(({ id }) => id === (choice?.id ?? defaultRowId));
  const row = rows[index];
  const choose = (chosen: PaletteRow | undefined): void =>
    setChoice(chosen === undefined ? null : { id: chosen.id, text: state.text });
  const combobox = useCombobox({
    items: rows,
    isOpen: true,
    inputId: PROMPT_ID,
    inputValue: state.text,
    selectedItem: null,
    highlightedIndex: index,
    itemToString: (item) => item?.title ?? '',
    scrollIntoView: (node: HTMLElement | undefined) => node?.scrollIntoView({ block: 'nearest' }),
    onHighlightedIndexChange({ type, highlightedIndex }) {
      if (MOVES.has(type)) choose(rows[highlightedIndex]);
      if (type === stateChangeTypes.MenuMouseLeave) choose(undefined);
    },
  });
  const hovered = isSearch ? undefined : row?.action;
  useEffect(() => {
    if (hovered === undefined || hovered.unavailable !== undefined) return undefined;
    setPreview(hovered);
    return () => setPreview(null);
  }, [hovered]);
  const take = ({ effect }: PaletteRow, keepOpen: boolean): void => {
    // When a “more” row expands, highlight the first of the rows that replace it.
    if (effect.type === 'more') setChoice({ id: effect.next, text: state.text });
    void line.take(effect, keepOpen);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const act = keyAction(event, { context, line, row, index, isChosen: choice !== null, take });
    if (act === null) return;
    Object.assign(event.nativeEvent, { preventDownshiftDefault: true });
    if (act === 'native') return;
    event.preventDefault();
    act();
  };
  return (
    <div className="palette" role="dialog" aria-label={t('Palette')}>
      {!isSearch && <LastCommands onFill={line.write} />}
      <Prompt line={line} isSearch={isSearch} combobox={combobox} onKeyDown={onKeyDown} />
      <RowList
        sections={sections}
        text={state.text}
        isLoading={isLoading}
        combobox={combobox}
        onChoose={choose}
        onTake={take}
      />
      <KeyHints isSearch={isSearch} />
    </div>
  );
}

interface KeyContext {
  readonly context: PaletteContext;
  readonly line: PaletteLine;
  readonly row: PaletteRow | undefined;
  readonly index: number;
  readonly isChosen: boolean;
  readonly take: (row: PaletteRow, keepOpen: boolean) => void;
}

/** Returns the handler for a key, null to leave it to Downshift, or `native` to leave it to the input. */
function keyAction(event: KeyboardEvent, keyContext: KeyContext): (() => void) | 'native' | null {
  const { key, shiftKey } = event;
  const { context, line, row, index } = keyContext;
  const { text, recalled } = line.state;
  switch (key) {
    case 'Enter':
      return () => {
        if (row !== undefined) keyContext.take(row, shiftKey);
        else if (!keyContext.isChosen) void line.enter(text, shiftKey);
      };
    case 'Tab':
      return shiftKey ? null : completion(keyContext);
    case 'ArrowUp':
      return !context.isSearch && (index <= 0 || recalled !== null) ? () => line.recall(1) : null;
    case 'ArrowDown':
      return recalled === null ? null : () => line.recall(-1);
    case 'Home':
    case 'End':
      return 'native';
    // A leading slash opens the palette again, so that a line that is still running does not close it.
    case '/':
      return text === '' ? () => openPalette() : null;
    default:
      return null;
  }
}

/** Tab inserts the chosen row's line, or else the first completion. If there is none, focus moves on as usual. */
function completion({ context, line, row, isChosen }: KeyContext): (() => void) | null {
  const { text, cursor } = line.state;
  const [actionLine, ...others] = isChosen && row?.action ? linesOfAction(row.action) : [];
  if (actionLine !== undefined && others.length === 0 && actionLine !== text)
    return () => line.write(actionLine);
  if (context.isSearch) return null;
  const [first] = completionRows(text, cursor, context.live.source.world);
  const effect = row?.effect.type === 'complete' ? row.effect : first?.effect;
  return effect?.type === 'complete' && effect.text !== text
    ? () => void line.take(effect, true)
    : null;
}

function KeyHints({ isSearch }: { readonly isSearch: boolean }): ReactNode {
  const hints = isSearch
    ? [
        [t('Enter'), t('Open')],
        [t('Up Down'), t('Choose')],
      ]
    : [
        [t('Enter'), t('Run')],
        [t('Shift Enter'), t('Run and stay')],
        [t('Tab'), t('Complete')],
        [t('Up'), t('Earlier (context: command)')],
      ];
  return (
    <p className="palette-keys">
      {hints.map(([keys, label]) => (
        <span key={keys}>
          <kbd className="key">{keys}</kbd> {label}
        </span>
      ))}
    </p>
  );
}
