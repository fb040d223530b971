// Tests that history discarded by an unsafe recovery cannot affect the recovered data. Each case also runs with its
// safety rule off, to show the failure.
import { expect, test } from 'vitest';
import { forecastRecovery } from '../../projections/topics/recovery/recovery-forecast.ts';
import { forecastText } from '../../projections/topics/recovery/recovery-words.ts';
import { checkLinearizable } from '../../sim/judges/linearizable.ts';
import { operationHistoryOf } from '../../sim/judges/operation-history.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import {
  type ClusterLab,
  labAfter,
  membersOf,
  problemsOf,
  type ScriptStep,
} from '../../testing/harness/drivers/lab-after.ts';
import { withSaves } from '../../testing/harness/drivers/replays.ts';

const ANN = ['put ann 1', 0.5];
const ON_THREE = { 'replication.max-replicas': 3 };
const BY_HAND = { ...ON_THREE, 'schedule.replica-schedule-limit': 0 };

const destroy = (...stores: number[]): ScriptStep[] => stores.map((id) => `destroy s${id}`);
const recover = (...stores: number[]): string => `unsafe remove-failed-stores ${stores.join(',')}`;
/** Destroys the stores, waits, and starts an unsafe recovery without them. */
const lose = (...stores: number[]): ScriptStep[] => [
  ...destroy(...stores),
  3.5,
  recover(...stores),
];
const move = (region: number, from: number, to: number): ScriptStep[] => [
  `operator add transfer-peer r${region} s${from} s${to}`,
  'wait until {operators().length == 0}',
  0.5,
];

/** Reads a key, and returns its value or how the read failed. */
async function read(lab: ClusterLab, key: string): Promise<unknown> {
  await runAll(lab, [`get ${key}`]);
  await lab.pass(4_000_000);
  const { ended = [], open = [] } = lab.world.clients.c1 ?? {};
  const outcome = open.length > 0 ? null : ended.at(-1)?.outcome;
  return outcome?.status === 'ok' && 'value' in outcome.result ? outcome.result.value : 'no answer';
}

const lastStage = ({ world }: ClusterLab) => world.recovery.run?.stages.at(-1);

/**
 * Checks that recovery preserves the key `ann` with all rules on. Returns that cluster, and what a client reads with
 * `rule` off.
 */
async function compareWithRuleOff(
  rule: string,
  steps: ScriptStep[],
  settings: Parameters<typeof labAfter>[2] = {},
) {
  const lab = await labAfter(steps, [], settings);
  expect([lastStage(lab)?.stage, await read(lab, 'ann'), problemsOf(lab)]).toEqual([
    'Finished',
    '1',
    [],
  ]);
  return { lab, without: await read(await labAfter(steps, [rule], settings), 'ann') };
}

/** S3 persists its own removal and then a write, but never learns that they are committed. */
const REMOVAL_IN_TAIL = [
  ...ANN,
  'hold all from s2 to s1',
  'hold all from s3 to s1',
  'remove-peer r1 s3',
  0.05,
  'put bob 2',
  0.1,
];

test('a forced leader cancels its own removal, and keeps the writes after it', async () => {
  const steps = [...REMOVAL_IN_TAIL, ...lose(1, 2), 3];
  const { lab, without } = await compareWithRuleOff('raftstore/cancel-own-removal', steps);
  expect([await read(lab, 'bob'), without]).toEqual(['2', null]);
  expect(await withSaves(lab.conductor.recording(), 1, { every: 1_000_000 })).toBe(lab.hash());
});

test('a surviving learner refuses that removal too', async () => {
  const steps = [
    'add-learner r1 s4',
    1,
    ...REMOVAL_IN_TAIL,
    ...lose(1, 2),
    5,
    'consistency-check r1',
    1,
  ];
  const lab = await labAfter(steps, [], { ...BY_HAND, stores: 4 });
  expect([membersOf(lab), await read(lab, 'ann'), problemsOf(lab)]).toEqual([
    '1L 2L 3V 4L',
    '1',
    [],
  ]);
});

test('a forced learner asks for votes above the term of a voter that campaigned alone', async () => {
  // Without PreVote, each campaign raises S3's term. The learner never finds out, because it gets no vote requests.
  const alone = ['isolate s3', 'add-learner r1 s4', 1, ...ANN, 40];
  const steps = [...alone, ...destroy(1, 2), 'heal', 3.5, recover(1, 2), 8];
  const settings = { ...BY_HAND, stores: 4, 'raftstore.prevote': false };
  expect((await compareWithRuleOff('pd/force-above-terms', steps, settings)).without).toBe(
    'no answer',
  );
});

/** S2 and S3 persist the promotion of S4, but never learn that it is committed. */
const PROMOTION_IN_TAIL = [
  ...ANN,
  'add-learner r1 s4',
  1,
  'cut s2 s1',
  'cut s3 s1',
  'promote r1 s4',
  0.1,
];

test('a Region whose pending membership change costs it the majority is recovered in one attempt', async () => {
  const steps = [
    ...PROMOTION_IN_TAIL,
    'hold MsgRequestPreVote',
    ...lose(1, 4),
    1.5,
    'release all',
    8,
  ];
  const { without } = await compareWithRuleOff('pd/count-coming-voters', steps, {
    ...BY_HAND,
    stores: 4,
  });
  expect(without).toBe('no answer');
});

test('a forced leader does not wait for a voter that its log adds, and that is gone', async () => {
  const steps = [
    ...ANN,
    'cut s3 s1',
    'add-peer r1 s4',
    "wait until {peer('s3').persisted > peer('s3').commit}",
    'kill s3',
    'heal',
    2,
    'remove-peer r1 s4',
    2,
    ...destroy(1, 2),
    'restart s3',
    3.5,
    recover(1, 2),
    6,
  ];
  const { without } = await compareWithRuleOff('pd/count-coming-voters', steps, {
    ...BY_HAND,
    stores: 4,
  });
  expect(without).toBe('no answer');
});

test.each([
  ['alone', 3, [], [2, 3]],
  ['with a survivor that has a longer log', 5, ['isolate s2'], [3, 4, 5]],
])(
  'a leader that applied ahead of its disk goes on from its data, %s',
  async (_, stores, lag, failed) => {
    const ahead = [
      'disk s1 slow 5s',
      'put bob 1',
      0.3,
      ...lag,
      'put bob 2',
      0.3,
      ...ANN,
      0.5,
      'kill s1',
      'disk s1 ok',
    ];
    const steps = [
      ...ahead,
      ...destroy(...failed),
      'heal',
      'hold MsgRequestPreVote',
      'restart s1',
      3.5,
      recover(...failed),
      'release all',
      6,
    ];
    const settings = { stores, 'replication.max-replicas': stores };
    expect(
      (await compareWithRuleOff('raftstore/force-from-applied', steps, settings)).without,
    ).toBe('no answer');
  },
);

/** S3 misses its removal, and S4 gets a tombstone with a later epoch. */
const LATER_TOMBSTONE = [...ANN, 'kill s3', ...move(1, 3, 4), ...move(1, 4, 5)];

test('a store with a tombstone from the lost history takes a new replica', async () => {
  const steps = [...LATER_TOMBSTONE, ...destroy(1, 2, 5), 'restart s3', 3.5, recover(1, 2, 5), 12];
  const { lab, without } = await compareWithRuleOff('raftstore/outrank-tombstones', steps, {
    ...ON_THREE,
    stores: 5,
  });
  expect([membersOf(lab), without]).toEqual(['3V 4V', 'no answer']);
});

test('a scan misses no key because its client has cached a version that was lost', async () => {
  const lost = [
    ...ANN,
    'put kim 1',
    'put zoe 1',
    0.5,
    'isolate s3',
    'split p',
    1,
    'get ann',
    1,
    'get zoe',
    1,
  ];
  const steps = [...lost, ...lose(1, 2), 'heal', 3, 'split f', 1, "scan ''", 6];
  const scanned = async (broken: string[]) => {
    const { world } = await labAfter(steps, broken, { 'raftstore.right-derive-when-split': false });
    return JSON.stringify(world.clients.c1?.ended.at(-1)?.outcome).match(/ann|kim|zoe/g);
  };
  expect(await scanned([])).toEqual(['ann', 'kim', 'zoe']);
  expect(await scanned(['raftstore/outrank-tombstones'])).toEqual(['ann', 'zoe']);
});

test('PD does not tell the last copy that it was removed', async () => {
  const steps = [
    ...ANN,
    'kill s3',
    ...move(1, 3, 4),
    ...destroy(1, 2, 4),
    'restart s3',
    16,
    recover(1, 2, 4),
    3,
  ];
  const { without } = await compareWithRuleOff('pd/keep-last-copy', steps, {
    ...ON_THREE,
    stores: 4,
  });
  expect(without).toBe(null);
});

test('a tombstone does not tell the last copy either, although it has not had a plan yet', async () => {
  const moved = [...ANN, 'isolate s3', ...move(1, 3, 4), ...move(1, 2, 5), ...destroy(1, 4, 5)];
  const steps = [...moved, 4, 'heal', 2.5, recover(1, 4, 5), 3];
  const { without } = await compareWithRuleOff('pd/keep-last-copy', steps, {
    ...ON_THREE,
    stores: 5,
  });
  expect(without).toBe(null);
});

test('a late message from a failed store destroys nothing, even after a restart', async () => {
  const held = [...LATER_TOMBSTONE, 'hold all from s1 to s3', 'cut s2 s3', 'restart s3', 3];
  const steps = [...held, ...lose(1, 2, 4, 5), 3, 'kill s3', 'restart s3', 1, 'release all', 1];
  const { without } = await compareWithRuleOff('raftstore/ignore-failed-stores', steps, {
    ...ON_THREE,
    stores: 5,
  });
  expect(without).toBe('no answer');
});

test('PD drops the late heartbeat of a failed leader', async () => {
  const steps = [
    ...ANN,
    'isolate s3',
    'hold region-heartbeat from s1',
    'split m',
    1,
    ...destroy(1, 2),
    'heal',
    3.5,
    recover(1, 2),
    3,
    'release all',
    3,
  ];
  // Turn off `outrank-tombstones` in both runs, because its version bump would also make the heartbeat stale.
  const readWithout = async (...rules: string[]) =>
    read(
      await labAfter(
        [...steps, 'kill c1', 'restart c1'],
        ['raftstore/outrank-tombstones', ...rules],
      ),
      'ann',
    );
  expect(await readWithout()).toBe('1');
  expect(await readWithout('raftstore/ignore-failed-stores')).toBe('no answer');
});

/** S3 applies PrepareMerge but never gets CommitMerge. It learns of the merge from the tombstone on S2. */
const NOTIFIED_SOURCE = [...ANN, 'split m', 3, 'cut s1 s3', 'merge r1001 r1', 4];

test('a notification about a lost merge does not destroy the source Region', async () => {
  const { without } = await compareWithRuleOff('raftstore/distrust-lost-news', [
    ...NOTIFIED_SOURCE,
    ...lose(1, 2),
    4,
  ]);
  expect(without).toBe('no answer');
});

test('a store with the tombstone of a source takes a replica of it, once the merge is undone', async () => {
  const moved = [...ANN, 'split m', 2, 'kill s3', ...move(1, 3, 4), ...move(1001, 3, 4)];
  const merged = [...moved, 'merge r1001 r1', 2, ...move(1, 4, 5)];
  const steps = [...merged, ...destroy(1, 2, 5), 'restart s3', 3.5, recover(1, 2, 5), 14];
  const { lab } = await compareWithRuleOff('raftstore/outrank-tombstones', steps, {
    ...ON_THREE,
    stores: 5,
  });
  expect([membersOf(lab, 1), membersOf(lab, 1001)]).toEqual(['3V 4V', '3V 4V']);
});

test('a learner whose removal the survivor missed does not come back with its old id', async () => {
  const removed = [...ANN, 'add-learner r1 s4', 1, 'isolate s3', 'remove-peer r1 s4', 1];
  const steps = [...removed, ...lose(1, 2), 1.5, 'heal', 4];
  const lab = await labAfter(steps, [], { ...BY_HAND, stores: 4 });
  expect([membersOf(lab), await read(lab, 'ann'), problemsOf(lab)]).toEqual(['1L 2L 3V', '1', []]);
});

test('a member whose store has merged it away gets a new replica there', async () => {
  const merged = [
    ...ANN,
    'split m',
    3,
    'cut s1 s3',
    'merge r1001 r1',
    0.1,
    'isolate s3',
    2,
    ...move(1, 2, 4),
  ];
  const steps = [...merged, ...destroy(1, 4), 3.5, recover(1, 4), 1.5, 'heal', 8];
  const lab = await labAfter(steps, [], { ...ON_THREE, stores: 4 });
  expect([membersOf(lab, 1001), await read(lab, 'ann'), problemsOf(lab)]).toEqual([
    '2V 3V',
    '1',
    [],
  ]);
});

test.each([
  ['left', 1],
  ['right', 1001],
])('the keys of a lost %s half keep the data of the old parent', async (half, moved) => {
  const split = [...ANN, 'put zoe 1', 0.5, 'kill s3', 'split m', 1, ...move(moved, 3, 4)];
  const apart = [...destroy(1, 2), 'cut s3 s4', 'cut s4 s3', 'restart s3', 3.5];
  const steps = [...split, ...apart, recover(1, 2), 1.5, 'heal', 6];
  const settings = { ...ON_THREE, stores: 4 };
  const key = half === 'left' ? 'ann' : 'zoe';
  const lab = await labAfter(steps, [], settings);
  expect([lastStage(lab)?.stage, await read(lab, key), problemsOf(lab)]).toEqual([
    'Finished',
    '1',
    [],
  ]);
  const without = await labAfter(steps, ['pd/salvage-keys'], settings);
  expect(await read(without, key)).toBe(half === 'left' ? 'no answer' : null);
});

test('PD forgets a Region whose listed voter is alive, but no longer has it', async () => {
  // The first recovery wipes the merge's source Region, and the second creates an empty Region for its keys.
  const wiping = ['raftstore/distrust-lost-news', 'raftstore/outrank-tombstones'];
  const steps = [...NOTIFIED_SOURCE, ...lose(1, 2), 6, recover(1, 2), 3];
  const routed = async (broken: string[]) =>
    Object.keys((await labAfter(steps, broken)).world.pd.regions);
  expect(await routed(wiping)).toEqual(['1', expect.not.stringMatching('1001')]);
  expect(await routed([...wiping, 'pd/forget-unheld-regions'])).toEqual(['1', '1001']);
});

test.each([
  ['has a hung disk', ['disk s2 stuck', 'put ann 2', 0.5], []],
  ['cannot reach it', ['cut s1 s2', 'put ann 2', 0.5], []],
  ['cannot answer it', ['cut s2 s1'], []],
  ['is paused', [], ["wait until {last('pd/recovery-stage').stage == 'ForceLeader'}", 'pause s2']],
])('a timeout names the survivor that %s, not the forced leader', async (_, before, during) => {
  const steps = [
    ...ANN,
    ...before,
    ...destroy(3, 4, 5),
    3.5,
    `${recover(3, 4, 5)} --timeout 5s`,
    ...during,
    5.5,
  ];
  const errorOf = async (broken: string[]) =>
    lastStage(await labAfter(steps, broken, { stores: 5, 'replication.max-replicas': 5 }))?.error;
  expect(await errorOf([])).toBe('it timed out while it waited for S2');
  expect(await errorOf(['pd/name-holdup'])).toContain('S1');
});

test('a timeout names a forced leader whose own disk hangs', async () => {
  const steps = [
    ...ANN,
    ...destroy(3, 4, 5),
    3.5,
    'disk s1 stuck',
    `${recover(3, 4, 5)} --timeout 5s`,
    5.5,
  ];
  const lab = await labAfter(steps, [], { stores: 5, 'replication.max-replicas': 5 });
  expect(lastStage(lab)?.error).toBe('it timed out while it waited for S1');
});

const UNHEARD_SPLIT = ['kill s3', 'hold region-heartbeat', 'split-at-leader r1 m', 1];
const RESTART_PD = ['kill pd1', 'restart pd1'];

test.each<[string, ScriptStep[], ScriptStep[], object]>([
  ['a split, and restarts', UNHEARD_SPLIT, RESTART_PD, {}],
  ['a split, and loses its leader', UNHEARD_SPLIT, ['kill pd1', 6], { 'pd.members': 3 }],
  [
    'a split, and restarts in the middle of a recovery',
    ['kill s3', 'split m', 1],
    [3.5, recover(1, 2), "wait until {seen('pd/regions-forgotten')}", 0.02, ...RESTART_PD],
    {},
  ],
])('a scan finds every key if PD allows %s', async (_what, change, forget, settings) => {
  const lost = ['get z', 1, ...destroy(1, 2), 'restart s3', ...forget, 4, recover(1, 2), 6];
  const steps = ['batch-put a 1 p 2 z 3', 1, ...change, ...lost];
  const scanned = async (broken: string[]) => {
    const lab = await labAfter(steps, broken, settings);
    if (lab.world.holds.length > 0) await runAll(lab, ['release all']);
    await runAll(lab, ['wait 1s', 'split t', 'wait 2s', "scan '' --reverse", 'wait 5s']);
    const history = operationHistoryOf(lab.journal.since(0));
    return [history.at(-1)?.value?.length, checkLinearizable(history).verdict, problemsOf(lab)];
  };
  expect(await scanned([])).toEqual([3, 'linearizable', []]);
  expect(await scanned(['pd/outrank-forgotten'])).toEqual([2, 'violated', ['epoch-range']]);
});

/** S3 has the last copy because it missed its own removal, and S2 has a tombstone. */
const LAST_COPY = [...ANN, 'kill s3', ...move(1, 3, 4), ...move(1, 2, 5)];
const NOTIFIED_LATE = ['hold all from s2 to s3', 'restart s3', 3];
const GIVEN_UP = "wait until {['s1', 's4', 's5'].every(s => store(s).pd != 'Up')}";
const TELL = ['release all from s2 to s3', 1];

test.each<[string, ScriptStep[], ScriptStep[]]>([
  ['overtakes the plan', [], TELL],
  ['arrives while the store cannot hear PD', ['cut pd1 s3'], [...TELL, 'heal']],
])('the last copy stays if the news of its removal %s', async (_what, before, after) => {
  const lost = [
    ...LAST_COPY,
    'cut s1 s3',
    ...NOTIFIED_LATE,
    ...before,
    ...destroy(1, 4, 5),
    GIVEN_UP,
  ];
  const settings = { ...ON_THREE, stores: 5 };
  const rule = 'raftstore/removal-lease';
  const { without } = await compareWithRuleOff(
    rule,
    [...lost, recover(1, 4, 5), ...after, 12],
    settings,
  );
  expect(without).toBeNull();
  const forecast = async (broken: string[]) =>
    forecastText(forecastRecovery((await labAfter(lost, broken, settings)).world, [1, 4, 5]));
  expect(await forecast([])).toMatch(/will lose nothing/);
  expect(await forecast([rule])).toMatch(/not certain yet/);
});

test('if PD has missed the moves too, the forecast promises nothing until the survivors have reported', async () => {
  const moves = [
    'add-peer r1 s4',
    1,
    'remove-peer r1 s3',
    1,
    'add-peer r1 s5',
    1,
    'remove-peer r1 s2',
    1,
  ];
  const unheard = [...ANN, 'kill s3', 'hold region-heartbeat', ...moves];
  const lost = [...unheard, ...destroy(1, 4, 5), ...NOTIFIED_LATE, 0.5, recover(1, 4, 5)];
  const settings = { ...BY_HAND, stores: 5 };
  const forecast = ({ world }: ClusterLab) => forecastText(forecastRecovery(world, [1, 4, 5]));
  const reported = "wait until {count('pd/recovery-stage') > 1}";
  const early = await labAfter(lost, [], settings);
  expect(forecast(early)).toMatch(/not certain yet.\nS3 missed a change to Region 1/);
  await runAll(early, ['release all', reported]);
  expect(forecast(early)).toMatch(/will lose one confirmed write/);
  await runAll(early, ['wait 5s']);
  expect(JSON.stringify(await early.run('why key ann'))).toMatch(
    /S3 had that entry, but deleted its replica/,
  );
  const late = await labAfter([...lost, reported], [], settings);
  expect(forecast(late)).toMatch(/will lose nothing/);
  await runAll(late, ['release all', 'wait 5s']);
  expect(await read(late, 'ann')).toBe('1');
});

test('a Tombstone store deletes the replica whose removal it missed', async () => {
  const buried = ['isolate s3', 'store delete s3', "wait until {store('s3').pd == 'Tombstone'}"];
  const { world } = await labAfter([...ANN, ...buried, 3, 'heal', 8], [], {
    ...ON_THREE,
    stores: 4,
  });
  expect(world.replicas.s3).toEqual({});
});

test('the forecast names the risk that a living leader’s snapshot replaces the last copy', async () => {
  const split = [...ANN, 'isolate s3', 'split m', 2, ...move(1001, 1, 4), ...move(1001, 2, 5)];
  const { world } = await labAfter([...split, ...destroy(4, 5), 3.5], [], {
    ...BY_HAND,
    stores: 5,
  });
  expect(forecastText(forecastRecovery(world, [4, 5]))).toMatch(
    /not certain yet.\nS3 missed a change/,
  );
});
