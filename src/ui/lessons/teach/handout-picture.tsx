// The cluster on paper: each store with what it has, the accounts, or the keys. The same models as on the wall, without color.

import { paragraph, t } from '../../../language/translate.ts';
import { isKeyPicture, type Scene } from '../../../scenes/scene-format.ts';
import type { HandoutQuestion } from '../../../scenes/handout.ts';
import { orderedMap, rangeWords } from '../../../projections/pd/ordered-map.ts';
import { duration, nodeName, plural, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { bankModel } from '../../world/bank-model.ts';
import { moreKeysWords } from '../../views/cards/card-model.ts';
import { afterName, footOf, wallModelOf } from '../../views/cards/wall-model.ts';
import { clientMapOf, type Described } from '../../views/map/client-map-model.ts';
import { locksOf } from '../../views/map/locks-model.ts';
import { readsOf } from '../../views/map/reads-model.ts';
import { splitsOf } from '../../views/map/splits-model.ts';
import { versionsModel } from '../../views/map/versions-model.ts';
import { regionShown } from '../../world/readings.ts';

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
            {log && <span>term {log.term}</span>}
            {dial !== null && (
              <span>{t('asks in {time}', { time: duration(dial.to - world.at) })}</span>
            )}
            {log?.rows.map(({ index, term, what, has }) => (
              <span key={index} className="paper-boxes">
                <span data-has={has}>
                  #{index} term {term}: {what}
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
      {footOf(world, model).dashes && <small>What is in a dashed box is not committed.</small>}
    </>
  );
}

/** Lines in one box. More are counted. */
const LINES_MAX = 12;

function Lines({ lines }: { lines: readonly string[] }) {
  const more = lines.length - LINES_MAX;
  return [...lines.slice(0, LINES_MAX), ...(more > 0 ? [`and ${more} more`] : [])].map(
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
  `Region ${id} ${range}, epoch ${version}${leader === null ? '' : `, ${nodeName(leader)} leads`}`;

const BOXES: Readonly<Record<string, (world: World) => Box[]>> = {
  'client-map'(world) {
    const { client, cache, regions } = clientMapOf(world, 'c1');
    return [
      [`${client}’s map`, '', cache.length === 0 ? ['empty'] : cache.map(regionLine)],
      ['The true map', '', regions.map(regionLine)],
    ];
  },
  splits(world) {
    const { regions, holders } = splitsOf(world);
    return [
      ...regions.map(({ id, range, count }): Box => [
        `Region ${id}`,
        range,
        [plural(count, 'key')],
      ]),
      ...holders.map(({ name, spans }): Box => [
        name,
        '',
        spans.map(({ id, state }) => `Region ${id}: ${state}`),
      ]),
    ];
  },
  reads: (world) =>
    readsOf(world).rows.map(({ store, status, term, cells, data }) => [
      nodeName(store),
      `${status}, term ${term}`,
      [
        ...cells.map(
          ({ index, text, state }) =>
            `Entry ${index}: ${text === '' ? state : `${text}, ${state}`}`,
        ),
        `Data: ${data}`,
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
    `Region ${region.id}`,
    rangeWords(region),
    region.entries.map(({ key, value }) => `${shown(key)} = ${shown(value)}`),
  ]);
  return <Boxes boxes={boxes} />;
}

function Versions({ world }: { world: World }) {
  const { rows, safePoint } = versionsModel(world);
  const linesOf = (key: string) =>
    rows
      .filter((row) => row.key === key)
      .map(
        ({ suffix, value, removed }) =>
          `${shown(key)}${suffix}: ${value}${removed ? ' (removed)' : ''}`,
      );
  return (
    <>
      <ul className="paper-picture">
        {[...new Set(rows.map(({ key }) => key))].map((key) => (
          <li key={key}>
            <strong>{shown(key)}</strong>, newest first
            <Lines lines={linesOf(key)} />
          </li>
        ))}
      </ul>
      {safePoint !== null && <small>The safe point is {safePoint}.</small>}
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
          <strong>{teller.client}</strong>
          {afterName(teller)}
        </li>
      ))}
    </ul>
  );
}
