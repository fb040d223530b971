// Regions with their keys and their size, the cut, and below them the borders that each store and client knows of.

import { Fragment, type CSSProperties } from 'react';
import { lengthInLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { useModel } from '../../state/cluster/live.ts';
import { Board, type PictureProps } from './picture-parts.tsx';
import { splitsOf, type SizedRegion } from './splits-model.ts';
import { splitsVerdict } from './key-verdicts.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

const stateWord = (state: string): string =>
  t(
    '{state, select, leader {leads} follower {follows} down {down} cached {cached} other {out of date}}',
    { state },
  );

export function SplitsView(props: PictureProps) {
  const model = useModel(splitsOf);
  const { regions, more, limit, holders } = model;
  const short = props.width < 800 || props.height < 560;
  return (
    <Board {...props} name={t('Regions and their sizes')}>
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
                {t('no Region yet')}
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
                <b>{t('Region {id}', { id })}</b> <span>{stateWord(state)}</span>
              </p>
            ))}
          </Fragment>
        ))}
      </div>
      {more > 0 && (
        <p className="keys-note">
          {t('Not shown: {count, plural, one {# Region} other {# Regions}} before these.', {
            count: more,
          })}
        </p>
      )}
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
      aria-label={t('Region {id}', { id })}
      data-names={`region:r${id}`}
      data-full={count >= limit || undefined}
      style={{ gridColumn: column }}
    >
      <p className="splits-name">
        <strong>{t('Region {id}', { id })}</strong> <code className="ellipsis">{range}</code>
      </p>
      <p className="splits-size">
        <b>{t('{count, plural, one {# key} other {# keys}}', { count })}</b>{' '}
        <span>{t('limit {limit}', { limit })}</span>
      </p>
      <div className="splits-meter" aria-hidden="true">
        <i style={{ width: `${(count / scale) * 100}%` }} />
        <i style={{ left: `${(limit / scale) * 100}%` }} />
      </div>
      {parts.map(({ cutAt, keys }) => (
        <Fragment key={cutAt}>
          {cutAt !== null && (
            <p className="splits-cut">
              <span data-names="mark:cut">{t('cut at {cutAt}', { cutAt })}</span>
            </p>
          )}
          <ul className="splits-keys" data-short={short || undefined}>
            {keys.map((key, i) => (
              <li key={i} className="ellipsis" title={key}>
                {short && lengthInLetters(key) > 4 ? `…${key.slice(-2)}` : key}
              </li>
            ))}
          </ul>
        </Fragment>
      ))}
      {hidden > 0 && <small>{t('and {count} more', { count: hidden })}</small>}
    </section>
  );
}
