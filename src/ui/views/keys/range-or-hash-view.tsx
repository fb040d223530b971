// Compares range and hash partitioning side by side: the page's own cluster places keys by range, and a second one gets
// the same requests and places keys by hash.

import {
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type CSSProperties,
  type ReactNode,
} from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import {
  placementOf,
  type KeyPlacement,
  type ScanRange,
} from '../../../projections/topics/pd/placement.ts';
import { rangeNames } from '../../../projections/pictures/cluster/ranges.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { PlacementTrial } from '../../../scenes/range-or-hash.ts';
import { sentence } from '../../components/sentence.tsx';
import { useReducedMotion } from '../../components/use-size.ts';
import { clamp } from '../cluster/layout/layout.ts';
import { useModel } from '../../state/cluster/live.ts';
import { KeyTile } from '../../drawing/key-tile.tsx';
import { ScrollArea } from '../../drawing/picture-frame.tsx';
import { KeyField, useChoice, type PictureProps } from './picture-parts.tsx';
import { NamedRegion } from './region-parts.tsx';
import { useTrials } from './use-trials.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';
import { t } from '../../../language/translate.ts';

const placed = (world: World): KeyPlacement => placementOf(world);
const namesOf = (world: World): string[][] =>
  mapRegions(world).map(({ region }) => rangeNames(region));

function trialsOf(live: KeyPlacement, typed: ScanRange | null): PlacementTrial[] {
  const trial = {
    borders: live.regions.flatMap(({ from }) => from ?? []),
    keys: live.regions.flatMap(({ keys }) => keys),
    scan: typed ?? live.scan,
    written: live.written,
  };
  // If the user typed a scan, run it on a copy of the range cluster too, so that the lesson's cluster is untouched.
  return [
    { ...trial, by: 'hash' },
    ...(typed === null ? [] : [{ ...trial, by: 'range' } as const]),
  ];
}

export function RangeOrHashView({ width, height, question, step, projected }: PictureProps) {
  const live = useModel(placed);
  const rangeLabels = useModel(namesOf).map((names) => names[width < 960 ? 1 : 0] ?? '');
  const [edited, setEdited] = useChoice<ScanRange>(step);
  const [hovered, hover] = useState<Bytes | null>(null);
  // A phone has room for either the scan or the writes. It shows the writes until the user returns to the scan.
  const [prefersScan, setPrefersScan] = useChoice<boolean>(step);
  const isEditable = question !== 'open' && !projected;
  const typedScan = isEditable && live.scan !== null ? edited : null;
  const [hashTrial, copy] = useTrials(useMemo(() => trialsOf(live, typedScan), [live, typedScan]));
  const byRange = typedScan !== null && copy?.ok === true ? copy.placement : live;
  const byHash = hashTrial?.ok === true ? hashTrial.placement : null;
  const hashLabels = byHash?.regions.map((_, hash, all) =>
    all.length === 1 ? t('all keys') : t('hash {hash}', { hash }),
  );
  const narrow = width < 600;
  const maxKeys = Math.max(
    ...[live, byHash].flatMap((side) => side?.regions.map(({ keys }) => keys.length) ?? []),
    3,
  );
  const maxWrites = Math.max(1, ...live.regions.map(({ written }) => written.length));
  // Keys and bars shrink until both clusters fit. Anything that is still too tall scrolls.
  const free = narrow ? height / 2 - 92 : height - 400;
  const keysHeight = narrow ? free : Math.max(free * 0.55, 130);
  const keyPitch = clamp(projected ? 17 : 20, keysHeight / maxKeys, 40);
  const barsHeight = narrow ? free - 20 : free - keyPitch * maxKeys + 20;
  const barPitch = clamp(3, barsHeight / maxWrites, 13);
  const style = {
    '--key-pitch': `${keyPitch}px`,
    '--bar-pitch': `${barPitch}px`,
    '--deepest': maxKeys,
    '--most': maxWrites,
  } as CSSProperties;
  const summary = t(
    'Each cluster holds {keys, plural, one {# key} other {# keys}} in {regions, plural, one {# Region} other {# Regions}}.',
    { keys: live.regions.flatMap(({ keys }) => keys).length, regions: live.regions.length },
  );
  const shared = {
    scan: typedScan ?? live.scan,
    narrow,
    hovered,
    hover,
    prefersScan: prefersScan === true,
    onEdit: isEditable ? setEdited : null,
    onFocus: () => setPrefersScan(true),
  };
  return (
    <ScrollArea
      className="keys-sides"
      aria-label={t('The same keys, placed in two ways')}
      data-size={narrow ? 'narrow' : width < 880 ? 'medium' : 'wide'}
      data-low={height < 700 || undefined}
      style={style}
    >
      <Side by="range" placement={byRange} labels={rangeLabels} {...shared} />
      <Side
        by="hash"
        placement={byHash}
        labels={hashLabels ?? []}
        problem={hashTrial?.ok === false ? hashTrial.reason : t('The second cluster is starting.')}
        {...shared}
      />
      {/* Show an overall verdict only until the first scan. After that, each cluster shows its own. */}
      {live.scan === null && <PictureVerdict verdict={summary} />}
    </ScrollArea>
  );
}

interface SideProps {
  readonly by: 'range' | 'hash';
  readonly placement: KeyPlacement | null;
  /** Why the keys could not be placed. */
  readonly problem?: string;
  readonly labels: readonly string[];
  readonly scan: ScanRange | null;
  readonly narrow: boolean;
  readonly prefersScan: boolean;
  readonly onFocus: () => void;
  readonly hovered: Bytes | null;
  readonly hover: (key: Bytes | null) => void;
  readonly onEdit: ((scan: ScanRange) => void) | null;
}

function Side(props: SideProps) {
  const { by, placement, problem, scan, narrow, prefersScan, onEdit, onFocus } = props;
  const regions = placement?.regions ?? [];
  const hasWrites = (placement?.written.length ?? 0) > 0;
  const showsScan = !narrow || !hasWrites || prefersScan;
  const title = by === 'range' ? t('By range') : t('By hash');
  const scannedCount = regions.filter((region) => region.asked).length;
  const field = (end: 'from' | 'to', name: string): ReactNode =>
    scan && (
      <KeyField
        aria-label={name}
        value={scan[end]}
        maxLength={64}
        readOnly={onEdit === null}
        onType={(key) => onEdit?.({ ...scan, [end]: key })}
      />
    );
  return (
    <section
      className="keys-side"
      data-by={by}
      aria-label={title}
      style={{ '--count': regions.length } as CSSProperties}
    >
      <header>
        <h2 data-names={`mark:${by}`}>{title}</h2>
        <p className="keys-explained">
          {by === 'range'
            ? t('The key’s place in the order picks the Region, as in TiKV.')
            : t('A number computed from the key picks the Region.')}
        </p>
        {scan !== null && (
          <p
            className="picture-pill"
            data-narrow={narrow || undefined}
            data-names="mark:scan"
            onFocus={onFocus}
          >
            {sentence('Scan {from} up to {to}', {
              from: field('from', t('Scan from')),
              to: field('to', t('Scan up to')),
            })}
          </p>
        )}
      </header>
      {placement === null && <p className="keys-note">{problem}</p>}
      {placement !== null && showsScan && (
        <>
          <Requests placement={placement} />
          <Columns {...props} placement={placement} />
          <p className="keys-verdict" role="status">
            {placement.scan !== null &&
              sentence(
                'The scan asks <strong>{isAll, select, true {all } other {}}{count, plural, one {# Region} other {# Regions}}</strong>',
                {
                  count: scannedCount,
                  isAll: String(scannedCount === regions.length && scannedCount > 1),
                },
              )}
          </p>
        </>
      )}
      {placement !== null && hasWrites && !(narrow && prefersScan) && (
        <Writes placement={placement} labels={props.labels} />
      )}
    </section>
  );
}

/** Draws an arrow from the scan to each Region that served it. */
function Requests({ placement: { regions } }: { placement: KeyPlacement }) {
  const arrowXs = regions.flatMap((region, i) =>
    region.asked ? (100 * (i + 0.5)) / regions.length : [],
  );
  return (
    <svg className="keys-requests" aria-hidden="true">
      {arrowXs.map((x) => {
        const from = Math.abs(x - 50) < 15 && arrowXs.length === 1 ? x : 50 + (x - 50) / 4;
        return (
          <g key={x}>
            <svg viewBox="0 0 100 10" preserveAspectRatio="none">
              <path d={`M${from} 0C${from} 6 ${x} 2 ${x} 9`} />
            </svg>
            <svg x={`${x}%`} y="100%" overflow="visible">
              <polygon points="0 -2 -5 -11 5 -11" />
            </svg>
          </g>
        );
      })}
    </svg>
  );
}

function Columns({ placement, labels, hovered, hover }: SideProps & { placement: KeyPlacement }) {
  const ref = useMoveAnimation();
  const found = new Set(placement.found);
  return (
    <div className="keys-regions" ref={ref}>
      {placement.regions.map(({ id, keys, asked }, i) => (
        <NamedRegion
          key={id}
          className="keys-column"
          region={id}
          keys={labels[i] ?? ''}
          data-tone={asked ? 'commit' : undefined}
          data-names={asked ? 'mark:asked' : undefined}
        >
          {keys.map((key) => (
            <KeyTile
              key={key}
              name={shown(key)}
              state={found.has(key) ? 'committed' : 'applied'}
              data-key={key}
              data-pointed={key === hovered || undefined}
              onPointerEnter={() => hover(key)}
              onPointerLeave={({ pointerType }) => pointerType === 'mouse' && hover(null)}
            >
              {found.has(key) && <span className="unseen">{t(', found')}</span>}
            </KeyTile>
          ))}
          {asked && !keys.some((key) => found.has(key)) && (
            <small>{t('asked, but has no match')}</small>
          )}
        </NamedRegion>
      ))}
    </div>
  );
}

/** Animates a key from its old position when it moves to another Region. */
function useMoveAnimation() {
  const ref = useRef<HTMLDivElement>(null);
  const places = useRef(new Map<string, { x: number; y: number; region: string }>());
  const isReduced = useReducedMotion();
  useLayoutEffect(() => {
    for (const item of ref.current?.querySelectorAll<HTMLElement>('[data-key]') ?? []) {
      const key = item.dataset['key'] ?? '';
      const region = item.closest<HTMLElement>('[data-band]')?.dataset['band'] ?? '';
      const previous = places.current.get(key);
      const x = item.offsetLeft;
      const y = item.offsetTop;
      places.current.set(key, { x, y, region });
      if (isReduced || previous === undefined || previous.region === region) continue;
      // Untranslated: this is CSS.
      const translate = [`${previous.x - x}px ${previous.y - y}px`, '0 0'];
      item.animate({ translate }, { duration: 400, easing: 'ease-out' });
    }
  });
  return ref;
}

function Writes({ placement, labels }: { placement: KeyPlacement; labels: readonly string[] }) {
  const { regions, written } = placement;
  const grows = written.length > 1 && written.every((key, i) => (written[i - 1] ?? '') < key);
  const busy = regions.filter((region) => region.written.length > 0).length;
  const isAll = String(busy === regions.length && busy > 1);
  return (
    <div className="keys-writes">
      <p className="keys-explained">
        {grows
          ? t(
              'Now write {count, plural, one {# key} other {# keys}} that only grow: {first} to {last}',
              {
                count: written.length,
                first: shown(written[0] ?? ''),
                last: shown(written.at(-1) ?? ''),
              },
            )
          : t('Now write {count, plural, one {# key} other {# keys}}', { count: written.length })}
      </p>
      <ul className="keys-regions">
        {regions.map(({ id, written: keys }, i) => (
          <li
            key={id}
            className="keys-pile"
            data-names={keys.length === written.length ? 'mark:busiest' : undefined}
          >
            <div>
              <b data-none={keys.length === 0 || undefined}>{keys.length}</b>
              {keys.map((key, n) => (
                <i key={`${n} ${key}`} style={{ animationDelay: `${(keys.length - n) * 30}ms` }} />
              ))}
            </div>
            <p className="ellipsis">{labels[i]}</p>
          </li>
        ))}
      </ul>
      <p className="keys-verdict">
        {busy === 1
          ? sentence('New keys pile up in <strong>1 Region</strong>')
          : sentence(
              'New keys spread over <strong>{isAll, select, true {all } other {}}{busy, number} Regions</strong>',
              { isAll, busy },
            )}
      </p>
    </div>
  );
}
