// Defines the console commands for PD, in pd-ctl's syntax: stores, Regions, operators, schedulers, timestamps and new
// stores.

import { paragraph, t } from '../../language/translate.ts';
import { SETTINGS } from '../../tikv/config.ts';
import { parseNodeId, type RegionId, type StoreId } from '../../tikv/ids.ts';
import type { StoreLabel } from '../../tikv/pd/message.ts';
import { printable } from '../../base/printable.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import type { Args } from '../syntax/line-args.ts';
import { noSuchRegion } from '../syntax/console-names.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import {
  CHECK_WORDS,
  checkedRegions,
  regionsBetween,
  regionsOnStore,
  siblings,
  storesIn,
  TOPS,
  topRegions,
  type RegionSelector,
} from '../pd-ctl/pd-select.ts';
import { pdAction, pdQuery, storeOf } from './pd-actions.ts';
import { storeLimit } from './pd-config.ts';
import { operator, scheduler } from './pd-operators.ts';
import { toAction, toQuery, type LineAction, type Verb } from './verb.ts';
import { labeling } from '../../projections/topics/commands/labels.ts';

export const PD_VERBS: readonly Verb[] = [
  {
    aliases: ['stores'],
    usage:
      'store [STORE] | store check STATE | store delete|cancel-delete STORE | store label STORE NAME=VALUE… | store label CLIENT|PD NAME=VALUE…|none | store limit [STORE|all RATE|none [add-peer|remove-peer]]',
    mixed: { example: 'store', changes: ['delete', 'cancel-delete', 'label', 'weight', 'limit'] },
    what: () =>
      t(
        'Shows what PD knows about stores. With delete, PD moves everything off a store; cancel-delete keeps it; label says where it is; limit is how many replicas a minute PD may add to it or remove.',
      ),
    example: 'store s1',
    read: store,
  },
  {
    aliases: ['regions'],
    usage:
      'region [REGION] | region key KEY [--raw|--txn] | region keys KEY [TO] [LIMIT] [--raw|--txn] | region topwrite|topread|topsize|topkeys|topconfver|topversion [LIMIT] | region check WHAT | region sibling REGION | region store STORE',
    isFree: true,
    what: () =>
      t(
        'Shows what PD knows about Regions: one, the one that holds a key, those with most of something, those that lack something, neighbors, or those on a store.',
      ),
    example: 'region key ann',
    read: region,
  },
  {
    usage: 'hot write|read [STORE…] | hot store',
    isFree: true,
    what: () =>
      t(
        'Shows the Regions that PD calls hot, and how much each of them takes a second; with store, the load of each store.',
      ),
    example: 'hot write',
    read: hot,
  },
  {
    aliases: ['operators'],
    usage:
      'operator show [KIND] | history | add transfer-leader|add-peer|add-learner|remove-peer REGION STORE | add transfer-peer REGION FROM TO | add transfer-region REGION STORE ROLE… | add split-region REGION [--keys KEY] | add merge-region REGION REGION | add scatter-region REGION | check [REGION] | remove REGION',
    mixed: { example: 'operator show', changes: ['add', 'remove'] },
    what: () => t('Asks PD to change a Region, shows what PD is doing, or cancels it.'),
    example: 'operator add transfer-leader r1 s2',
    read: operator,
  },
  {
    aliases: ['schedulers'],
    usage:
      'scheduler show [--status paused] | scheduler add|remove NAME [STORE] | scheduler pause NAME DURATION | scheduler resume NAME | scheduler config NAME [add-store|delete-store STORE]',
    mixed: { example: 'scheduler show', changes: ['add', 'remove', 'pause', 'resume', 'set'] },
    what: () =>
      t(
        'Shows PD’s schedulers, or starts, stops or pauses one: balance-leader, balance-region, balance-hot-region, evict-leader, grant-leader, evict-slow-store.',
      ),
    example: 'scheduler add evict-leader s1',
    read: scheduler,
  },
  {
    aliases: ['split-region'],
    usage: 'split REGION | split KEY [--raw|--txn]',
    what: () => t('Asks PD to split a Region in the middle, or at a key.'),
    example: 'split m',
    read: split,
  },
  {
    aliases: ['merge-region'],
    usage: 'merge REGION REGION',
    what: () => t('Asks PD to merge the first Region into the second, which must be next to it.'),
    example: 'merge r1001 r1',
    before: ['split m', 'wait 2s'],
    read: (args) =>
      pdAction({ type: 'merge-region', region: args.region(), target: args.region() }),
  },
  {
    aliases: ['scale-out'],
    usage: 'join STORE|CLIENT [NAME=VALUE…]',
    what: () =>
      t(
        'Adds a store with an empty disk, or a client. PD then moves replicas to the store. Labels say where it is.',
      ),
    example: 'join s4 zone=z1',
    read: join,
  },
  {
    usage: 'tso [TIMESTAMP]',
    isFree: true,
    what: () =>
      t(
        'Shows the parts of a timestamp: its milliseconds, and its position among the timestamps of that millisecond. Without one, shows PD’s newest.',
      ),
    example: 'tso',
    read(args) {
      const given = args.done ? null : timestamp(args);
      return toQuery((world, reports) => reports.timestampText(world, given));
    },
  },
];

function region(args: Args): LineAction {
  const list = (select: RegionSelector): LineAction =>
    pdQuery((world, reports) =>
      (args.isPdCtl ? reports.regionsJson : reports.regionLines)(world, select(world)),
    );
  if (args.has('key')) return regionByKey(args);
  if (args.has('keys')) return list(readKeyRange(args));
  const top = TOPS.find((word) => args.has(word));
  if (top !== undefined) {
    // pd-ctl accepts an optional `byte` here, which Loom ignores.
    args.has('byte');
    return list(topRegions(top, limit(args, 16)));
  }
  if (args.has('check')) return list(checkedRegions(args.oneOf(CHECK_WORDS, 'check')));
  if (args.has('sibling')) return list(siblings(args.region()));
  if (args.has('store')) return list(regionsOnStore(storeOf(args)));
  if (args.done || args.has('scan')) return list(regionsBetween('', '', REGIONS_MAX));
  const byKey = (text: string) =>
    t('Which one holds a key: region key {key}', { key: wordOf(text) });
  const id = args.region(byKey);
  return pdQuery((world, reports) =>
    (args.isPdCtl ? reports.oneRegionJson : reports.regionText)(world, id),
  );
}

const REGIONS_MAX = 10_000;

const limit = (args: Args, fallback: number): number =>
  args.done ? fallback : args.count('limit', REGIONS_MAX);

function regionByKey(args: Args): LineAction {
  const { token, space } = args.keyInSpace();
  const key = boundOf(space, token.bytes);
  return pdQuery((world, reports) => {
    const [id] = regionsBetween(key, `${key}\0`, 1)(world);
    if (id === undefined)
      return t('PD does not know which Region holds {key}.', { key: printable(token.bytes) });
    return (args.isPdCtl ? reports.oneRegionJson : reports.regionText)(world, id);
  });
}

function readKeyRange(args: Args): RegionSelector {
  args.readKind();
  const space = args.kindOf(null);
  const from = boundOf(space, args.key().bytes);
  const isLimit = /^\d+$/.test(args.peek() ?? '');
  const to = args.done || isLimit ? '' : boundOf(space, args.optionalKey('another-key').bytes);
  return regionsBetween(from, to, limit(args, 16));
}

function hot(args: Args): LineAction {
  const kind = args.oneOf(['write', 'read', 'store'], 'kind-of-load');
  if (kind === 'store')
    return pdQuery((world, reports) =>
      (args.isPdCtl ? reports.hotStoresJson : reports.hotStoresText)(world),
    );
  const stores: StoreId[] = [];
  while (!args.done) stores.push(storeOf(args));
  return pdQuery((world, reports) =>
    (args.isPdCtl ? reports.hotJson : reports.hotText)(world, { kind, stores }),
  );
}

const STATES = ['up', 'offline', 'tombstone', 'disconnected', 'down'] as const;

function store(args: Args): LineAction {
  if (args.has('delete')) return pdAction({ type: 'delete-store', store: storeOf(args) });
  if (args.has('cancel-delete'))
    return pdAction({ type: 'cancel-delete-store', store: storeOf(args) });
  if (args.has('label')) return label(args);
  if (args.has('limit'))
    return args.done
      ? pdQuery((world, reports) =>
          (args.isPdCtl ? reports.storeLimitsJson : reports.storeLimitsText)(world),
        )
      : storeLimit(args);
  const unsupported = whyUnsupported(args.peek() ?? '');
  if (unsupported !== null) throw new LineProblem(unsupported, args.place());
  const state = args.has('check') ? args.oneOf(STATES, 'state') : null;
  if (state === null && !args.done) {
    const id = storeOf(args);
    return pdQuery((world, reports) =>
      (args.isPdCtl ? reports.oneStoreJson : reports.storeText)(world, id),
    );
  }
  return pdQuery((world, reports) =>
    (args.isPdCtl ? reports.storesJson : reports.storesText)(world, storesIn(world, state)),
  );
}

function label(args: Args): LineAction {
  const isStore = !/^(?:c\d+|pd\d*)$/.test(args.peek() ?? '');
  const node = args.node(isStore ? ['store'] : ['pd', 'client'], 'store');
  if (!isStore && args.has('none')) return toAction(labeling(node, []));
  const place = args.place();
  const found = /^[a-z][\w-]*$/.test(args.peek() ?? '') ? labelPairs(args) : labels(args);
  if (found.length === 0) throw new LineProblem(t('Name a label: store label s1 zone=z1'), place);
  return toAction(labeling(node, found));
}

/** Returns an explanation if `word` is a pd-ctl subcommand that Loom does not support, or else null. */
function whyUnsupported(word: string): string | null {
  if (word.startsWith('--state'))
    return t('To list the stores in one state, try `store check down`.');
  if (word === 'weight')
    return t(
      'All stores have the same weight in Loom. In TiKV, PD gives more to a store that weighs more.',
    );
  return word === 'remove-tombstone'
    ? t('PD keeps the numbers of removed stores, and `store` leaves them out.')
    : null;
}

export const LABEL = /^([a-z][a-z0-9_-]{0,30})=([A-Za-z0-9][A-Za-z0-9_.-]{0,62})$/i;

const notInLabel = (word: string): string =>
  t('`{word}` is not part of a label. Write it like zone=z1.', { word });

/** Parses a label's value. If `key` is given, the value may be prefixed with `key=`. */
export const labelValue = (args: Args, key?: string): string =>
  args.value(
    { type: 'free', what: 'label-value' },
    (text) => LABEL.exec(key && text.startsWith(`${key}=`) ? text : `a=${text}`)?.[2] ?? null,
    notInLabel,
  );

/** Parses pd-ctl's older syntax, `zone z1`. */
function labelPairs(args: Args): StoreLabel[] {
  const found: StoreLabel[] = [];
  const name = (text: string) => (LABEL.test(`${text}=a`) ? text : null);
  while (!args.done)
    found.push({
      key: args.value({ type: 'free', what: 'label' }, name, notInLabel),
      value: labelValue(args),
    });
  return found;
}

function labels(args: Args): StoreLabel[] {
  const found: StoreLabel[] = [];
  const read = (text: string) => {
    const [, key, value] = LABEL.exec(text) ?? [];
    return key === undefined || value === undefined ? null : { key, value };
  };
  while (!args.done)
    found.push(
      args.value({ type: 'free', what: 'label' }, read, (word) =>
        t('`{word}` is not a label. Write it like zone=z1.', { word }),
      ),
    );
  return found;
}

function join(args: Args): LineAction {
  const read = (text: string) => {
    const node = text.toLowerCase().replace(/^(?=\d)/, 's');
    const kind = parseNodeId(node)?.kind;
    return kind === 'store' || kind === 'client' ? node : null;
  };
  const invalid = (word: string) =>
    t('`{word}` is not a store or a client. Name a new one by its number: s4, c2.', { word });
  const node = args.value({ type: 'free', what: 'store' }, read, invalid);
  return toAction({ type: 'join', node, labels: labels(args) });
}

function split(args: Args): LineAction {
  const { token, space } = args.keyInSpace('region-or-key');
  const number = token.type === 'word' ? /^r?([1-9]\d*)$/i.exec(token.text)?.[1] : undefined;
  const region: RegionId | null = number === undefined ? null : Number(number);
  if (region === null) {
    if (token.bytes === '') throw new LineProblem(t('A key has at least one byte.'), token);
    return pdAction({ type: 'split-region', region, policy: 'usekey', keys: [token.bytes], space });
  }
  if (args.namedKind !== null)
    throw new LineProblem(
      t(
        '--{kind} applies to a key, and `{word}` names a Region. Leave out --{kind}, or put the key in quotes.',
        { kind: args.namedKind, word: token.text },
      ),
      token,
    );
  if (args.names.regions.includes(region))
    return pdAction({
      type: 'split-region',
      region,
      policy: 'approximate',
      keys: [],
      space: 'raw',
    });
  throw new LineProblem(
    paragraph([noSuchRegion(token.text, args.names), t('If you mean a key, put it in quotes.')]),
    token,
  );
}

function timestamp(args: Args): number {
  const read = (text: string) =>
    /^\d{1,16}$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : null;
  const invalid = (word: string) =>
    t('`{word}` is not a timestamp. Use a whole number below 2^53.', { word });
  return args.value({ type: 'free', what: 'timestamp' }, read, invalid);
}

/** Expands a setting's short name, such as `max-replicas` to `replication.max-replicas`. */
export function fullSettingName(text: string): string {
  if (text in SETTINGS) return text;
  const matches = Object.keys(SETTINGS).filter((name) => name.endsWith(`.${text}`));
  const [only] = matches;
  return only !== undefined && matches.length === 1 ? only : text;
}
