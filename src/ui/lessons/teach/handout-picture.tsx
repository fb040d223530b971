// The cluster on paper: each store with what it has, the accounts, or the keys. The same models as on the wall, without color.

import { isKeyPicture, type Scene } from '../../../lab/scene-format.ts';
import { orderedMap, rangeWords } from '../../../projections/facts/ordered-map.ts';
import { duration, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { bankModel } from '../../session/bank-model.ts';
import { afterName, footOf, wallModelOf } from '../../views/cards/wall-model.ts';
import { versionsModel } from '../../views/map/versions-model.ts';
import { regionShown } from '../../session/readings.ts';

export function HandoutPicture({ world, scene }: { world: World; scene: Scene }) {
  const { accounts } = scene.cluster;
  if (scene.picture === 'versions') return <Versions world={world} />;
  if (isKeyPicture(scene.picture)) return <Keys world={world} />;
  if (accounts.length > 0) return <Accounts world={world} keys={accounts} />;
  const model = wallModelOf(scene)(world, world.at, regionShown(world, null));
  return (
    <>
      <ul className="paper-picture">
        {model.cards.map(({ node, look, name, word, log, asks, writes }) => (
          <li key={node} data-look={look}>
            <strong>{name}</strong> {word}
            {log && <span>term {log.term}</span>}
            {asks !== null && <span>asks in {duration(asks.to - world.at)}</span>}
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

function Keys({ world }: { world: World }) {
  return (
    <ul className="paper-picture">
      {orderedMap(world).regions.map((region) => (
        <li key={region.id}>
          <strong>Region {region.id}</strong> {rangeWords(region)}
          <Lines
            lines={region.entries.map(({ key, value }) => `${shown(key)} = ${shown(value)}`)}
          />
        </li>
      ))}
    </ul>
  );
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
