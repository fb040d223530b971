// The log of the Region that holds all these keys: what each entry does, and which stores have it.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { entryState, lastIndexOf, newestEntry } from '../../../projections/raft/entry.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import { commitOf, isAlive, leaderOf, replicasOf } from '../../../projections/cluster/questions.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { Box } from '../../drawing/geometry.ts';
import { placeOf } from '../../drawing/place.ts';
import { sentence } from '../../components/sentence.tsx';
import { useStageModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { entryKind, wordOfEntry } from './bank-cells.ts';

const COLUMNS = 5;

function logOf(world: World, region: RegionId) {
  const replicas = replicasOf(world, region);
  const last = Math.max(0, ...replicas.map((replica) => lastIndexOf(world, replica)));
  const first = Math.max(1, last - COLUMNS + 2);
  const commit = commitOf(world, region);
  const indexes = Array.from({ length: COLUMNS }, (_, i) => first + i);
  const leader = leaderOf(world, region)?.store;
  return {
    region,
    heads: indexes.map((index) => {
      const content = newestEntry(world, region, index)?.content ?? null;
      return {
        index,
        word: content === null ? null : wordOfEntry(content),
        on: content === null ? null : onWhat('keys' in content ? content.keys : []),
        kind: content === null ? 'plain' : entryKind(content),
        /** The oldest entry that a majority does not have yet. */
        asks: content !== null && index === commit + 1,
      };
    }),
    rows: replicas.map((replica) => ({
      store: replica.store,
      name: nodeName(replica.store),
      leads: replica.store === leader,
      down: !isAlive(world, replica.store),
      cells: indexes.map((index) => ({
        index,
        state: entryState(world, replica, index),
        term: entryAt(replica.log, index)?.term ?? null,
      })),
    })),
  };
}

function onWhat(keys: readonly Bytes[]): string | null {
  const [only] = keys;
  if (only === undefined) return null;
  return keys.length === 1
    ? shown(only)
    : keys.length === 2
      ? t('both')
      : t('{count} keys', { count: keys.length });
}

export function BankLog({ box }: { box: Box }) {
  const { region, heads, rows } = useStageModel((world, _now, shownRegion) =>
    logOf(world, shownRegion),
  );
  return (
    <section
      className="bank-log"
      aria-label={t('Log of Region {region}', { region })}
      style={placeOf(box)}
    >
      <p className="bank-region">
        {sentence('<strong>Region {region}</strong> holds all these keys', { region })}
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">{t('Store')}</span>
            </th>
            {heads.map(({ index, word, on, kind, asks }) => (
              <th key={index} scope="col" data-kind={kind} data-asks={asks}>
                <button
                  type="button"
                  disabled={word === null}
                  onClick={() => select({ type: 'entry', index })}
                >
                  <small>{index}</small>
                  <span>{word}</span>
                  <span>{on}</span>
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ store, name, leads, down, cells }) => (
            <tr key={store} data-down={down}>
              <th scope="row" data-leads={leads}>
                {name}
              </th>
              {cells.map(({ index, state, term }, i) => (
                <td key={index} data-asks={heads[i]?.asks} data-state={state}>
                  <b>{state === 'missing' ? '' : term}</b>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
