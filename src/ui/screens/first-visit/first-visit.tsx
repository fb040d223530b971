// One's own cluster, plain: one sentence, one button that is worth pressing now, and three stores that hold the same data.

import { useEffect } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { plainMoment } from '../../../projections/status/plain-moment.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { Icon } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { navigate } from '../../navigation/navigate.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { act } from '../../actions/tools.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { plainVisit } from './first-visit-words.ts';
import { NextButton, VisitColumn } from './opening-parts.tsx';

export function FirstVisit() {
  const { session } = useLive();
  const { phone } = useScreenKind();
  const { head, say, next, back } = useModel(plainVisit);
  const kills = next?.command?.type === 'kill' ? next.command : null;
  useEffect(() => {
    if (kills === null) return undefined;
    return listenToKeys('first-screen', (event) => {
      const isTaken = isInside(event, FIELDS) || useViewer.getState().selection !== null;
      return event.key !== 'k' || hasModifier(event) || isTaken ? null : () => act(session, kills);
    });
  }, [kills, session]);
  return (
    <VisitColumn head={head}>
      {phone && <Moment />}
      {say !== null && <p>{say}</p>}
      {next !== null && (
        <NextButton
          label={next}
          onClick={() =>
            next.command === null
              ? navigate({ screen: 'scene', source: 'lose-the-leader' })
              : void act(session, next.command)
          }
        />
      )}
      {back !== null && (
        <button
          type="button"
          className="big-button"
          onClick={() => void act(session, { type: 'restart', node: back })}
        >
          <Icon name="restart" />
          <strong>{t('Bring {store} back', { store: nodeName(back) })}</strong>
        </button>
      )}
    </VisitColumn>
  );
}

const makeMoment = (world: World, _now: Micros, region: RegionId) => plainMoment(world, region);

/** On a phone there is no room for it between the stores. */
function Moment() {
  const { title, sentences } = useModel(makeMoment);
  return (
    <p>
      <strong>{t('{text}.', { text: title })}</strong> {paragraph(sentences)}
    </p>
  );
}
