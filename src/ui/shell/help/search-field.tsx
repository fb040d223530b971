// The search field and its results. The focus stays in the field while the arrow keys choose a result.

import { useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { plural } from '../../../projections/state/format.ts';
import { allPages } from './pages.ts';
import { goTo, useReader } from './reader-store.ts';
import { search } from './search.ts';

const SHOWN = 50;

export function Search() {
  const query = useReader((reader) => reader.query);
  const found = useMemo(() => search(allPages(), query), [query]);
  const hits = found.slice(0, SHOWN);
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
  const searching = query.trim() !== '';
  const count =
    found.length === 0
      ? `Nothing in the manual matches “${query.trim()}”. Try fewer or shorter words.`
      : `${plural(found.length, 'section')}${found.length > SHOWN ? `. These are the best ${SHOWN}.` : ''}`;
  return (
    <>
      <input
        id="manual-search"
        className="input help-search"
        type="search"
        role="combobox"
        aria-label="Search the manual"
        aria-expanded={hits.length > 0}
        aria-controls="manual-hits"
        aria-activedescendant={hits.length > 0 ? `manual-hit-${index}` : undefined}
        placeholder="Search the manual"
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        maxLength={200}
        value={query}
        onChange={(event) => useReader.setState({ query: event.target.value, contentsOpen: false })}
        onKeyDown={onKeyDown}
      />
      <div className="help-results" hidden={!searching}>
        <p role="status">{searching && count}</p>
        <div
          id="manual-hits"
          role="listbox"
          aria-label="Results"
          hidden={hits.length === 0}
          ref={list}
        >
          {hits.map(({ place, page, heading, excerpt }, i) => (
            <div
              key={place}
              id={`manual-hit-${i}`}
              role="option"
              aria-selected={i === index}
              data-place={place}
            >
              <strong>{heading}</strong> {page !== heading && <small>{page}</small>}
              <p>
                {excerpt.map((piece, at) => (at % 2 === 0 ? piece : <mark key={at}>{piece}</mark>))}
              </p>
            </div>
          ))}
        </div>
      </div>
    </>
  );
}
