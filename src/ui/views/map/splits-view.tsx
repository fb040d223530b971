// Regions with their keys and their size, the cut, and below them the borders that each store and client knows of.

import { Fragment, type CSSProperties } from 'react';
import { plural } from '../../../projections/state/format.ts';
import { useModel } from '../../world/live.ts';
import { Board, type PictureProps } from './picture-parts.tsx';
import { splitsOf, type SizedRegion } from './splits-model.ts';
import { splitsVerdict } from './key-verdicts.ts';
import { PictureVerdict } from '../../viewer/picture-verdict.tsx';

const STATES = {
  leader: 'leads',
  follower: 'follows',
  down: 'down',
  cached: 'cached',
  'out of date': 'out of date',
} as const;

export function SplitsView(props: PictureProps) {
  const model = useModel(splitsOf);
  const { regions, more, limit, holders } = model;
  const short = props.width < 800 || props.height < 560;
  return (
    <Board {...props} name="Regions and their sizes">
      <div className="splits" style={{ '--regions': Math.max(1, regions.length) } as CSSProperties}>
        {regions.map((region, i) => (
          <Sized key={region.id} region={region} limit={limit} short={short} column={i + 2} />
        ))}
        {holders.map(({ node, name, isStore, spans }, row) => (
          <Fragment key={node}>
            <strong className="splits-holder" style={{ gridRow: row + 2 }}>
              {name}
            </strong>
            {spans.length === 0 && (
              <p
                className="splits-span"
                data-state="none"
                data-names={`${isStore ? 'store' : 'client'}:${node}`}
                style={{ gridArea: `${row + 2} / 2 / auto / -1` }}
              >
                no Region yet
              </p>
            )}
            {spans.map(({ id, from, to, state }) => (
              <p
                key={id}
                className="splits-span"
                data-holder={node}
                data-names={`${isStore ? 'store' : 'client'}:${node}`}
                data-state={state}
                style={{ gridArea: `${row + 2} / ${from + 2} / auto / ${to + 3}` }}
              >
                <b>Region {id}</b> <span>{STATES[state]}</span>
              </p>
            ))}
          </Fragment>
        ))}
      </div>
      {more > 0 && <p className="keys-note">Not shown: {plural(more, 'Region')} before these.</p>}
      <PictureVerdict verdict={splitsVerdict(model)} />
    </Board>
  );
}

interface SizedProps {
  readonly region: SizedRegion;
  readonly limit: number;
  readonly column: number;
  /** Long keys show only their end. */
  readonly short: boolean;
}

function Sized({ region: { id, range, count, parts }, limit, column, short }: SizedProps) {
  const scale = Math.max(limit * 1.6, count);
  const hidden = count - parts.reduce((sum, { keys }) => sum + keys.length, 0);
  return (
    <section
      className="splits-region"
      aria-label={`Region ${id}`}
      data-names={`region:r${id}`}
      data-full={count >= limit || undefined}
      style={{ gridColumn: column }}
    >
      <p className="splits-name">
        <strong>Region {id}</strong> <code className="ellipsis">{range}</code>
      </p>
      <p className="splits-size">
        <b>{plural(count, 'key')}</b> <span>limit {limit}</span>
      </p>
      <div className="splits-meter" aria-hidden="true">
        <i style={{ width: `${(count / scale) * 100}%` }} />
        <i style={{ left: `${(limit / scale) * 100}%` }} />
      </div>
      {parts.map(({ cutAt, keys }) => (
        <Fragment key={cutAt}>
          {cutAt !== null && (
            <p className="splits-cut">
              <span data-names="mark:cut">cut at {cutAt}</span>
            </p>
          )}
          <ul className="splits-keys" data-short={short || undefined}>
            {keys.map((key, i) => (
              <li key={i} className="ellipsis" title={key}>
                {short && key.length > 4 ? `…${key.slice(-2)}` : key}
              </li>
            ))}
          </ul>
        </Fragment>
      ))}
      {hidden > 0 && <small>and {hidden} more</small>}
    </section>
  );
}
