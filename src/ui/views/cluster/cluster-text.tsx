// The cluster's text form: each store with what it has, or the accounts. It uses the same models as Present.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { duration } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { bankModel } from '../../state/cluster/bank-model.ts';
import { moreKeysWords } from '../cards/card-model.ts';
import { tellerLine, footOf, wallModelOf } from '../cards/wall-model.ts';
import { regionShown } from '../../state/cluster/readings.ts';
import type { TextProps } from '../../drawing/view-props.ts';

export function ClusterText({ question: { world }, scene }: TextProps): ReactNode {
  const { accounts } = scene.cluster;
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
