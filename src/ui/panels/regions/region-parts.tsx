// What the side panel says about Regions: which need attention, how a split is going, and the facts about one.

import { t } from '../../../language/translate.ts';
import type { AlarmKind } from '../../../projections/topics/status/alarms.ts';
import type { Glyph } from '../../../projections/topics/wording/line.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { Icon } from '../../components/icon.tsx';
import { showSide } from '../../state/selection/panels.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import { useModel } from '../../state/cluster/live.ts';
import { GlyphMark } from '../job-frame/glyph.tsx';
import { attentionOf, regionRows } from './region-card.ts';
import { splitCard } from './split-card.ts';

const GLYPHS: Readonly<Record<AlarmKind, Glyph>> = {
  'no-majority': 'fault',
  forced: 'fault',
  impaired: 'fault',
  leaderless: 'timer',
  electing: 'candidate',
  rivals: 'leader',
  'old-lock': 'undetermined',
  lag: 'overdue',
};

export function showRegion(region: RegionId): void {
  setViewer({ region, selection: { type: 'region', region } });
  showSide('details');
}

export function Attention() {
  const { list, more } = useModel(attentionOf);
  if (list.length === 0) return null;
  return (
    <section className="job-part" aria-label={t('Regions that need attention')}>
      <h3 className="job-label">
        {t('{count, plural, one {# Region needs} other {# Regions need}} attention', {
          count: list.length + more,
        })}
      </h3>
      <ul>
        {list.map(({ region, kind, title, line }) => (
          <li key={region}>
            <button type="button" className="job-row attention" onClick={() => showRegion(region)}>
              <GlyphMark glyph={GLYPHS[kind]} />
              <span>
                <strong>{title}</strong>
                <small>{line}</small>
              </span>
              <Icon name="right" size={14} />
            </button>
          </li>
        ))}
      </ul>
      {more > 0 && <p className="panel-empty">{t('and {more, number} more', { more })}</p>}
    </section>
  );
}

/** A split that is under way, or was a moment ago. */
export function SplitPart({ focus }: { readonly focus: RegionId | null }) {
  const card = useModel((world, now) => splitCard(world, now, focus), [focus]);
  if (card === null) return null;
  return (
    <section className="job-part" aria-label={card.title}>
      <header>
        <h3 className="job-answer">{card.title}</h3>
        <p className="job-note">{card.line}</p>
      </header>
      <table className="split-table">
        <thead>
          <tr>
            <td />
            {card.heads.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {card.rows.map(([name, ...values]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {values.map((value, i) => (
                <td key={i}>{value}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <h4 className="job-label">{t('On each store')}</h4>
      <Facts rows={card.stores} />
      <p>
        {t(
          'Nothing is copied. The split is one log entry, and each store splits its own replica when it applies that entry.',
        )}
      </p>
    </section>
  );
}

export function RegionFacts({ region }: { readonly region: RegionId }) {
  const rows = useModel((world) => regionRows(world, region), [region]);
  return (
    <div className="job-part">
      <Facts rows={rows} />
    </div>
  );
}

const Facts = ({ rows }: { readonly rows: readonly (readonly [string, string])[] }) => (
  <dl className="region-facts">
    {rows.map(([name, words]) => (
      <div key={name}>
        <dt>{name}</dt>
        <dd>{words}</dd>
      </div>
    ))}
  </dl>
);
