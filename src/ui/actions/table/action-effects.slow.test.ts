// Tests what each entry in an entity's action bar and menus does, looking it up by its visible label.

// @ci
import { expect, test, vi } from 'vitest';
import { must } from '../../../base/assert.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { recorded } from '../../../testing/harness/drivers/lab-of.ts';
import { staticSession } from '../../app/static-page.ts';
import { useNavigation } from '../../navigation/navigate.ts';
import type { Live } from '../../state/cluster/live.ts';
import { WorldSource } from '../../state/cluster/world-source.ts';
import { useDialog } from '../../state/selection/dialogs.ts';
import { usePalette } from '../../state/selection/palette-store.ts';
import { usePanels } from '../../state/selection/panels.ts';
import { useFormRequest } from '../../state/selection/entities.ts';
import { useViewer, type Entity } from '../../state/selection/viewer-store.ts';
import { perform, type Action } from './action.ts';
import { actionByShortcut, actionsOn, generalActions } from './action-table.ts';
import { distanceActions } from './zone-actions.ts';

const UNAVAILABLE = 'unavailable';
const ACCOUNTS = 'begin; put ann 10; put bob 20; put cat 30; commit; wait 1s';

/** Runs the script on a cluster that S1 leads, and returns a static session of the result. */
async function after(script: string, settings = {}): Promise<Live> {
  const records = await recorded(1, { settings }, ['wait 3s', ...script.split('; ')]);
  const session = staticSession({ records, at: records.at(-1)?.at ?? 0 });
  useNavigation.setState({ route: { screen: 'bench' } });
  return { session, source: new WorldSource(session) };
}

const node = (id: string): Entity => ({ type: 'node', node: id });
const key = (name: string): Entity => ({ type: 'key', key: name });
const link = (from: string, to: string, both: boolean): Entity => ({
  type: 'link',
  from,
  to,
  both,
});

const effectOf = ({ unavailable, line, commands }: Action) =>
  unavailable === undefined ? (line ?? commands?.map(printCommand).join('; ')) : UNAVAILABLE;
const byLabel = (actions: Action[]) =>
  Object.fromEntries(actions.map((it) => [it.label.replaceAll('\u00a0', ' '), effectOf(it)]));
const effectsByLabel = (live: Live, entity: Entity) => byLabel(actionsOn(live, entity));

function choose(live: Live, label: string, entity?: Entity) {
  const actions = entity ? actionsOn(live, entity) : generalActions(live);
  const action = actions.find((each) => each.label === label);
  perform(live, must(action, label));
  return useViewer.getState();
}

test('a store offers its faults, and the changes that fit its part in the Region', async () => {
  const live = await after('join s4; wait 1s');
  expect(effectsByLabel(live, node('s2'))).toMatchObject({
    'Almost full': 'disk s2 almost-full',
    Full: 'disk s2 full',
    Stuck: 'disk s2 stuck',
    Lying: 'disk s2 lying',
    'Clock 250 ms behind': 'skew s2 -250ms',
    'Zone east': 'try zone s2 east',
    Retire: 'store delete s2',
    'Destroy it and its disk': 'destroy s2',
    'Make it the leader': 'transfer-leader r1 s2 at s1',
    'Request a snapshot': 'snapshot s2 r1',
    'Make it a learner': 'demote r1 s2 at s1',
    'Remove its replica': 'remove-peer r1 s2 at s1',
    S4: 'operator add transfer-peer r1 s2 s4',
  });
  expect(effectsByLabel(live, node('s1'))).toMatchObject({
    'Compact the log': 'compact r1 at s1',
    'Check that all replicas agree': 'consistency-check r1 at s1',
    'Make it a learner': UNAVAILABLE,
  });
  expect(effectsByLabel(live, node('s4'))).toMatchObject({
    'Add it as a voter': 'add-peer r1 s4 at s1',
    'Add it as a learner': 'add-learner r1 s4 at s1',
  });
  expect(effectsByLabel(await after('demote r1 s3; wait 150ms'), node('s3'))).toMatchObject({
    'Make it a voter': 'promote r1 s3 at s1',
    'Make it the leader': UNAVAILABLE,
  });
});

test('a node with faults offers their repairs, unless its disk is gone', async () => {
  const faults = 'pause s2; isolate s2; disk s2 stuck; skew s2 1s; disk s1 almost-full; destroy s3';
  const live = await after(`join s4; wait 1s; store delete s2; wait 100ms; ${faults}`);
  expect(effectsByLabel(live, node('s2'))).toMatchObject({
    Resume: 'resume s2',
    Reconnect: 'heal s2',
    'Repair the disk': 'disk s2 ok',
    'Correct its clock': 'skew s2 0ms',
    'Clock gains 10 ms a second': 'skew s2 1s drift 10000',
    'Keep it after all': 'store cancel-delete s2',
  });
  expect(effectsByLabel(live, node('s1'))['Repair the disk']).toBe('disk s1 ok');
  expect(effectsByLabel(live, node('s3'))).toMatchObject({
    Restart: UNAVAILABLE,
    Full: UNAVAILABLE,
  });
});

test('a link’s actions keep its two directions apart', async () => {
  const live = await after('cut s2 s3; latency s1 s2 400ms; loss s1 s2 5%; partition s1|s2');
  expect(effectsByLabel(live, link('s2', 's3', true))).toMatchObject({
    Cut: 'partition s2|s3',
    'Reconnect S2 to S3': 'mend s2 s3',
    'Cut only S3 to S2': 'cut s3 s2',
  });
  expect(effectsByLabel(live, link('s3', 's2', false))).toMatchObject({
    'Cut both ways': 'partition s3|s2',
    Slow: 'link s3 s2 400ms jitter 10ms',
    Lossy: 'link s3 s2 30ms jitter 10ms loss 20%',
  });
  expect(effectsByLabel(live, link('s1', 's2', true))).toMatchObject({
    Reconnect: 'mend s1 s2; mend s2 s1',
    'Normal speed': 'latency s1 s2 30ms jitter 10ms',
    'No loss': 'loss s1 s2 0%',
  });
});

test('a held message has actions for itself, and for messages like it', async () => {
  const live = await after('hold MsgHeartbeat to s3; wait 300ms');
  const id = live.source.world.flights.find(({ heldAt }) => heldAt !== null)?.id ?? '';
  expect(effectsByLabel(live, { type: 'message', id })).toMatchObject({
    Release: `release ${id}`,
    Delay: `delay ${id} 50ms`,
    'Deliver now': `deliver ${id}`,
    Duplicate: `duplicate ${id}`,
    'Hold every MsgHeartbeat': 'hold MsgHeartbeat',
    'Hold every MsgHeartbeat from S1': 'hold MsgHeartbeat from s1',
    'Release every MsgHeartbeat to S3': 'release MsgHeartbeat to s3',
  });
});

test('a Region’s neighbors are those in key order', async () => {
  const live = await after('split g; wait 2s; split p; wait 2s');
  const middle: Entity = { type: 'region', region: 1005 };
  expect(effectsByLabel(live, middle)).toMatchObject({
    'Merge into Region 1001': 'merge r1005 r1001',
    'Merge into Region 1': 'merge r1005 r1',
    'Align them': 'align-timers r1005',
    'Spread them': 'spread-timers r1005',
  });
  const turns = ['Next', 'Next', 'Previous', 'Previous', 'Next'];
  expect(turns.map((way) => choose(live, `${way} Region`).region)).toEqual([
    1001, 1005, 1001, 1, 1001,
  ]);
  expect(choose(live, 'Show its replicas', middle)).toMatchObject({ view: 'ring', region: 1005 });
  expect(choose(live, 'Look inside', node('s2')).inside).toEqual({ store: 's2' });
});

test('a key’s actions depend on whether it is raw or transactional', async () => {
  const live = await after(`${ACCOUNTS}; put bob 5; wait 1s`);
  const raw: Entity = { type: 'key', key: 'bob', space: 'raw' };
  expect(effectsByLabel(live, key('bob'))).toMatchObject({
    Read: 'get bob --txn',
    'Split here': 'try split bob',
    'Read as of 3 s ago': 'try read bob --stale 3s',
    'Read as fresh as the nearest replica can': 'try read bob --max-stale 3s',
  });
  expect(effectsByLabel(live, raw)).toMatchObject({ Read: 'get bob', Versions: UNAVAILABLE });

  choose(live, 'Write', raw);
  expect(useFormRequest.getState().pair).toEqual({ key: 'bob', value: '5', isRaw: true });
  choose(live, 'Write', key('bob'));
  expect(useFormRequest.getState().pair).toEqual({ key: 'bob', value: '20', isRaw: false });

  expect(choose(live, 'Move money', key('bob')).draft).toMatchObject({ from: 'bob', to: 'cat' });
  expect(choose(live, 'Move money', key('cat')).draft).toMatchObject({ from: 'cat', to: 'ann' });
  expect(choose(live, 'Pin it in the picture', key('bob')).pinned).toEqual(['bob']);
  expect(choose(live, 'Unpin', key('bob')).pinned).toEqual([]);
  expect(choose(live, 'Versions', key('bob'))).toMatchObject({
    view: 'versions',
    read: { key: 'bob' },
  });
});

test('a transaction leads to its snapshot and its trace', async () => {
  const live = await after(`${ACCOUNTS}; move 5 ann bob; wait 1s; read ann; wait 1s`);
  const { startTs } = must(live.source.world.transactions.list[1], 'the transfer');
  const transfer = { type: 'transaction', startTs } as const;

  expect(choose(live, 'Show its snapshot', transfer).read).toEqual({
    key: 'ann',
    timestamp: startTs,
  });
  expect(choose(live, 'Open the trace', transfer).view).toBe('trace');
  expect(useNavigation.getState().route.trace).toEqual({ ...transfer, name: 'B' });
});

test('only an open transaction can be rolled back', async () => {
  const live = await after(`${ACCOUNTS}; c2: begin; wait 1s`);
  const { list } = live.source.world.transactions;
  expect(
    list.map(({ startTs }) => effectsByLabel(live, { type: 'transaction', startTs })),
  ).toMatchObject([
    { 'Kill c1': 'kill c1', 'Roll back': UNAVAILABLE },
    { 'Kill c2': 'kill c2', 'Roll back': 'c2: rollback B' },
  ]);
});

test('two zones can be cut apart, reconnected, or given another latency', async () => {
  const live = await after('partition west|east', { 'network.zones': 3 });
  expect(byLabel(distanceActions(live.source.world, 'west', 'east'))).toMatchObject({
    Reconnect: 'heal',
    '80 ms each way': 'latency zone=west zone=east 80ms',
    'Default latency': 'latency zone=west zone=east default',
  });
  const [cut] = distanceActions(live.source.world, 'central', 'east');
  expect(cut && effectOf(cut)).toBe('partition s2,c2|s3');
});

test('reconnecting two zones leaves other cuts as they are', async () => {
  const live = await after('partition west|east; cut s2 s3', { 'network.zones': 3 });
  const lines = byLabel(distanceActions(live.source.world, 'west', 'east'))['Reconnect'];
  expect(lines).toContain('mend s1 s3');
  expect(lines).not.toMatch(/heal|s2/);
});

test('eviction and stale reads can be switched on and off', async () => {
  const on = {
    'Evict slow stores': 'scheduler add evict-slow-store-scheduler',
    'Switch stale reads on': 'config set resolved-ts.enable true',
  };
  expect(byLabel(generalActions(await after('wait 1ms')))).toMatchObject(on);

  const live = await after([...Object.values(on), 'wait 1s'].join('; '));
  expect(byLabel(generalActions(live))).toMatchObject({
    'Stop evicting slow stores': 'scheduler remove evict-slow-store-scheduler',
    'Switch stale reads off': 'config set resolved-ts.enable false',
  });
});

test('the keys that need no target do what the manual lists', async () => {
  const live = await after('kill s2');
  const press = (keys: string) => perform(live, must(actionByShortcut(live, keys), keys));
  const look = vi.spyOn(live.source.lookBack, 'moveBy').mockReturnValue();
  const step = vi.spyOn(live.source.lookBack, 'step').mockReturnValue();
  const setSpeed = vi.spyOn(live.session, 'setSpeed');
  const hurry = vi.spyOn(live.session, 'setAutoPace');
  const { speed, autoPace } = live.session.state();

  for (const keys of ['←', 'Shift ←', ',', '+', '−', 'Shift S']) press(keys);
  expect(look.mock.calls).toEqual([[-100_000], [-1_000_000]]);
  expect(step.mock.calls).toEqual([[-1]]);
  expect(setSpeed.mock.calls.map(([to]) => Math.sign(Number(to) - Number(speed)))).toEqual([1, -1]);
  expect(hurry.mock.calls).toEqual([[!autoPace]]);

  for (const [i, view] of ['ring', 'weave', 'versions', 'map', 'spacetime'].entries()) {
    press(`Alt ${i + 1}`);
    expect(useViewer.getState().view).toBe(view);
  }
  expect(
    ['A', 'T', 'M', 'Shift M', 'Shift H'].map((keys) =>
      effectOf(must(actionByShortcut(live, keys), keys)),
    ),
  ).toEqual(['align-timers r1', 'spread-timers r1', 'try move', 'try conflict', 'restart s2']);
});

test('an action opens the dialog, panel, tool or screen that it names', async () => {
  const live = await after('wait 1ms');
  const teachers = (page: string) => ({ route: { screen: 'teachers', page } });
  const cases: [string, { getState(): object }, object, Entity?][] = [
    ['Export…', useDialog, { open: 'export' }],
    ['New cluster', useDialog, { open: 'new-cluster' }],
    ['All clusters and recordings', useDialog, { open: 'clusters' }],
    ['Links', usePanels, { isDrawerOpen: true }],
    ['Tune', usePanels, { isTuneOpen: true }],
    ['Safety checks', usePanels, { side: 'rules' }],
    ['Close all panels', usePanels, { side: 'now', isDrawerOpen: false }],
    ['PD’s stores and moves', useViewer, { selection: node('pd1') }],
    ['Switch between the cluster and Race', useViewer, { view: 'race' }],
    ['Rows on disk', useViewer, { view: 'versions' }],
    ['Cut a link to…', useViewer, { tool: 'cut', toolEnd: 's2' }, node('s2')],
    ['Begin a transaction, lock keys and commit by hand', useViewer, { view: 'steps' }],
    [
      'Kill it during its next commit…',
      usePalette,
      { opened: { text: 'kill c2 at ' } },
      node('c2'),
    ],
    ['Help', useNavigation, { route: { help: '' } }],
    ['For operators', useNavigation, { route: { screen: 'operators' } }],
    ['Handouts', useNavigation, teachers('handouts')],
    ['Class links', useNavigation, teachers('links')],
    ['Assignments', useNavigation, teachers('assignments')],
    ['Gradebook', useNavigation, teachers('gradebook')],
  ];
  for (const [label, store, state, entity] of cases) {
    choose(live, label, entity);
    expect(store.getState(), label).toMatchObject(state);
  }
});
