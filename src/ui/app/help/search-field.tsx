// Renders the manual's search field and results. Focus stays in the field while the arrow keys choose a result.

import { useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { parsePages } from './pages.ts';
import { goTo, useReader } from './reader-store.ts';
import { excerptOf, prepareManual, searchManual } from './search.ts';

const RESULTS_MAX = 50;

function countWords(count: number, query: string): string {
  if (count === 0)
    return t('Nothing in the manual matches “{query}”. Try fewer or shorter words.', { query });
  return count > RESULTS_MAX
    ? t('{count, number} sections. These are the best {shown}.', { count, shown: RESULTS_MAX })
    : t('{count, plural, one {# section} other {# sections}}', { count });
}

export function Search() {
  const query = useReader((reader) => reader.query);
  const searching = query.trim() !== '';
  const found = useMemo(() => (searching ? searchManual(query) : []), [query, searching]);
  // Parse the other pages once the first is shown, so that the first search need not.
  useEffect(() => void parsePages(), []);
  const hits = found.slice(0, RESULTS_MAX).map(({ item }) => item);
  const [chosen, setChosen] = useState({ query, index: 0 });
  const index = chosen.query === query ? chosen.index : 0;
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (found.length > 0) list.current?.children[index]?.scrollIntoView({ block: 'nearest' });
  }, [index, found]);

  const onKeyDown = (event: KeyboardEvent) => {
    const hit = hits[index];
    if (hit === undefined || !['Enter', 'ArrowDown', 'ArrowUp'].includes(event.key)) return;
    event.preventDefault();
    if (event.key === 'Enter') return goTo(hit.place);
    const step = event.key === 'ArrowDown' ? 1 : hits.length - 1;
    setChosen({ query, index: (index + step) % hits.length });
  };
  return (
    <>
      <input
        id="manual-search"
        className="input help-search"
        type="search"
        role="combobox"
        aria-label={t('Search the manual')}
        aria-expanded={hits.length > 0}
        aria-controls="manual-hits"
        aria-keyshortcuts="/"
        aria-activedescendant={hits.length > 0 ? `manual-hit-${index}` : undefined}
        placeholder={t('Search the manual')}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        maxLength={200}
        value={query}
        onChange={(event) => useReader.setState({ query: event.target.value, contentsOpen: false })}
        onFocus={() => void prepareManual()}
        onKeyDown={onKeyDown}
      />
      <kbd className="key">/</kbd>
      <div className="help-results" hidden={!searching}>
        <p role="status">{searching && countWords(found.length, query.trim())}</p>
        <div
          id="manual-hits"
          role="listbox"
          aria-label={t('Results')}
          hidden={hits.length === 0}
          ref={list}
        >
          {hits.map(({ place, context, title, text }, i) => (
            <div
              key={place}
              id={`manual-hit-${i}`}
              role="option"
              aria-selected={i === index}
              data-place={place}
            >
              <strong>{title}</strong> {context !== '' && <small>{context}</small>}
              <p>
                {excerptOf(text, query).map((piece, at) =>
                  at % 2 === 0 ? piece : <mark key={at}>{piece}</mark>,
                )}
              </p>
            </div>
          ))}
        </div>
      </div>
    </>
  );
}
