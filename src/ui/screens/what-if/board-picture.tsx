// One history of a cluster with transactions or many Regions: its keys, stores and clients as tiles.

import { memo, type ReactNode } from 'react';
import { keyPairs, type Datum } from '../../../lab/what-if/data.ts';
import { t } from '../../../language/translate.ts';
import { leaderOf } from '../../../projections/cluster/questions.ts';
import { capital, commas, nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { requestWords } from '../../../projections/clients/request-words.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { nodeStatusWord } from '../../drawing/node-status.ts';
import type { PictureProps } from './card-picture.tsx';
import { stateOf } from './what-if-model.ts';

const KEYS_SHOWN = 8;

function nodesOf(world: World) {
  const regions = Object.keys(world.regions).map(Number);
  const leaders = regions.map((region) => leaderOf(world, region)?.store);
  return Object.values(world.nodes).map(({ id, kind, status }) => {
    const leads = leaders.filter((store) => store === id).length;
    const asked = world.clients[id]?.open[0]?.request;
    const role = leads > 0 ? t('leader') : t('follower');
    const running = {
      store:
        regions.length > 1
          ? t('leads {leads} of {all}', { leads: commas(leads), all: commas(regions.length) })
          : role,
      client:
        asked === undefined ? t('idle') : t('asks to {request}', { request: requestWords(asked) }),
      pd: nodeStatusWord('up'),
    }[kind];
    const share = kind === 'store' && regions.length > 1 ? leads / regions.length : null;
    return { id, kind, status, share, words: status === 'up' ? running : nodeStatusWord(status) };
  });
}

const valueWords = ({ value }: Datum): string => (value === null ? t('none') : shown(value));
const datumWords = (datum: Datum): string =>
  datum.locked ? t('{value}, locked', { value: valueWords(datum) }) : valueWords(datum);

export const BoardPicture = memo(function BoardPicture(props: Omit<PictureProps, 'at'>) {
  const { world, beside, besideName, chosen, onChoose } = props;
  const others = new Map<NodeId, string>(nodesOf(beside).map(({ id, words }) => [id, words]));
  const pairs = keyPairs(world, beside).map((pair) => ({
    ...pair,
    differs: pair.yours.value !== pair.other.value || pair.yours.locked !== pair.other.locked,
  }));
  const differing = pairs.filter(({ differs }) => differs);
  const keys = (pairs.length > KEYS_SHOWN && differing.length > 0 ? differing : pairs).slice(
    0,
    KEYS_SHOWN,
  );
  const tag = (words: string): ReactNode =>
    besideName !== null && (
      <span className="what-if-tile-tag">
        {besideName}: {words}
      </span>
    );
  const { look, words: state } = stateOf(world);
  const tiles = (isStore: boolean) =>
    nodesOf(world)
      .filter(({ kind }) => (kind === 'store') === isStore)
      .map(({ id, status, share, words }) => {
        const other = others.get(id) ?? t('not there');
        return (
          <button
            key={id}
            type="button"
            className="what-if-tile"
            data-status={status}
            data-differs={other !== words || undefined}
            aria-pressed={id === chosen}
            onClick={() => onChoose(id)}
          >
            <strong>{nodeName(id)}</strong> <span>{words}</span>
            {share !== null && <i style={{ width: `${100 * share}%` }} />}
            {other !== words && tag(other)}
          </button>
        );
      });
  return (
    <div className="what-if-board">
      <p className="what-if-state">{look === 'locked' ? state : capital(state)}</p>
      <div className="what-if-tiles">
        {keys.map(({ space, name, yours, other, differs }) => (
          <div
            key={`${space} ${yours.key}`}
            className="what-if-tile what-if-key"
            data-locked={yours.locked || undefined}
            data-differs={differs || undefined}
          >
            <code>{name}</code> <strong>{valueWords(yours)}</strong>{' '}
            <span>{yours.locked ? t('locked') : '\u00a0'}</span>
            {differs && tag(datumWords(other))}
          </div>
        ))}
      </div>
      {pairs.length > keys.length && (
        <p className="what-if-note">
          {t('Showing {count} of {all} keys. Keys that differ: {differing}.', {
            count: keys.length,
            all: commas(pairs.length),
            differing: commas(differing.length),
          })}
        </p>
      )}
      <div className="what-if-tiles">{tiles(true)}</div>
      <div className="what-if-tiles">{tiles(false)}</div>
    </div>
  );
});
