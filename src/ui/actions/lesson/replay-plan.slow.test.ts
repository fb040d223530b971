// Tests replaying real runs frame by frame. Frames are counted rather than timed, so the result is deterministic.

import { expect, test } from 'vitest';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { actionsOf } from '../../../sim/actions.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { firstVisit, pressNext, tourNow } from '../../../testing/harness/drivers/new-user.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import { staticSession } from '../../app/static-page.ts';
import { noticesNow } from '../../platform/notices.ts';
import type { Live } from '../../state/cluster/live.ts';
import { WorldSource } from '../../state/cluster/world-source.ts';
import { offerReplay, replayRun } from './replay-run.ts';
import { isUnfinished, planReplay } from './replay-plan.ts';

const FRAME_MS = 25;

async function visit(seed: number, ...lines: string[]) {
  const all: JournalRecord[] = [];
  const lab = await firstVisit(seed, (batch) => void all.push(...batch));
  for (const line of lines) expect(await lab.run(line)).toMatchObject({ ok: true });
  const open = (records = all): Live => {
    const session = staticSession({ records, at: lab.conductor.now });
    return { session, source: new WorldSource(session) };
  };
  return { lab, all, open };
}

/** Returns the virtual time of every frame, and how long each headline was shown. */
function watch(live: Live) {
  const { lookBack } = live.source;
  const instants: number[] = [];
  const shown: { what: string; ms: number }[] = [];
  replayRun(live);
  while (lookBack.looking !== null && instants.length < 10_000) {
    const { at, world } = lookBack.looking;
    const { what } = narrate(world, at);
    if (shown.at(-1)?.what !== what) shown.push({ what, ms: 0 });
    shown.at(-1)!.ms += FRAME_MS;
    lookBack.frame(instants.push(at) * FRAME_MS);
  }
  expect(lookBack.isLive).toBe(true);
  return { instants, shown, headlines: shown.map(({ what }) => what) };
}

test.each(Array.from({ length: sampled(3, 20) }, (_, place) => place + 1))(
  'with seed %i, a replay of the tour shows every headline long enough, and skips setup and idle time',
  async (seed) => {
    const { lab, open } = await visit(seed, 'wait 20s');
    const seen = new Set<string>();
    while (tourNow(lab).step.type !== 'end' && lab.now() < 80_000) {
      if ((await pressNext(lab)) === null) await lab.pass(5000);
      seen.add(narrate(lab.world, lab.conductor.now).what);
    }
    await lab.run('wait 60s');
    const actions = actionsOf(lab.conductor.recording().commands);
    const live = open();
    expect(planReplay(live)).toMatchObject({
      actions: actions.map(({ at }) => at),
      story: 'whole',
    });
    const { instants, shown, headlines } = watch(live);
    expect(instants[0]).toBe(actions[0]!.at - 1000);
    expect(headlines).toEqual(expect.arrayContaining([...seen]));
    expect(shown.slice(1).filter(({ ms }) => ms < 2000 || ms > 7000)).toEqual([]);
    const prepared = actions.filter(({ setup }) => setup.length > 0);
    expect(prepared).not.toEqual([]);
    for (const { setup, at } of prepared)
      expect(instants.filter((each) => setup[0]!.at <= each && each < at)).toEqual([]);
    expect(isUnfinished(live)).toBe(false);
  },
);

test('a run without an action offers no replay, and Replay says why', async () => {
  const live = (await visit(1, 'wait 1s')).open();
  offerReplay(live);
  expect(noticesNow()).toEqual([]);
  expect(watch(live).instants).toEqual([]);
  expect(noticesNow()[0]?.text).toContain('nothing to replay');
});

test('a run that was shared at the instant of its only action leads up to it', async () => {
  const { lab, open } = await visit(1, 'wait 1s');
  await pressNext(lab);
  const live = open();
  expect(watch(live).headlines).toHaveLength(1);
  expect(isUnfinished(live)).toBe(true);
});

test('in an old run without marks, every command is an action', async () => {
  const { lab, all, open } = await visit(1, 'kill s1', 'wait 5s');
  const live = open(all.map(({ mark: _mark, ...record }) => record));
  expect(planReplay(live).actions).toEqual(lab.conductor.recording().commands.map(({ at }) => at));
  expect(watch(live).headlines.at(-1)).toBe(narrate(lab.world, lab.conductor.now).what);
});

test('a replay starts at the oldest record that the page keeps, and knows that it is shortened', async () => {
  const { all, open } = await visit(1, 'put a 1', 'wait 60s', 'kill s1', 'wait 5s');
  const live = open();
  Object.assign(live.session, { kept: () => all.slice(2000) });
  expect(planReplay(live)).toMatchObject({ actions: [expect.any(Number)], story: 'shortened' });
  expect(watch(live).instants[0]).toBe(live.source.lookBack.begins());
});
