// The cluster on paper: each store with what it has, the accounts, or the keys. The same models as on the wall, without color.

import { paragraph, t } from '../../../language/translate.ts';
import { isKeyPicture, type Scene } from '../../../scenes/scene-format.ts';
import type { HandoutQuestion } from '../../../scenes/handout.ts';
import { orderedMap, rangeWords } from '../../../projections/pd/ordered-map.ts';
import { standingWord } from '../../../projections/raft/replica-words.ts';
import { duration, nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { sentence } from '../../components/sentence.tsx';
import { bankModel } from '../../state/cluster/bank-model.ts';
import { moreKeysWords } from '../../views/cards/card-model.ts';
import { tellerLine, footOf, wallModelOf } from '../../views/cards/wall-model.ts';
import { clientMapOf, type Described } from '../../views/keys/client-map-model.ts';
import { locksOf } from '../../views/keys/locks-model.ts';
import { readsOf } from '../../views/keys/reads-model.ts';
import { splitsOf } from '../../views/keys/splits-model.ts';
import { rowsOnDiskModel } from '../../views/keys/rows-on-disk-model.ts';
import { regionShown } from '../../state/cluster/readings.ts';

export function HandoutPicture({ question, scene }: { question: HandoutQuestion; scene: Scene }) {
  const { world, picture, figure } = question;
  const { accounts } = scene.cluster;
  if (figure !== null)
    return (
      <ul className="paper-picture">
        <li>
          <span>{paragraph(figure)}</span>
        </li>
      </ul>
    );
  if (picture === 'versions') return <Versions world={world} />;
  const boxes = BOXES[picture ?? '']?.(world);
  if (boxes !== undefined) return <Boxes boxes={boxes} />;
  if (isKeyPicture(picture)) return <Keys world={world} />;
  if (accounts.length > 0) return <Accounts world={world} keys={accounts} />;
  const model = wallModelOf(scene)(world, world.at, regionShown(world, null));
  return (
    <>
      <ul className="paper-picture">
        {model.cards.map(({ node, look, name, word, log, dial, writes, otherKeys }) => (
          <li key={node} data-look={look}>
            <strong>{name}</strong> {word}
            {log && <span>{t('term {term}', { term: log.term })}</span>}
            {dial !== null && (
              <span>{t('asks in {time}', { time: duration(dial.to - world.at) })}</span>
            )}
            {log?.rows.map(({ index, term, what, has }) => (
              <span key={index} className="paper-boxes">
                <span data-has={has}>
                  {t('#{index} term {term}: {what}', { index, term, what })}
                </span>
              </span>
            ))}
            <span className="paper-boxes">
              {writes.map(({ key, value, has }) => (
                <span key={`${key} ${value}`} data-has={has}>
                  {has !== 'no' && `${key} ${value}`}
                </span>
              ))}
            </span>
            {otherKeys !== null && otherKeys > 0 && <span>{moreKeysWords(otherKeys)}</span>}
          </li>
        ))}
      </ul>
      {footOf(world, model).dashes && (
        <small>{t('What is in a dashed box is not committed.')}</small>
      )}
    </>
  );
}

/** Lines in one box. More are counted. */
const LINES_MAX = 12;

function Lines({ lines }: { lines: readonly string[] }) {
  const more = lines.length - LINES_MAX;
  return [...lines.slice(0, LINES_MAX), ...(more > 0 ? [t('and {more} more', { more })] : [])].map(
    (line, i) => <span key={i}>{line}</span>,
  );
}

type Box = readonly [head: string, beside: string, lines: readonly string[]];

function Boxes({ boxes }: { boxes: readonly Box[] }) {
  return (
    <ul className="paper-picture">
      {boxes.map(([head, beside, lines]) => (
        <li key={head}>
          <strong>{head}</strong> {beside}
          <Lines lines={lines} />
        </li>
      ))}
    </ul>
  );
}

const regionLine = ({ id, range, version, leader }: Described): string =>
  leader === null
    ? t('Region {id} {range}, epoch {version}', { id, range, version })
    : t('Region {id} {range}, epoch {version}, {leader} leads', {
        id,
        range,
        version,
        leader: nodeName(leader),
      });

const entryState = (state: string): string =>
  t(
    '{state, select, applied {applied} committed {committed} stored {stored} held {held} missing {missing} other {trimmed}}',
    { state },
  );

const BOXES: Readonly<Record<string, (world: World) => Box[]>> = {
  'client-map'(world) {
    const { client, cache, regions } = clientMapOf(world, 'c1');
    return [
      [
        t('{client}’s map', { client }),
        '',
        cache.length === 0 ? [t('empty')] : cache.map(regionLine),
      ],
      [t('The true map'), '', regions.map(regionLine)],
    ];
  },
  splits(world) {
    const { regions, holders } = splitsOf(world);
    return [
      ...regions.map(({ id, range, count }): Box => [
        t('Region {id}', { id }),
        range,
        [t('{count, plural, one {# key} other {# keys}}', { count })],
      ]),
      ...holders.map(({ name, spans }): Box => [
        name,
        '',
        spans.map(({ id, state }) =>
          t(
            'Region {id}: {state, select, leader {leader} follower {follower} down {down} cached {cached} other {out of date}}',
            { id, state },
          ),
        ),
      ]),
    ];
  },
  reads: (world) =>
    readsOf(world).rows.map(({ store, status, term, cells, data }) => [
      nodeName(store),
      t('{status}, term {term}', { status: standingWord(status), term }),
      [
        ...cells.map(({ index, text, state }) =>
          text === ''
            ? t('Entry {index}: {state}', { index, state: entryState(state) })
            : t('Entry {index}: {text}, {state}', { index, text, state: entryState(state) }),
        ),
        t('Data: {data}', { data }),
      ],
    ]),
  locks: (world) =>
    locksOf(world, world.at).cards.map(({ key, value, title, fields }) => [
      shown(key),
      value,
      [title, ...fields.map((field) => field.join(': '))],
    ]),
};

function Keys({ world }: { world: World }) {
  const boxes = orderedMap(world).regions.map((region): Box => [
    t('Region {id}', { id: region.id }),
    rangeWords(region),
    region.entries.map(({ key, value }) => `${shown(key)} = ${shown(value)}`),
  ]);
  return <Boxes boxes={boxes} />;
}

function Versions({ world }: { world: World }) {
  const { rows, safePoint } = rowsOnDiskModel(world);
  const linesOf = (key: string) =>
    rows
      .filter((row) => row.key === key)
      .map(({ suffix, value, removed }) =>
        removed
          ? t('{version}: {value} (removed)', { version: `${shown(key)}${suffix}`, value })
          : `${shown(key)}${suffix}: ${value}`,
      );
  return (
    <>
      <ul className="paper-picture">
        {[...new Set(rows.map(({ key }) => key))].map((key) => (
          <li key={key}>
            {sentence('<strong>{key}</strong>, newest first', { key: shown(key) })}
            <Lines lines={linesOf(key)} />
          </li>
        ))}
      </ul>
      {safePoint !== null && <small>{t('The safe point is {safePoint}.', { safePoint })}</small>}
    </>
  );
}

function Accounts({ world, keys }: { world: World; keys: readonly string[] }) {
  const { accounts, tellers } = bankModel(world, world.at, keys, true);
  return (
    <ul className="paper-picture">
      {accounts.map(({ key, name, value, waiting, role, shortFoot }) => (
        <li key={key}>
          <strong>{name}</strong> {value}
          {waiting !== null && ` → ${waiting}`}
          <span>{shortFoot}</span>
          <span>{role}</span>
        </li>
      ))}
      {tellers.map((teller) => (
        <li key={teller.client} data-look={teller.dead ? 'down' : undefined}>
          {tellerLine(teller)}
        </li>
      ))}
    </ul>
  );
}
