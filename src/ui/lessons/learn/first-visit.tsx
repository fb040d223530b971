// One's own cluster, plain: one sentence, one button that is worth pressing now, and three stores that hold the same data.

import { useEffect } from 'react';
import { paragraph } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { plainMoment } from '../../../projections/status/plain-moment.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { Icon } from '../../kit/icon.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { FIELDS, hasModifier, isInside, listenToKeys } from '../../navigation/keys.ts';
import { navigate } from '../../navigation/navigate.ts';
import { useLive, useModel } from '../../world/live.ts';
import { act } from '../../actions/tools.ts';
import { useViewer } from '../../viewer/viewer-store.ts';
import { plainVisit } from './first-visit-words.ts';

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
    <section className="first-visit" aria-label="Now">
      <div className="first-visit-head" role="status">
        <h1>{head}</h1>
      </div>
      <div className="first-visit-under">
        {phone && <Moment />}
        {say !== null && <p>{say}</p>}
        {next !== null && (
          <button
            type="button"
            className="big-button big-primary big-next"
            onClick={() =>
              next.command === null
                ? navigate({ screen: 'scene', source: 'lose-the-leader' })
                : void act(session, next.command)
            }
          >
            <Icon name={next.icon} size={24} />
            <span>
              <strong>{next.words}</strong>
              <small>{next.under}</small>
            </span>
          </button>
        )}
        {back !== null && (
          <button
            type="button"
            className="big-button"
            onClick={() => void act(session, { type: 'restart', node: back })}
          >
            <Icon name="restart" />
            <strong>Bring {nodeName(back)} back</strong>
          </button>
        )}
      </div>
    </section>
  );
}

const makeMoment = (world: World, _now: Micros, region: RegionId) => plainMoment(world, region);

/** On a phone there is no room for it between the stores. */
function Moment() {
  const { title, sentences } = useModel(makeMoment);
  return (
    <p>
      <strong>{title}.</strong> {paragraph(sentences)}
    </p>
  );
}
