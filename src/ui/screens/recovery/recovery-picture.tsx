// Draws the unsafe recovery screen: the surviving replicas that an admin would see, the lost writes that only the
// simulator knows about, and why the survivor is behind.

import { useMemo, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { CardModel } from '../../../projections/pictures/cluster/cards.ts';
import {
  isCertain,
  lostWritesOf,
  type LostWrite,
} from '../../../projections/topics/recovery/recovery-forecast.ts';
import { capital, clock, counted, nodeName, series } from '../../../projections/state/format.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import { writeWords } from '../../../projections/topics/recovery/recovery-words.ts';
import { storeNode, type Micros } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionsOverlap } from '../../../tikv/raftstore/region.ts';
import { Button } from '../../components/button.tsx';
import { sentence } from '../../components/sentence.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { DetachedPicture } from '../../views/cluster/detached-picture.tsx';
import { idOf } from '../../views/cluster/layout/layout.ts';
import type { Tag, Tags } from '../../views/cluster/parts/tags.tsx';
import { lostDisksOf, withLostDisks } from './lost-disks.ts';
import {
  COLUMNS_SHOWN,
  WRITES_NAMED,
  type RecoveryColumn,
  type RecoveryModel,
} from './recovery-model.ts';

interface PictureProps {
  readonly model: RecoveryModel;
  /** Whether the recovery has finished, in which case the model no longer matches what an admin sees. */
  readonly isRecovered: boolean;
  /** Jumps to the moment when a write was confirmed. */
  readonly onShow: (write: LostWrite) => void;
}

export function RecoveryPicture({ model, isRecovered, onShow }: PictureProps): ReactNode {
  const [showsAll, setShowsAll] = useState(false);
  const { columns } = model;
  const all = columns.length;
  if (all === 0) return <div className="recovery-picture" />;
  const amount = counted(all);
  const majority = isRecovered
    ? t('{all, plural, one {This Region has} other {{amount} Regions have}} a majority again.', {
        all,
        amount,
      })
    : t(
        '{all, plural, one {This Region has lost its} other {{amount} Regions have lost their}} majority.',
        { all, amount },
      );
  return (
    <div
      className="recovery-picture"
      role="group"
      aria-label={t('The Regions without a majority')}
      tabIndex={0}
    >
      <p className="recovery-caption">
        {sentence(
          '<strong>{majority}</strong> A real admin sees only the survivors, and can’t tell whether a write is missing.',
          { majority: capital(majority) },
        )}
      </p>
      <Survivors model={model} isRecovered={isRecovered} />
      <div className="recovery-known">
        <p className="recovery-caption">
          {sentence(
            '<strong>What only Loom knows.</strong> It remembers what the lost majority had, and what each client heard.',
          )}
        </p>
        {columns.slice(0, showsAll ? all : COLUMNS_SHOWN).map((column) => (
          <Outcome key={column.keys} column={column} onShow={onShow} />
        ))}
        {!showsAll && all > COLUMNS_SHOWN && (
          <Button onClick={() => setShowsAll(true)}>
            {t('Show all {count} Regions', { count: all })}
          </Button>
        )}
      </div>
    </div>
  );
}

/** Draws the stores. The picture updates during the recovery, but its labels stay based on the original forecast. */
function Survivors({ model, isRecovered }: Omit<PictureProps, 'onShow'>): ReactNode {
  const { source, session } = useLive();
  const [disks] = useState(() =>
    lostDisksOf(source.world, session.kept(), (records) => source.lookBack.worldAfter(records)),
  );
  const { at } = useModel(({ records }, now) => ({ records, at: now }), []);
  const focus = useMemo(
    () => ({
      keys: lostWritesOf(model.forecast).map(({ space, key }) => boundOf(space, key)),
      regions: model.columns.map(({ region }) => region),
    }),
    [model],
  );
  return (
    <DetachedPicture
      keepsTiles
      {...focus}
      world={withLostDisks(keepWorld(source.world), disks)}
      at={at}
      cast="stores"
      detail="plain"
      hasMessages={false}
      tagsOf={(cards) => survivorTags(model, cards, isRecovered)}
    />
  );
}

function survivorTags(
  { forecast, restartable }: RecoveryModel,
  cards: readonly CardModel[],
  isRecovered: boolean,
): Tags {
  const tags: Record<string, Tag> = {};
  const lost = lostWritesOf(forecast);
  const isFinal = isCertain(forecast) && (isRecovered || restartable.length === 0);
  const loss: Tag = { look: 'note', tone: 'fault', words: isFinal ? t('lost') : t('at risk') };
  for (const card of cards) {
    const { store, parts } = card;
    const recovered = forecast.regions.find(
      ({ survivor, region }) => survivor === store && regionsOverlap(region, card),
    );
    // `atRiskOn` names a store that may still delete the Region's keys, so survival is certain only if it is null.
    if (recovered?.atRiskOn === null)
      tags[idOf.card(card)] = { look: 'note', words: isRecovered ? t('recovered') : t('survives') };
    if (!forecast.failed.map(storeNode).includes(store)) continue;
    for (const { bound, value, next } of parts.flatMap(({ tiles }) => tiles)) {
      const isOnTile = (write: LostWrite): boolean =>
        boundOf(write.space, write.key) === bound && [value, next].includes(write.value);
      if (lost.some(isOnTile)) tags[idOf.tile(store, bound)] = loss;
    }
  }
  return tags;
}

interface OutcomeProps extends Pick<PictureProps, 'onShow'> {
  readonly column: RecoveryColumn;
}

function Outcome({ column, onShow }: OutcomeProps): ReactNode {
  const { name, keys, left, lost, isHarmed, outcome, why } = column;
  return (
    <section className="recovery-outcome" data-harmed={isHarmed}>
      <h3>{series([name, keys, left])}</h3>
      <h4>{outcome}</h4>
      {why.map((line) => (
        <p key={line}>{line}</p>
      ))}
      {lost.slice(-WRITES_NAMED).map((write) => (
        <button
          key={`${write.key} ${write.confirmedAt}`}
          type="button"
          onClick={() => onShow(write)}
        >
          {t('Show when {write} was confirmed', { write: writeWords(write.key, write.value) })}
        </button>
      ))}
    </section>
  );
}

/** The fraction of a lane that a write's label may take up. It must match recovery.css. */
const LABEL_SHARE = 0.075;

export function RecoveryLanes({ model }: Pick<PictureProps, 'model'>) {
  const { lanes, from, to, now, forecast } = model;
  const [behind] = lanes;
  if (behind === undefined) return null;
  const percentAt = (at: Micros): string => `${(100 * (at - from)) / Math.max(1, to - from)}%`;
  const lost = forecast.regions.flatMap((region) => region.lost);
  // Writes that are too close together for labels get only tooltips.
  const hasLabel = (at: Micros): boolean =>
    lost.filter(({ confirmedAt }) => Math.abs(confirmedAt - at) < LABEL_SHARE * (to - from))
      .length === 1;
  return (
    <section
      className="recovery-lanes"
      aria-label={t('Why {store} is behind', { store: nodeName(behind.node) })}
    >
      <p className="recovery-caption">
        {sentence(
          '<strong>Why {store} is behind.</strong> A majority confirmed these writes without it.',
          { store: nodeName(behind.node) },
        )}
      </p>
      <span className="recovery-writes-label">{t('Lost writes')}</span>
      <div className="recovery-lane recovery-writes">
        {lost.map(({ key, value, confirmedAt }) => (
          <i
            key={`${key} ${confirmedAt}`}
            style={{ left: percentAt(confirmedAt) }}
            title={t('{write}, at {time} s', {
              write: writeWords(key, value),
              time: clock(confirmedAt),
            })}
          >
            {hasLabel(confirmedAt) && <b>{writeWords(key, value)}</b>}
          </i>
        ))}
      </div>
      {lanes.map(({ node, bands }) => [
        <span key={node}>{nodeName(node)}</span>,
        <div key={`${node}:lane`} className="recovery-lane">
          {bands.map((band) => (
            <span
              key={band.from}
              data-fault={band.state !== 'running'}
              style={{ left: percentAt(band.from), width: percentAt(from + band.to - band.from) }}
            >
              {t(
                '{state, select, running {running} partitioned {partitioned} cut {a link is cut} isolated {cut off} down {down} destroyed {destroyed} other {paused}}',
                { state: band.state },
              )}
            </span>
          ))}
        </div>,
      ])}
      <span />
      <div className="recovery-axis">
        <span>{t('{time}\u00a0s', { time: clock(from) })}</span>
        <span>
          {to === now
            ? t('now, {time}\u00a0s', { time: clock(to) })
            : t('{time}\u00a0s', { time: clock(to) })}
        </span>
      </div>
    </section>
  );
}
