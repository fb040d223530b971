// Draws a replica's disk: its Raft log, its three column families, and the lines from an entry to the rows that it wrote.

import { useId, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { compareBytes, type Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { InsideRow } from '../../../projections/pictures/inside/inside-rows.ts';
import {
  durabilityWords,
  entryCaption,
  linkWords,
  rowlessWords,
  unlistedWords,
  type ReplicaInside,
} from '../../../projections/pictures/inside/inside.ts';
import type { Durability } from '../../../projections/pictures/inside/replica-disk.ts';
import type { KeyState } from '../../../projections/pictures/cluster/parts.ts';
import { focusByArrows } from '../../components/arrow-focus.ts';
import { KeyTile } from '../../drawing/key-tile.tsx';
import { LogCell, LogStrip } from '../../drawing/log-strip.tsx';
import { highlightShown, useScene } from '../../state/lesson/scene-store.ts';
import { drawLinks, revealLinked, revealRow } from './links.ts';

/** An entry by its index, or a row by its id. */
type Picked = number | string | null;

interface Props {
  readonly inside: ReplicaInside;
  /** An encoded key whose first row is initially expanded. */
  readonly initialKey: Bytes | undefined;
  readonly width: number;
}

export function OnDisk({ inside, initialKey, width }: Props): ReactNode {
  const { store, log, before, families } = inside;
  const rows = families.flatMap((family) => [...family.rows, ...family.logged]);
  const [picked, setPicked] = useState<Picked>(
    rows.find(({ bound }) => bound === initialKey)?.id ?? null,
  );
  const pick = (entity: Picked): void => setPicked(entity === picked ? null : entity);
  const open = rows.find(({ id }) => id === picked);
  const highlightedEntry = useScene((state) =>
    highlightShown(state).find((ref) => ref.startsWith('entry:')),
  );
  // With nothing selected, draw lines from the entry that a lesson names, or else from the newest that wrote a row.
  const selected = log.find(({ index }) => index === picked);
  const defaultIndex = highlightedEntry
    ? Number(highlightedEntry.split(':')[1])
    : Math.max(...rows.map(({ entry }) => entry ?? 0));
  const entry = selected ?? log.find(({ index }) => index === (open ? open.entry : defaultIndex));
  const linkedRows = rows.filter((row) => row.entry === entry?.index);
  // Show `logged` (not yet applied) rows only for the linked entry, so that a backlog does not bury the stored rows.
  const drawnFamilies = families.map((family) => ({
    ...family,
    rows: [...family.logged.filter((row) => linkedRows.includes(row)), ...family.rows].toSorted(
      (a, b) => compareBytes(a.stored[0], b.stored[0]),
    ),
  }));
  const tone = linkedRows.some((row) => row.lock && row.durability !== 'removed') ? 'lock' : 'ink';
  const idPrefix = useId();
  const root = useRef<HTMLDivElement>(null);
  const lastScrollKey = useRef('');
  const highlightedRow = useScene((state) =>
    highlightShown(state).find((ref) => /^(?:key|lock):/.test(ref)),
  );
  useLayoutEffect(() => {
    // Scroll only when one of these changes, so that the lists otherwise stay where the user left them.
    const scrollKey = [entry?.index, linkedRows[0]?.id, picked, log.at(-1)?.index, width].join();
    if (scrollKey !== lastScrollKey.current) revealLinked(root.current, picked === null);
    lastScrollKey.current = scrollKey;
    drawLinks(root.current);
  });
  useLayoutEffect(() => {
    if (typeof picked !== 'number') revealRow(root.current, highlightedRow);
  }, [picked, highlightedRow]);
  return (
    <div className="inside-disk" ref={root} onScrollCapture={() => drawLinks(root.current)}>
      <h3>
        {t('On disk')}{' '}
        <span>{t('Raft Engine and RocksDB in TiKV. Dashed means not synced yet.')}</span>
      </h3>
      <div className="inside-box" data-names={`log:${store}`}>
        <h3>
          {t('Raft log')}
          <span
            className="inside-vote"
            data-names="mark:vote"
            data-unsynced={!inside.isVoteSynced || undefined}
          >
            {inside.vote}
          </span>
          <em data-tone="commit">{inside.progress}</em>
        </h3>
        <div
          className="inside-log"
          role="group"
          aria-label={t('Raft log')}
          onKeyDown={focusByArrows('button')}
        >
          <LogStrip density="large">
            {before && (
              <LogCell
                state="compacted"
                caption={t('up to {index}', { index: before.index })}
                note={before.label}
              />
            )}
            {log.map((each) => (
              <LogCell
                key={each.index}
                state={each.state}
                tone={
                  each === entry && each.state !== 'memory' && tone === 'lock' ? tone : undefined
                }
                caption={entryCaption(each)}
                label={each.label}
                data-setup={each.isSetup}
                note={each.stateWord}
                isSelected={each === entry && picked !== null}
                tabIndex={each === (entry ?? log.at(-1)) ? 0 : -1}
                data-linked={each === entry || undefined}
                data-names={`entry:${each.index}`}
                onClick={() => pick(each.index)}
              />
            ))}
            {log.length === 0 && !before && <LogCell state="missing" note={t('no entries')} />}
          </LogStrip>
        </div>
      </div>
      <p className="inside-link" data-tone={tone} role="status">
        {entry && linkedRows.length > 0 && <span>{linkWords(entry.index, linkedRows)}</span>}
        {entry && linkedRows.length === 0 && <span>{rowlessWords(entry)}</span>}
        {open && !entry && (
          <span>{t('the entry that wrote this row is not in the log above')}</span>
        )}
      </p>
      <div className="inside-box inside-map" data-names="mark:rows">
        <h3>
          {t('Sorted map')} <span>{t('three column families')}</span>
        </h3>
        {drawnFamilies.map(({ cf, about, rows: familyRows, unlisted }) => (
          <div
            key={cf}
            className="inside-family"
            role="group"
            aria-labelledby={`${idPrefix}${cf}`}
            data-cf={cf}
          >
            <h4>
              <code id={`${idPrefix}${cf}`}>{cf}</code> <span>{about}</span>
            </h4>
            <div className="inside-rows" onKeyDown={focusByArrows('button')}>
              {familyRows.map((row, i) => (
                <Row
                  key={row.id}
                  row={row}
                  open={familyRows.find((each) => each === open)}
                  isLinked={linkedRows.includes(row)}
                  isFirst={i === 0}
                  pick={pick}
                />
              ))}
              <p>{unlistedWords(familyRows.length, unlisted)}</p>
            </div>
          </div>
        ))}
      </div>
      <svg className="inside-lines" data-tone={tone} aria-hidden="true">
        <path />
      </svg>
    </div>
  );
}

const TILE_STATES: Partial<Record<Durability, KeyState>> = { unsynced: 'memory', logged: 'absent' };

interface RowProps {
  readonly row: InsideRow;
  /** The expanded row in this column family. Other versions of the same key also show their bytes, for comparison. */
  readonly open: InsideRow | undefined;
  readonly isLinked: boolean;
  readonly isFirst: boolean;
  readonly pick: (id: string) => void;
}

function Row({ row, open, isLinked, isFirst, pick }: RowProps): ReactNode {
  const { id, name, says, lock, durability, userKey, stored, parts } = row;
  const isOpen = row === open;
  const unsynced = durabilityWords(row);
  return (
    <div className="inside-row" data-durability={durability} data-stored={stored.join(' ')}>
      <KeyTile
        isRow
        isButton
        name={name}
        value={says}
        title={says}
        state={TILE_STATES[durability] ?? (lock ? 'locked' : 'applied')}
        lock={lock && { ...lock, isLogged: durability in TILE_STATES }}
        data-tone={lock && 'lock'}
        data-linked={isLinked || undefined}
        data-names={`${lock ? 'lock' : 'key'}:${userKey}`}
        aria-pressed={isOpen}
        tabIndex={isFirst || isOpen ? 0 : -1}
        onClick={() => pick(id)}
      />
      {unsynced && <p>{unsynced}</p>}
      {(isOpen || (lock && durability !== 'removed')) && (
        <p data-names={lock && 'mark:primary'}>{row.note}</p>
      )}
      {open?.bound === row.bound && (
        <dl aria-label={t('Encoded key')}>
          {(isOpen ? parts : parts.slice(2)).map(([hex, meaning]) => (
            <div key={meaning}>
              <dt>
                <code>{hex.replace(/..(?=.)/g, '$& ')}</code>
              </dt>
              {isOpen && <dd>{meaning}</dd>}
            </div>
          ))}
        </dl>
      )}
    </div>
  );
}
