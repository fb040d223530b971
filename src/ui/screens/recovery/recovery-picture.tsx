// The pictures of the recovery screen: what an admin can see, what only Loom knows, and why the survivor is behind.

import { useState, type CSSProperties } from 'react';
import { t } from '../../../language/translate.ts';
import type { LostWrite } from '../../../projections/recovery/recovery-forecast.ts';
import {
  capital,
  clock,
  counted,
  nodeName,
  nodeNames,
  shown,
  series,
} from '../../../projections/state/format.ts';
import { writeWords } from '../../../projections/recovery/recovery-words.ts';
import { storeNode, type Micros } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { sentence } from '../../components/sentence.tsx';
import { CELLS, COLUMNS_SHOWN, type Column, type RecoveryModel } from './recovery-model.ts';

interface PictureProps {
  readonly model: RecoveryModel;
  /** The recovery has finished, so an admin no longer sees what the model says. */
  readonly isRecovered: boolean;
  /** Shows the moment at which a write was confirmed. */
  readonly onShow: (write: LostWrite) => void;
}

export function RecoveryPicture({ model, isRecovered, onShow }: PictureProps) {
  const [showsAll, setShowsAll] = useState(false);
  const { columns } = model;
  const rows = Math.ceil((showsAll ? columns.length : 1) / COLUMNS_SHOWN);
  if (columns.length === 0) return <div className="recovery-picture" />;
  return (
    <div
      className="recovery-picture"
      role="group"
      aria-label={t('The Regions without a majority')}
      tabIndex={0}
    >
      {Array.from({ length: rows }, (_, row) => (
        <Regions
          key={row}
          model={model}
          isRecovered={isRecovered}
          onShow={onShow}
          columns={columns.slice(row * COLUMNS_SHOWN, (row + 1) * COLUMNS_SHOWN)}
        />
      ))}
      {!showsAll && columns.length > COLUMNS_SHOWN && (
        <Button onClick={() => setShowsAll(true)}>
          {t('Show all {count} Regions', { count: columns.length })}
        </Button>
      )}
    </div>
  );
}

function Regions({
  model,
  columns,
  isRecovered,
  onShow,
}: PictureProps & { readonly columns: readonly Column[] }) {
  const { survivors, forecast, restartable } = model;
  const all = model.columns.length;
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
    <section className="recovery-regions" style={{ '--columns': columns.length } as CSSProperties}>
      <div className="recovery-row recovery-heads">
        <span />
        {columns.map(({ name, keys, hasHiddenKeys }) => (
          <h3 key={keys}>
            {name} <small>{hasHiddenKeys ? t('{keys}, not all drawn', { keys }) : keys}</small>
          </h3>
        ))}
      </div>
      <p className="recovery-caption">
        {sentence(
          '<strong>What a real admin can see.</strong> {majority} Nothing shows that a write is missing.',
          { majority: capital(majority) },
        )}
      </p>
      <div className="recovery-row recovery-stores">
        <Who
          name={survivors.length === 0 ? t('Nobody') : nodeNames(survivors)}
          state={survivors.length > 1 ? t('survive') : t('survives')}
        />
        {columns.map(({ keys, kept, left }) => (
          <div key={keys} className="recovery-replica">
            <Kept kept={kept} />
            {isRecovered ? (
              <p>{t('recovered')}</p>
            ) : (
              <p>
                <strong>{t('no leader')}</strong>
                {left}
              </p>
            )}
          </div>
        ))}
      </div>
      <div className="recovery-known">
        <p className="recovery-caption">
          {sentence(
            '<strong>What only Loom knows.</strong> It remembers what the lost majority had, and what each client heard.',
          )}
        </p>
        <div className="recovery-row recovery-stores">
          <Who
            name={nodeNames(forecast.failed.map(storeNode))}
            state={restartable.length === 0 ? t('gone') : t('stopped')}
            isBad
          />
          {columns.map(({ keys, kept, lost: writes }) => (
            <div key={keys} className="recovery-replica recovery-gone">
              <Kept kept={kept.slice(0, Math.max(0, CELLS - writes.length))} />
              {writes.slice(-CELLS).map((write) => (
                <button
                  key={`${write.key} ${write.confirmedAt}`}
                  type="button"
                  className="recovery-cell recovery-lost"
                  aria-label={t('Show when {write} was confirmed', {
                    write: writeWords(write.key, write.value),
                  })}
                  onClick={() => onShow(write)}
                >
                  <code>{shown(write.key)}</code>
                  <b>{write.value === null ? t('deleted') : shown(write.value)}</b>
                </button>
              ))}
              {writes.length > CELLS && <p>+{writes.length - CELLS}</p>}
            </div>
          ))}
        </div>
        <div className="recovery-row">
          <strong className="recovery-after">{t('After recovery')}</strong>
          {columns.map(({ name, keys, isHarmed, outcome, why }) => (
            <div key={keys} className="recovery-outcome" data-harmed={isHarmed}>
              <small>{series([name, keys])}</small>
              <h4>{outcome}</h4>
              {why.map((line) => (
                <p key={line}>{line}</p>
              ))}
            </div>
          ))}
        </div>
      </div>
    </section>
  );
}

const Who = ({ name, state, isBad = false }: { name: string; state: string; isBad?: boolean }) => (
  <p className="recovery-who" data-bad={isBad}>
    <strong>{name}</strong>
    {state}
  </p>
);

const Kept = ({ kept }: Pick<Column, 'kept'>) =>
  kept.map(([key, value]) => (
    <span key={key} className="recovery-cell">
      <code>{key}</code>
      <b>{value}</b>
    </span>
  ));

/** The part of a lane that the name of a write may take. (recovery.css) */
const NAME_SHARE = 0.075;

export function RecoveryLanes({
  model: { lanes, from, to, now, forecast },
}: Pick<PictureProps, 'model'>) {
  const [behind] = lanes;
  if (behind === undefined) return null;
  const share = (at: Micros): string => `${(100 * (at - from)) / Math.max(1, to - from)}%`;
  const lost = forecast.regions.flatMap((region) => region.lost);
  // A name needs room. Writes that stand closer keep their tooltips.
  const isNamed = (at: Micros): boolean =>
    lost.filter(({ confirmedAt }) => Math.abs(confirmedAt - at) < NAME_SHARE * (to - from))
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
      <span>{t('Lost writes')}</span>
      <div className="recovery-lane recovery-writes">
        {lost.map(({ key, value, confirmedAt }) => (
          <i
            key={`${key} ${confirmedAt}`}
            style={{ left: share(confirmedAt) }}
            title={t('{write}, at {time} s', {
              write: writeWords(key, value),
              time: clock(confirmedAt),
            })}
          >
            {isNamed(confirmedAt) && <b>{writeWords(key, value)}</b>}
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
              style={{ left: share(band.from), width: share(from + band.to - band.from) }}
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
        <span>{clock(from)} s</span>
        <span>{to === now ? `now, ${clock(to)} s` : `${clock(to)} s`}</span>
      </div>
    </section>
  );
}
