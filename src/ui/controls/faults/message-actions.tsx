// What can be done with the chosen message: the entries of its menu, as buttons.

import { flightById } from '../../../projections/state/flights.ts';
import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { duration } from '../../../projections/state/format.ts';
import { useLive, useModel } from '../../world/live.ts';
import { EntryButton } from './entry-button.tsx';
import { menuOf } from './menu-model.ts';
import { DELAY } from './tool-work.ts';
import { give } from './touch.ts';

export function MessageActions({ id }: { id: string }) {
  const menu = useModel(
    (world, _now, region) => menuOf(world, region, { type: 'message', id }),
    [id],
  );
  if (menu === null) return null;
  const [verbs = [], kinds = []] = menu.groups;
  return (
    <div
      className="message-actions inspector-actions"
      role="group"
      aria-label="Actions for this message"
    >
      {verbs.map((entry) =>
        entry.icon === 'clock' ? (
          <Delay key="delay" id={id} />
        ) : (
          <EntryButton key={entry.word} entry={entry} />
        ),
      )}
      {kinds.slice(0, 2).map((entry) => (
        <EntryButton key={entry.word} entry={entry} className="message-kind" />
      ))}
    </div>
  );
}

/** By how much, and the button that does it. */
function Delay({ id }: { id: string }) {
  const live = useLive();
  const [ms, setMs] = useState(String(DELAY / 1000));
  const by = Math.round(Number(ms) * 1000);
  const valid = Number.isSafeInteger(by) && by > 0;
  return (
    <span className="message-delay">
      <Button
        look="small"
        icon="clock"
        disabled={!valid}
        onClick={() => {
          const flight = flightById(live.source.world, id);
          if (flight !== undefined) give(live, [{ type: 'delay', message: flight.sent, by }]);
        }}
      >
        Delay{valid ? ` by ${duration(by)}` : ''}
      </Button>
      <input
        className="input message-delay-by"
        type="number"
        min={1}
        max={60_000}
        aria-label="Delay, milliseconds"
        value={ms}
        onChange={({ target }) => setMs(target.value)}
      />
    </span>
  );
}
