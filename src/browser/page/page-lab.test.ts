// Tests how `window.lab` forwards its calls to the simulation's worker.
import { expect, test, vi } from 'vitest';
import type { ConductorCalls } from '../protocol/protocol.ts';
import type { Caller } from '../protocol/rpc.ts';
import { newPageLab } from './page-lab.ts';
import { PageSession } from './page-session.ts';

/** Creates a lab whose fake worker responds to each call with that call's name and arguments. */
function echoingLab() {
  const call = new Proxy(
    {},
    {
      get:
        (_, name) =>
        async (...args: unknown[]) => [name, ...args],
    },
  );
  const caller = { call } as unknown as Caller<ConductorCalls>;
  const session = new PageSession(caller);
  const version = { loom: 'test', build: 'test', recording: 'test' };
  return { session, lab: newPageLab(session, caller, version) };
}

test('import opens a recording at its end, and follow opens it at its start', async () => {
  const { lab } = echoingLab();
  expect(await lab.import('text')).toEqual(['import', 'text', 'end']);
  expect(await lab.follow('text')).toEqual(['import', 'text', 'beginning']);
});

test('play takes a speed in milliseconds per second, and keeps the current speed if given none', async () => {
  const { lab, session } = echoingLab();
  const setSpeed = vi.spyOn(session, 'setSpeed').mockReturnValue();
  const play = vi.spyOn(session, 'play').mockReturnValue();
  for (const speed of [250, undefined, 'max'] as const) await lab.play(speed);
  expect(setSpeed.mock.calls).toEqual([[250_000], ['max']]);
  expect(play).toHaveBeenCalledTimes(3);
});
