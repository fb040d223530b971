// Renders the palette's input. A copy of the text behind it highlights errors and shows the verb's remaining arguments.

import type { UseComboboxReturnValue } from 'downshift';
import { useRef, type ClipboardEvent, type KeyboardEventHandler, type ReactNode } from 'react';
import { usageLeft, verbIn } from '../../../lab/console/line-verb.ts';
import { t } from '../../../language/translate.ts';
import { Icon } from '../../components/icon.tsx';
import { closePalette } from '../../state/selection/palette-store.ts';
import type { PaletteRow } from './row.ts';
import { pastedLine } from './typed-schedule.ts';
import type { PaletteLine } from './use-line.ts';

interface Props {
  readonly line: PaletteLine;
  readonly isSearch: boolean;
  readonly combobox: UseComboboxReturnValue<PaletteRow>;
  readonly onKeyDown: KeyboardEventHandler<HTMLInputElement>;
}

export function Prompt({ line, isSearch, combobox, onKeyDown }: Props): ReactNode {
  const { text, cursor, errorRange } = line.state;
  const copy = useRef<HTMLDivElement>(null);
  const verb = isSearch ? null : verbIn(text);
  const syncFrom = ({ value, selectionEnd }: HTMLInputElement): void =>
    line.write(value, selectionEnd ?? value.length);
  const onPaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const pasted = event.clipboardData.getData('text');
    if (!pasted.includes('\n')) return;
    event.preventDefault();
    const field = event.currentTarget;
    const { selectionStart, selectionEnd } = field;
    field.setRangeText(pastedLine(pasted), selectionStart ?? 0, selectionEnd ?? 0, 'end');
    syncFrom(field);
  };
  return (
    <div className="palette-prompt" data-search={isSearch || undefined}>
      <Icon name={isSearch ? 'search' : 'console'} />
      <div className="palette-line">
        <div className="palette-copy" aria-hidden="true" ref={copy}>
          {errorRange === null ? text : text.slice(0, errorRange.from)}
          {errorRange !== null && (
            <>
              <span
                className={errorRange.from < errorRange.to ? 'palette-wrong' : 'palette-missing'}
              >
                {text.slice(errorRange.from, errorRange.to)}
              </span>
              {text.slice(errorRange.to)}
            </>
          )}
          {verb !== null && <span className="palette-usage">{usageLeft(verb)}</span>}
        </div>
        <input
          // oxlint-disable-next-line react/refs -- Downshift only joins the ref and the handlers with its own.
          {...combobox.getInputProps({
            ref: line.input,
            'aria-label': isSearch ? t('Search') : t('Command'),
            placeholder: isSearch
              ? t('Search a question or a word')
              : t('Search or type a command'),
            autoCapitalize: 'off',
            autoCorrect: 'off',
            spellCheck: false,
            enterKeyHint: 'go',
            onKeyDown,
            onPaste,
            onChange: ({ currentTarget }) => syncFrom(currentTarget),
            onSelect({ currentTarget: { selectionStart, selectionEnd, value } }) {
              const at = selectionStart === selectionEnd ? selectionEnd : null;
              if (at !== null && at !== cursor && value === text) line.moveCursor(at);
            },
            onScroll: ({ currentTarget }) => copy.current?.scrollTo(currentTarget.scrollLeft, 0),
          })}
        />
      </div>
      <button type="button" className="palette-close" onClick={closePalette}>
        <span className="unseen">{t('Close the palette')}</span>
        <kbd className="key">{t('Esc')}</kbd>
        <Icon name="close" />
      </button>
    </div>
  );
}
