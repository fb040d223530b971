// Checks the table of UI actions on several clusters. Every action must be reachable, be described accurately, and have
// its shortcut in the manual.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { namesOf } from '../../../lab/console/completions.ts';
import { readLine } from '../../../lab/console/console.ts';
import { catalogOf, languageOf } from '../../../language/catalog.ts';
import { setLanguage } from '../../../language/translate.ts';
import { nextTransaction, storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import type { ClusterConfig } from '../../../sim/cluster-config.ts';
import type { Command } from '../../../sim/command.ts';
import { recorded } from '../../../testing/harness/drivers/lab-of.ts';
import { useNavigation } from '../../navigation/navigate.ts';
import type { Route } from '../../navigation/route.ts';
import { staticSession } from '../../app/static-page.ts';
import { searchActions } from '../../app/palette/action-search.ts';
import { listingFor } from '../../app/palette/rows.ts';
import { registerBar } from '../../state/selection/entities.ts';
import { setViewer, useViewer, type Entity } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { WorldSource } from '../../state/cluster/world-source.ts';
import { clickEntity, toggleTool } from '../apply-tool.ts';
import { perform, type Action } from './action.ts';
import {
  actionByShortcut,
  actionsOn,
  allActions,
  generalActions,
  menuActions,
} from './action-table.ts';
import { inOneMenu, menuLevel } from './menu-level.ts';
import { CHINESE } from '../../../testing/fixtures/chinese.ts';

const ELECTED = ["wait until {leader('r1')}", 'wait 1s'];
const WRITTEN = [...ELECTED, 'put ann 1', 'put bob 2', 'wait 1s'];
const IN_FLIGHT = "wait until {messages().some(m => m.kind == 'heartbeat')}";
const SPLITS = ['load append 20/s for 14s', 'wait 18s'];
const ACCOUNTS = ['begin', 'put ann 100', 'put bob 100', 'commit', 'wait 1s'];

const CLUSTERS = {
  'three stores and a message in flight': [{}, [...WRITTEN, IN_FLIGHT]],
  'seven stores and many Regions': [{ stores: 7 }, [...WRITTEN, ...SPLITS]],
  'every kind of fault': [
    {},
    [
      ...WRITTEN,
      'join s4',
      'join s5',
      'wait 1s',
      'kill s1',
      'destroy s2',
      'pause s4',
      'isolate s5',
      'kill c2',
      'wait 3s',
    ],
  ],
  'dead clients in zones': [
    { clients: 1, settings: { 'network.zones': 3 } },
    [...WRITTEN, 'kill c1'],
  ],
  'a PD group': [{ settings: { 'pd.members': 3 } }, WRITTEN],
  'the bank': [{}, [...ELECTED, ...ACCOUNTS, 'split bob --txn', 'wait 2s', 'c2: begin', 'wait 1s']],
} as const satisfies Record<string, readonly [Partial<ClusterConfig>, readonly string[]]>;

type Name = keyof typeof CLUSTERS;

interface RecordingLive extends Live {
  /** The commands that actions have issued. */
  readonly given: Command[];
}

const liveClusters = new Map<Name, RecordingLive>();
const show = (route: Route): void => useNavigation.setState({ route });

beforeAll(async () => {
  for (const [name, [config, lines]] of Object.entries(CLUSTERS)) {
    const records = await recorded(7, config, lines);
    const given: Command[] = [];
    const session = Object.assign(staticSession({ records, at: records.at(-1)?.at ?? 0 }), {
      give: async (command: Command) => {
        given.push(command);
        return { ok: true, op: null } as const;
      },
    });
    liveClusters.set(name as Name, { session, source: new WorldSource(session), given });
  }
});

function open(name: Name): RecordingLive {
  const live = liveClusters.get(name);
  if (live === undefined) throw new Error(`There is no cluster “${name}”.`);
  live.given.length = 0;
  show({ screen: 'bench' });
  setViewer({ selection: null, pinned: name === 'the bank' ? ['ann', 'bob'] : [] });
  return live;
}

/** Everything that can be selected. */
function entitiesIn(world: World): Entity[] {
  const nodes = Object.keys(world.nodes);
  const [from = 's1'] = storesOf(world);
  return [
    ...nodes.map((node) => ({ type: 'node', node }) as const),
    ...nodes
      .filter((to) => to !== from)
      .flatMap((to) => [true, false].map((both) => ({ type: 'link', from, to, both }) as const)),
    ...mapRegions(world).map(({ id }) => ({ type: 'region', region: id }) as const),
    ...world.flights.map(({ id }) => ({ type: 'message', id }) as const),
    ...world.transactions.list.map(({ startTs }) => ({ type: 'transaction', startTs }) as const),
    { type: 'key', key: 'ann' },
    { type: 'key', key: 'ann', space: 'raw' },
  ];
}

const everyAction = (live: Live): Action[] => [
  ...entitiesIn(live.source.world).flatMap((entity) => actionsOn(live, entity)),
  ...generalActions(live),
];

const repeated = (words: readonly (string | undefined)[]) =>
  words.filter((word, i) => word !== undefined && words.indexOf(word) !== i);

/** Walks a menu and its submenus, and checks that each is short and has no duplicate entries. */
function reachableActions(actions: readonly Action[], path: readonly string[] = []): Action[] {
  const entries = menuLevel(actions, path).flat();
  const labels = entries.map(({ action, submenu }) => submenu ?? action.label);
  expect(labels.length, labels.join()).toBeLessThanOrEqual(8);
  expect(repeated(labels)).toEqual([]);
  return entries.flatMap(({ action, submenu }) =>
    submenu === undefined ? action : reachableActions(actions, [...path, submenu]),
  );
}

describe.each(Object.keys(CLUSTERS) as Name[])('%s', (name) => {
  test('ids are unique, and no two shortcuts clash', () => {
    const live = open(name);
    expect(repeated(everyAction(live).map(({ id }) => id))).toEqual([]);
    expect(repeated(allActions(live).map(({ id }) => id))).toEqual([]);
    const general = generalActions(live);
    expect(repeated(general.map(({ shortcut }) => shortcut))).toEqual([]);
    for (const entity of entitiesIn(live.source.world)) {
      const actions = actionsOn(live, entity);
      expect(repeated(actions.map(({ shortcut }) => shortcut))).toEqual([]);
      // An action on a selected item may reuse a global shortcut only if it does the same thing to that item.
      const taken = actions.flatMap(({ shortcut }) =>
        general.filter((each) => shortcut !== undefined && each.shortcut === shortcut),
      );
      for (const { id } of taken) expect(id).toMatch(/^(tool-.*|stop-start|why|move-money)$/);
    }
  });

  test('the palette lists every action of the selection first, and every general one', () => {
    const live = open(name);
    const ids = (actions: readonly Action[]) => actions.map(({ id }) => id);
    for (const entity of entitiesIn(live.source.world)) {
      setViewer({ selection: entity });
      const own = ids(actionsOn(live, entity));
      expect(own.length).toBeGreaterThan(2);
      expect(ids(allActions(live)).slice(0, own.length)).toEqual(own);
    }
    expect(ids(allActions(live))).toEqual(expect.arrayContaining(ids(generalActions(live))));
  });

  test('an entity’s bar shows at most five actions, and each menu level at most eight entries', () => {
    const live = open(name);
    for (const entity of entitiesIn(live.source.world)) {
      const actions = actionsOn(live, entity);
      const onBar = actions.filter(({ place }) => place === 'bar');
      const inMore = actions.filter(({ place }) => place === 'more');
      expect([...onBar, ...inMore]).toEqual(actions);
      expect(inMore.filter(({ choiceOf }) => choiceOf !== undefined)).toEqual([]);
      expect(new Set(onBar.map(({ choiceOf, id }) => choiceOf ?? id)).size).toBeLessThanOrEqual(5);
      expect(onBar.at(-1)?.label).toBe('Why?');
      expect(inMore.filter(({ heading }) => heading === undefined)).toEqual([]);
      expect(reachableActions(inMore)).toHaveLength(inMore.length);
      expect(reachableActions(inOneMenu(actions))).toHaveLength(actions.length);
    }
    const inMenus = (['cluster', 'share', 'speed', 'views', 'page'] as const).flatMap((menu) =>
      menuActions(live, menu),
    );
    const own = generalActions(live).filter(({ place }) => place === 'own' || place === 'panels');
    expect(inMenus.length + own.length).toBe(generalActions(live).length);
  });

  test('the console line of each command reads back as that command', () => {
    const live = open(name);
    const { world } = live.source;
    const names = {
      nodes: Object.keys(world.nodes),
      regions: mapRegions(world).map(({ id }) => id),
      nextTransaction: () => nextTransaction(world),
    };
    const commands = everyAction(live).flatMap((action) => action.commands ?? []);
    expect(commands.length).toBeGreaterThan(80);
    for (const command of commands) {
      const line = printCommand(command);
      expect(readLine(line, names), line).toMatchObject({ ok: true, action: { command } });
    }
  });

  test('an action on an entity issues the commands that it shows, unless it is unavailable', async () => {
    const live = open(name);
    for (const action of everyAction(live).filter(({ entity, commands }) => entity && commands)) {
      live.given.length = 0;
      perform(live, action);
      const wanted = action.unavailable === undefined ? action.commands : [];
      await expect.poll(() => live.given, { interval: 1, message: action.id }).toEqual(wanted);
    }
  });
});

test('“Undo start over” is listed once after a start over', () => {
  const live = open('the bank');
  const state = { ...live.session.state(), cluster: { canUndo: true } };
  const session = Object.assign(Object.create(live.session), { state: () => state });
  const ids = generalActions({ ...live, session }).map(({ id }) => id);
  expect(ids.filter((id) => id === 'undo-start-over')).toHaveLength(1);
});

test('with many Regions, the palette gets the one in focus and those that are named', () => {
  const live = open('seven stores and many Regions');
  const ids = mapRegions(live.source.world).map(({ id }) => id);
  const listed = (text: string) =>
    new Set(
      allActions(live, text).flatMap(({ entity }) =>
        entity?.type === 'region' ? entity.region : [],
      ),
    );
  expect(ids.length).toBeGreaterThan(12);
  expect(listed('')).toEqual(new Set([1]));
  expect(listed(`merge Region ${ids[3]}`)).toEqual(new Set([1, ids[3]]));
  expect(allActions(live).length).toBeLessThan(555);
});

test('a store asks for the Region of an election, and the palette finds any that is named', () => {
  const actions = actionsOn(open('the bank'), { type: 'node', node: 's1' });
  const choices = menuLevel(actions, ['Start an election']).flat();
  expect(choices.map(({ action }) => [action.label, action.commands])).toEqual(
    [1, 1001].map((region) => [`Region ${region}`, [{ type: 'campaign', node: 's1', region }]]),
  );
  const live = open('seven stores and many Regions');
  const { world } = live.source;
  for (const { id } of mapRegions(world)) {
    const text = `start an election in Region ${id}`;
    const [found] = searchActions(allActions(live, text), text);
    expect(found?.action.commands).toMatchObject([{ type: 'campaign', region: id }]);
  }
});

test('a key can be read while every client is dead', async () => {
  const live = open('dead clients in zones');
  for (const action of actionsOn(live, { type: 'key', key: 'ann', space: 'raw' }))
    if (action.label === 'Read') perform(live, action);
  await expect.poll(() => live.given.map(printCommand)).toEqual(['join c2', 'c2: get ann']);
});

test('a shortcut acts on the selection only while its bar is visible, and never without a cluster', () => {
  const live = open('three stores and a message in flight');
  const idOf = (shortcut: string) => actionByShortcut(live, shortcut)?.id;
  const entity = { type: 'node', node: 'c1' } as const;
  setViewer({ selection: entity });
  expect(idOf('K')).toBe('tool-kill');
  const hide = registerBar(entity);
  expect([idOf('K'), idOf('D'), idOf('A')]).toEqual(['kill:c1', 'tool-drop', 'align-timers:r1']);
  show({ screen: 'course' });
  expect(['K', 'R', 'A', 'Space', 'Shift H', '1'].flatMap((key) => idOf(key) ?? [])).toEqual([]);
  expect(idOf('Shift D')).toBe('theme');
  show({ screen: 'bench' });
  hide();
  expect(idOf('K')).toBe('tool-kill');
});

/** Returns the row that Enter picks in the palette. */
function rowEntered(live: Live, text: string, actions = allActions(live, text)) {
  const { sections, defaultRowId } = listingFor({
    text,
    cursor: text.length,
    isSearch: false,
    world: live.source.world,
    actions,
    selected: [],
    library: null,
    unfolded: [],
  });
  return sections.flatMap(({ rows }) => rows).find(({ id }) => id === defaultRowId);
}

test.each([
  ['cut off the leader', 'try cut'],
  ['Cut off the leader mid-write', 'try cut'],
  ['Try for a tied election', 'try tie'],
  ['Kill the client mid-transfer', 'try abandon'],
  ['Send a reader', 'try reader'],
  ['trim the log', 'try snapshot'],
])('the palette takes “%s” to mean `%s`', (text, line) => {
  expect(rowEntered(open('the bank'), text)?.action?.line).toBe(line);
});

test('Enter runs an action that is typed by its name, even if that begins like a command', () => {
  const live = open('the bank');
  const actions = allActions(live);
  const misses = actions.flatMap(({ title, label, unavailable }) => {
    const name = title ?? label;
    if (unavailable !== undefined || readLine(name, namesOf(live.source.world)).ok) return [];
    const row = rowEntered(live, name, actions);
    return row?.title === name && row.action ? [] : `${name}: ${row?.title}, ${row?.note}`;
  });
  expect(misses).toEqual([]);
});

test('the palette finds the way to a deadlock, in English and in Chinese', () => {
  const misses = (queries: readonly string[]): string[] =>
    queries.filter((query) =>
      searchActions(allActions(open('the bank')), query).every(
        ({ action }) => action.id !== 'transactions-by-hand',
      ),
    );
  expect(misses(['deadlock', 'lock', 'pessimistic transaction', 'begin a transaction'])).toEqual(
    [],
  );
  setLanguage(languageOf(catalogOf(CHINESE)));
  expect(misses(['死锁', '加锁', '悲观事务', '开始事务'])).toEqual([]);
});

test('a link’s tool asks for the other end', () => {
  const live = open('three stores and a message in flight');
  toggleTool('cut', 's1');
  clickEntity(live, { type: 'node', node: 's1' });
  expect(live.given).toEqual([]);
  clickEntity(live, { type: 'node', node: 'c1' });
  expect(live.given.map(printCommand)).toEqual(['partition s1|c1']);
  expect(useViewer.getState().tool).toBeNull();
});

test('an action’s cost describes what would happen, including for PD', () => {
  const costOf = (name: Name, id: string) =>
    everyAction(open(name))
      .find((action) => action.id === id)
      ?.cost?.();
  const plain = 'three stores and a message in flight';
  expect(['kill:s3', 'pause:s1', 'kill:pd1'].map((id) => costOf(plain, id)?.sentence)).toEqual([
    'If you kill S3, Region 1 elects a new leader.',
    'If you pause S1, Region 1 keeps working: 2 of 3 is a majority.',
    'If you kill PD, no Region stops, but there are no timestamps or moves.',
  ]);
  expect(costOf(plain, 'kill:c1')).toBeNull();
  expect(costOf('a PD group', 'kill:pd1')?.brief).toBe('PD would elect a new leader');
  expect(costOf('a PD group', 'cut:pd2')?.brief).toBe('PD would keep working');
});

/** The shortcuts that the command palette handles itself, outside the action table. */
const PALETTE_KEYS = ['/', 'Ctrl K'];

test('the manual lists exactly the shortcuts of the table', () => {
  const manual = readFileSync(new URL('../../../manual/workbench.md', import.meta.url), 'utf8');
  const section = manual.split(/^## /m).find((each) => each.startsWith('Keyboard')) ?? '';
  const documented = [...section.matchAll(/^\| (.+?) \| /gm)]
    .flatMap(([, keys = '']) => keys.split(', '))
    .map((key) => key.replaceAll('`', ''))
    .filter((key) => !['Key', '---', ...PALETTE_KEYS].includes(key));
  const inTable = (Object.keys(CLUSTERS) as Name[])
    .flatMap((name) => everyAction(open(name)))
    .flatMap(({ shortcut }) => shortcut?.replace(/^\d$/, '1 … 9') ?? [])
    .filter((key) => !PALETTE_KEYS.includes(key));
  expect([...new Set(inTable)].toSorted()).toEqual(documented.toSorted());
});

/** Maps each control of the previous UI to the actions that replace it. Actions on a selected item are named by their verb. */
const FORMER_CONTROLS: Readonly<Record<string, string>> = {
  'All tools and Fewer tools': 'workbench first-screen',
  'Lessons and Operations': 'course operators',
  'The views': 'view-cluster view-ring view-weave view-map view-spacetime',
  'The three parts of the map': 'keys-map keys-versions keys-client-map',
  'Sharing, presenting and saving': 'share present export save-recording',
  'Making and changing a cluster': 'new-cluster start-over undo-start-over settings',
  'Opening a cluster': 'clusters open-recording',
  'The history menu': 'histories',
  'The rules badge': 'panel-rules break-a-rule find-the-harm',
  'Theme and Help': 'theme help keys',
  'The guide': 'panel-now hide-side',
  'What happened': 'panel-now',
  'The buttons that change the cluster': 'add-store requests-keys requests-off gc bank',
  'Splitting and merging': 'split split-at merge-left merge-right open',
  'The toolbar’s faults': 'kill restart pause cut tool-kill tool-pause tool-cut tool-drop',
  'A store’s menu':
    'disk-slow disk-full disk-almost-full disk-stuck disk-lying skew clock-behind clock-drifts campaign retire destroy what-if lead',
  'A store’s menu for its Region':
    'transfer-leader snapshot compact check voter learner remove-peer recover',
  'A link’s menu': 'cut slow lossy cut-there cut-back cut-both change cut-to slow-to lossy-to',
  'A message’s menu': 'drop hold delay delay-by duplicate deliver hold-kind hold-from hold-to',
  'The menus of keys and transactions': 'read versions pin rollback',
  'The election timers': 'align-timers spread-timers',
  'Keeping the tool': 'keep-tool cancel',
  'The chips of faults': 'heal-all heal-network',
  'The client’s form': 'form-c1 form-c2 add-client move kill-at',
  'Data, as applied': 'view-map',
  'The logs': 'figure-logs',
  'The matrix of links': 'panel-links change',
  'The lists of events, messages and PD': 'panel-events panel-messages panel-pd evict-slow-stores',
  'The status pill and the hidden heartbeats': 'panel-events',
  'The legend': 'panel-legend',
  Why: 'why',
  'The toasts': 'undo what-if',
  'The buttons for time': 'run-time step step-back',
  'Speed and running on':
    'faster slower hurry next-notable previous-notable run-until zoom-in zoom-out',
  'The event counter': 'panel-events',
  'The teachers’ pages': 'handouts class-links assignments gradebook',
  'One’s own lessons and exercises': 'write-lesson teachers',
};

test('every control of the earlier layout has its actions', () => {
  const actions = (Object.keys(CLUSTERS) as Name[]).flatMap((name) => everyAction(open(name)));
  const live = open('the bank');
  actions.push(...allActions(live));
  show({ screen: 'first' });
  const verbs = new Set([...actions, ...generalActions(live)].map(({ id }) => id.split(':')[0]));
  const missing = Object.entries(FORMER_CONTROLS).flatMap(([control, ids]) =>
    ids.split(' ').flatMap((id) => (verbs.has(id) ? [] : `${control}: ${id}`)),
  );
  expect(missing).toEqual([]);
});

test('Share has every way to pass a run on, and says why a lesson needs an action', async () => {
  show({ screen: 'bench' });
  const whyNoLesson = (live: Live) =>
    menuActions(live, 'share').find(({ id }) => id === 'save-lesson')?.unavailable;
  const open = async (lines: readonly string[]): Promise<Live> => {
    const records = await recorded(7, {}, lines);
    const session = staticSession({ records, at: records.at(-1)?.at ?? 0 });
    return { session, source: new WorldSource(session) };
  };
  const live = await open(WRITTEN);
  expect(menuActions(live, 'share').map(({ label }) => label)).toEqual([
    'Copy link',
    'Copy embed code',
    'Replay',
    'Save as a lesson',
    'Save as a Playwright demo',
    'Save the recording',
    'Export…',
  ]);
  expect(whyNoLesson(live)).toBeUndefined();
  live.source.lookBack.to(0);
  live.source.lookBack.frame(0);
  expect(whyNoLesson(live)).toContain('before your first action');
  expect(whyNoLesson(await open(ELECTED))).toContain('First do something');
});
