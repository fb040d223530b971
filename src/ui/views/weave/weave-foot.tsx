// Under the cloth: what the picture leaves out, said; clients and the placement driver, which have no row.

import { paragraph, t } from '../../../language/translate.ts';
import { flightCount } from '../../../projections/state/flights.ts';
import { isHeartbeat } from '../../../projections/network/message-kind.ts';
import type { World } from '../../../projections/state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { tooFastWords, useTempo } from '../ring/tempo.ts';
import { NodeName } from '../controls/named-thing.tsx';
import { px } from '../../drawing/place.ts';
import { useModel } from '../../state/cluster/live.ts';
import { sidesOf } from './sides.ts';
import type { WeaveLayout } from './weave-layout.ts';

interface FootProps {
  readonly layout: WeaveLayout<RegionId>;
}

export function WeaveFoot({ layout }: FootProps) {
  return (
    <div className="weave-foot" style={{ height: px(layout.foot), left: px(layout.headX) }}>
      <Sides />
      <Caption layout={layout} />
    </div>
  );
}

export function Sides() {
  const { sides, more } = useModel(sidesOf);
  return (
    <div className="weave-sides" role="group" aria-label={t('Clients and the placement driver')}>
      {sides.map(({ node, kind, name, does, tone }) => (
        <NodeName
          key={node}
          node={node}
          className="weave-side"
          data-tone={tone}
          aria-label={
            kind === 'pd'
              ? t('Placement driver: {does}', { does })
              : t('Client {name}: {does}', { name, does })
          }
          title={does}
        >
          <svg viewBox="0 0 12 12" aria-hidden="true">
            <path d={kind === 'pd' ? 'M1.5 1.5H10.5V10.5H1.5Z' : 'M6 0l6 6-6 6-6-6z'} />
          </svg>
          <strong>{name}</strong>
          <span>{does}</span>
        </NodeName>
      ))}
      {more > 0 && (
        <span className="weave-side-more">{t('and {count} more', { count: more })}</span>
      )}
    </div>
  );
}

const hasHeartbeats = (world: World): boolean =>
  world.flights.some(({ kind }) => isHeartbeat(kind));

/** What the picture leaves out, said. */
function Caption({ layout }: FootProps) {
  const tempo = useTempo();
  const narrow = layout.level >= 2;
  const all = useModel((world) => (narrow ? flightCount(world, 'raft') : 0), [narrow]);
  const beating = useModel((world) => !narrow && hasHeartbeats(world), [narrow]);
  const parts: string[] = [];
  const shared = layout.columns.reduce((most, { ids }) => Math.max(most, ids.length), 1);
  if (shared > 1) parts.push(t('Up to {shared} quiet Regions share a stripe.', { shared }));
  if (!tempo.messages) parts.push(tooFastWords());
  else if (narrow) {
    const drawn = layout.columns.filter(({ look }) => look === 'chosen').length;
    parts.push(
      drawn === 0
        ? t('{all} messages in flight, none drawn one by one: the links show how many.', { all })
        : t(
            '{all} messages in flight, those of the chosen Region drawn one by one: the links show how many.',
            { all },
          ),
    );
  } else if (!tempo.heartbeats && beating) parts.push(t('Heartbeats are hidden at this speed.'));
  return (
    <p className="weave-caption" title={paragraph(parts)}>
      {paragraph(parts)}
    </p>
  );
}
