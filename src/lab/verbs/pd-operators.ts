// Parses the console commands for PD's operators and schedulers, in pd-ctl's syntax. (PD:
// tools/pd-ctl/pdctl/command/{operator_command,scheduler_command}.go)

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import type { RegionId } from '../../tikv/ids.ts';
import type { RegionTarget } from '../../tikv/pd/command.ts';
import {
  isForStores,
  SCHEDULER_NAMES,
  schedulerNamed,
  type SchedulerName,
} from '../../tikv/pd/schedulers.ts';
import { notADuration, type Args } from '../syntax/line-args.ts';
import { nodeOf } from '../syntax/console-names.ts';
import { LineProblem, type Token } from '../syntax/line-tokens.ts';
import { OPERATOR_WORDS, operatorsOf } from '../pd-ctl/pd-select.ts';
import { pdAction, pdDurationOf, pdQuery, numberOf, storeOf } from './pd-actions.ts';
import type { LineAction } from './verb.ts';

const OPERATORS = [
  'transfer-leader',
  'add-peer',
  'add-learner',
  'remove-peer',
  'transfer-peer',
  'transfer-region',
  'split-region',
  'merge-region',
  'scatter-region',
] as const;

export function operator(args: Args): LineAction {
  const word = args.oneOf(['show', 'add', 'check', 'remove', 'history'], 'operator-command');
  if (word === 'remove') return pdAction({ type: 'remove-operator', region: args.region() });
  if (word === 'history')
    return pdQuery((world, reports) =>
      (args.isPdCtl ? reports.operatorHistoryJson : reports.operatorHistoryText)(world),
    );
  if (word === 'show' || args.done) return showOperators(args);
  if (word === 'check') {
    const region = args.region();
    return pdQuery((world, reports) =>
      (args.isPdCtl ? reports.operatorStatusJson : reports.operatorText)(world, region),
    );
  }
  const type = args.oneOf(OPERATORS, 'operator');
  const region = args.region();
  switch (type) {
    case 'transfer-peer':
      return pdAction({ type, region, from: storeOf(args), to: storeOf(args) });
    case 'transfer-region':
      return pdAction({ type, region, peers: targets(args) });
    case 'split-region':
      return splitRegion(args, region);
    case 'merge-region':
      return pdAction({ type, region, target: args.region() });
    case 'scatter-region':
      return pdAction({ type, region });
    default:
      return pdAction({ type, region, store: storeOf(args) });
  }
}

function showOperators(args: Args): LineAction {
  const kind = args.done ? null : args.oneOf(OPERATOR_WORDS, 'kind-of-operator');
  return args.isPdCtl
    ? pdQuery((world, reports) => reports.operatorsJson(world, [kind]))
    : pdQuery((world, reports) => reports.operatorsText(operatorsOf(world, kind)));
}

const ROLES = ['leader', 'voter', 'follower', 'learner'] as const;

/** Parses `s1 leader s2 follower`, which lists each store with the role of its replica. */
function targets(args: Args): RegionTarget[] {
  const found: RegionTarget[] = [];
  do found.push({ store: storeOf(args), role: args.oneOf(ROLES, 'role') });
  while (!args.done);
  return found;
}

function splitRegion(args: Args, region: RegionId): LineAction {
  args.readKind();
  const keys: Bytes[] = [];
  for (let key = args.option('keys', { type: 'key' }); key; key = args.option('keys'))
    keys.push(key.bytes);
  const token = args.option('policy', { type: 'words', words: ['approximate', 'scan', 'usekey'] });
  const policy = token?.text.toLowerCase() ?? (keys.length > 0 ? 'usekey' : 'approximate');
  if (policy !== 'approximate' && policy !== 'scan' && policy !== 'usekey')
    throw new LineProblem(
      t('`{word}` is not a policy. Use one of: approximate, scan, usekey.', { word: policy }),
      token,
    );
  if (policy === 'usekey' && keys.length === 0)
    throw new LineProblem(t('The policy usekey needs a key: --keys m'), token);
  if (policy !== 'usekey' && keys.length > 0)
    throw new LineProblem(
      t('The policy {policy} finds its own key. Leave out --keys, or use --policy usekey.', {
        policy,
      }),
      token,
    );
  if (args.namedKind !== null && keys.length === 0)
    throw new LineProblem(
      t('--{kind} applies to keys. Leave it out, or add one: --keys m', { kind: args.namedKind }),
      args.place(),
    );
  return pdAction({
    type: 'split-region',
    region,
    policy,
    keys,
    space: keys[0] === undefined ? 'raw' : args.kindOf(keys[0]),
  });
}

const SHORT_NAMES = SCHEDULER_NAMES.map((name) => name.replace('-scheduler', ''));

const SCHEDULER_WORDS = ['show', 'add', 'remove', 'pause', 'resume', 'config'] as const;

export function scheduler(args: Args): LineAction {
  const word = args.oneOf(SCHEDULER_WORDS, 'scheduler-command');
  if (word === 'show') return showSchedulers(args);
  const token = args.take('scheduler', { type: 'words', words: SHORT_NAMES });
  // Accept pd-ctl's form, which appends the store ID to the name, as in `evict-leader-scheduler-1`.
  const [, base = token.text, number] =
    /^((?:evict|grant)-leader-scheduler)-(\d+)$/.exec(token.text) ?? [];
  const name = schedulerNamed(base);
  if (name === null)
    throw new LineProblem(
      t('There is no scheduler `{word}`. Use one of: {words}.', {
        word: token.text,
        words: series(SHORT_NAMES),
      }),
      token,
    );
  if (word === 'config') return schedulerConfig(args, name, token);
  if (word === 'pause' || word === 'resume') {
    const action = pdAction(
      word === 'pause'
        ? { type: 'pause-scheduler', name, duration: pauseTime(args) }
        : { type: 'resume-scheduler', name },
    );
    const note = t(
      'This {action, select, pause {pauses} other {resumes}} {scheduler} for all of its stores. To change one store, use scheduler add or scheduler remove.',
      { action: word, scheduler: name },
    );
    return number === undefined ? action : { ...action, note };
  }
  const type = word === 'add' ? 'add-scheduler' : 'remove-scheduler';
  if (number !== undefined) {
    const node = nodeOf({ ...token, text: number }, ['store'], args.names);
    return pdAction({ type, name, store: numberOf(node) });
  }
  return pdAction({ type, name, store: isForStores(name) && !args.done ? storeOf(args) : null });
}

function showSchedulers(args: Args): LineAction {
  const status = args.option('status', { type: 'words', words: ['paused'] });
  if (status !== null && status.text !== 'paused')
    throw new LineProblem(
      t('`{word}` is not a status. Use paused.', { word: status.text }),
      status,
    );
  return pdQuery((world, reports) =>
    (args.isPdCtl ? reports.schedulersJson : reports.schedulersText)(world, status !== null),
  );
}

/** Parses `scheduler config`, which pd-ctl uses to add a store to a running evict-leader-scheduler. */
function schedulerConfig(args: Args, name: SchedulerName, token: Token): LineAction {
  const hasConfig = isForStores(name) || name === 'evict-slow-store-scheduler';
  if (hasConfig && (args.done || args.has('show')))
    return pdQuery((world, reports) => reports.schedulerConfigJson(world, name));
  if (!isForStores(name))
    throw new LineProblem(
      t(
        '{scheduler} has no settings of its own. Its limits are settings of PD: config show schedule',
        { scheduler: name },
      ),
      token,
    );
  const word = args.oneOf(['add-store', 'delete-store'], 'scheduler-change');
  const type = word === 'add-store' ? 'add-scheduler' : 'remove-scheduler';
  return pdAction({ type, name, store: storeOf(args) });
}

function pauseTime(args: Args): number {
  const read = (text: string) => {
    const time = pdDurationOf(text);
    return time !== null && time >= 1000 ? time : null;
  };
  return args.value({ type: 'duration' }, read, notADuration);
}
