// Draws one of the two runs in the “What if” view at the selected time, and marks where it differs from the other.

import { useMemo, type ReactNode } from 'react';
import { isPartial } from '../../../lab/what-if/key-values.ts';
import { t } from '../../../language/translate.ts';
import { showsTraffic } from '../../../projections/pictures/cluster/traffic/shows-traffic.ts';
import { hasManyRegions } from '../../../projections/topics/cluster/selectors.ts';
import type { CardModel } from '../../../projections/pictures/cluster/cards.ts';
import { capital } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { DetachedPicture } from '../../views/cluster/detached-picture.tsx';
import { idOf, tileIds } from '../../views/cluster/layout/layout.ts';
import type { Tag, Tags } from '../../views/cluster/parts/tags.tsx';
import type { PictureOptions } from '../../views/cluster/parts/picture-options.ts';
import { historyDiffOf, differencesOf, type HistoryDiff } from './differences.ts';
import { clusterStateOf } from './what-if-model.ts';

interface Props extends Required<Pick<PictureOptions, 'cast'>> {
  readonly world: World;
  /** The cluster's state in the other run, at the same virtual time. */
  readonly beside: World;
  /** The other history's name, for use in tags. It is null if both histories are on the screen. */
  readonly besideName: string | null;
  readonly at: Micros;
  readonly chosen: NodeId | null;
  readonly onChoose: (node: NodeId) => void;
}

export function HistoryPicture(props: Props): ReactNode {
  const { world, beside, besideName, chosen, onChoose } = props;
  const diff = useMemo(() => historyDiffOf(world, beside), [world, beside]);
  const keys = useMemo(() => diff.keys.map(({ bound }) => bound), [diff]);
  const { look, words: state } = useMemo(() => clusterStateOf(world), [world]);
  const hasRates = showsTraffic(world);
  const tagsOf = (cards: readonly CardModel[]): Tags => {
    // With generated traffic, nearly every key differs and the tags would cover the stores' queues, so show none.
    if (hasRates) return chosen === null ? {} : { [chosen]: { look: 'chosen', words: null } };
    const tags: Record<string, Tag> = {};
    for (const [id, words] of differencesOf(diff, cards))
      tags[id] = {
        look: 'note',
        tone: 'replication',
        words: besideName && words && t('{label}: {value}', { label: besideName, value: words }),
      };
    // When both runs are on the screen, a difference is marked with an outline and no text. Do not outline a whole card
    // if one of its keys is already outlined.
    for (const card of besideName === null ? cards : [])
      if (tileIds(card).some((id) => id in tags)) delete tags[idOf.card(card)];
    if (chosen !== null) tags[chosen] = { look: 'chosen', words: tags[chosen]?.words ?? null };
    return tags;
  };
  return (
    <>
      <p className="what-if-state ellipsis">
        <strong>
          {t('{headline}.', { headline: look === 'locked' ? state : capital(state) })}
        </strong>{' '}
        {besideName !== null && summaryOf(diff)}
      </p>
      <DetachedPicture
        world={world}
        at={props.at}
        cast={props.cast}
        detail="plain"
        keys={keys}
        isExcerpt={besideName === null && hasManyRegions(world)}
        regions={diff.regions}
        tagsOf={tagsOf}
        hasMessages={!hasRates}
        onNode={(node) => {
          onChoose(node);
          return true;
        }}
      />
    </>
  );
}

function summaryOf({ world, beside, changed: count }: HistoryDiff): string | null {
  if (count > 0) return t('{count, plural, one {# key differs} other {# keys differ}}.', { count });
  return isPartial(world, beside) ? null : t('The data is the same in both.');
}
