// Parses the console commands for PD's cluster-wide configuration, in pd-ctl's syntax: location labels, the isolation
// level, placement rules and store limits.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { SetRules } from '../../tikv/pd/command.ts';
import type { LabelConstraint, PlacementRule, RuleRole } from '../../tikv/pd/placement-rules.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { toQuery, type LineAction } from './verb.ts';
import { pdAction, storeOf } from './pd-actions.ts';

const LABEL_NAME = /^[a-z][a-z0-9_-]{0,30}$/i;

/** Parses PD's non-numeric settings. Returns null if the line is about another setting. */
export function pdConfig(args: Args, word: 'show' | 'set'): LineAction | null {
  const isNamed = (name: string) => args.has(name) || args.has(`replication.${name}`);
  if (isNamed('location-labels'))
    return word === 'show'
      ? toQuery((world, reports) => reports.locationLabelsText(world))
      : locationLabels(args);
  if (isNamed('isolation-level'))
    return word === 'show'
      ? toQuery((world, reports) => reports.isolationLevelText(world))
      : isolationLevel(args);
  return null;
}

/** Parses a list of location labels, such as `zone,rack,host`. An empty string clears the list. */
function locationLabels(args: Args): LineAction {
  const token = args.take('labels');
  const found = token.text === '' ? [] : token.text.split(',');
  const bad = found.find((key, i) => !LABEL_NAME.test(key) || found.indexOf(key) !== i);
  if (bad !== undefined)
    throw new LineProblem(
      t('`{word}` is not a label name, or you wrote it twice. Write it like zone,host', {
        word: bad,
      }),
      token,
    );
  return pdAction({ type: 'location-labels', labels: found });
}

function isolationLevel(args: Args): LineAction {
  const read = (text: string) => (text === '' || LABEL_NAME.test(text) ? text : null);
  const slot = { type: 'free', what: 'label' } as const;
  const label = args.value(slot, read, (word) =>
    t("`{word}` is not a label name. Write it like zone, or '''' for none.", { word }),
  );
  return pdAction({ type: 'isolation-level', label });
}

export function placementRules(args: Args): LineAction {
  const word = args.oneOf(['show', 'set', 'delete'], 'placement-rules-command');
  if (word === 'show')
    return toQuery((world, reports) =>
      (args.isPdCtl ? reports.placementRulesJson : reports.placementRulesText)(world),
    );
  const group = nameOf(args, (word) =>
    t('`{word}` is not a name for rules. Write it like europe.', { word }),
  );
  if (word === 'delete') return pdAction({ type: 'remove-rules', group });
  const range = keyRange(args);
  const place = args.place();
  const rules = readRules(args);
  if (rules.length === 0)
    throw new LineProblem(
      t('Say how many replicas of which role: config placement-rules set europe voter=3 zone=z1'),
      place,
    );
  return pdAction({ type: 'set-rules', group, rules, ...range });
}

/** Parses the commands for key range labels. Only `schedule=deny` is supported. */
export function regionLabel(args: Args): LineAction {
  const word = args.oneOf(['show', 'set', 'delete'], 'region-label-command');
  if (word === 'show')
    return toQuery((world, reports) =>
      (args.isPdCtl ? reports.regionLabelsJson : reports.regionLabelsText)(world),
    );
  const id = nameOf(args, (word) =>
    t('`{word}` is not a name for labels. Write it like archive.', { word }),
  );
  if (word === 'delete') return pdAction({ type: 'unpin-regions', id });
  const range = keyRange(args);
  args.oneOf(['schedule=deny'], 'region-label');
  return pdAction({ type: 'pin-regions', id, ...range });
}

function nameOf(args: Args, invalid: (word: string) => string): string {
  const read = (text: string) => (LABEL_NAME.test(text) ? text : null);
  return args.value({ type: 'free', what: 'name' }, read, invalid);
}

function keyRange(args: Args): Pick<SetRules, 'from' | 'to' | 'space'> {
  args.readKind();
  const key = (name: string): Bytes | null => args.option(name, { type: 'key' })?.bytes ?? null;
  const place = args.place();
  const from = key('from');
  const to = key('to');
  if (from !== null && to !== null && from >= to)
    throw new LineProblem(t('--from must name a key before the one of --to.'), place);
  const isWhole = from === null && to === null;
  if (args.namedKind !== null && isWhole)
    throw new LineProblem(
      t(
        '--{kind} applies to the keys of --from and --to. Add one of them, or leave out --{kind} to cover all keys.',
        { kind: args.namedKind },
      ),
      place,
    );
  return { from, to, space: isWhole ? 'raw' : args.kindOf(null) };
}

const ROLE = /^(voter|leader|follower|learner)=([1-9])$/i;
const ROLES = /^(?:voter|leader|follower|learner)$/i;
const CONSTRAINT = /^([a-z][a-z0-9_-]{0,30})(!?)=([A-Za-z0-9][A-Za-z0-9_.-]{0,62})$/i;

/** Parses rules such as `leader=1 zone=z1 follower=2 zone!=z1`. Each label belongs to the role before it. */
function readRules(args: Args): PlacementRule[] {
  const rules: { role: RuleRole; count: number; constraints: LabelConstraint[] }[] = [];
  while (!args.done) {
    const token = args.take('role');
    const [, role, count] = ROLE.exec(token.text) ?? [];
    const [, key, not, value] = CONSTRAINT.exec(token.text) ?? [];
    const last = rules.at(-1);
    if (role !== undefined)
      rules.push({ role: role.toLowerCase() as RuleRole, count: Number(count), constraints: [] });
    else if (key !== undefined && !ROLES.test(key) && value !== undefined && last !== undefined)
      last.constraints.push({ key, value, op: not === '' ? 'in' : 'notIn' });
    else
      throw new LineProblem(
        t(
          '`{word}` is neither a role nor a label. Write voter=3 zone=z1: first a role (voter, leader, follower, learner) and a number, then labels of stores.',
          { word: token.text },
        ),
        token,
      );
  }
  return rules;
}

/** Parses `store limit s1 5 add-peer`. The rate is in replicas per minute. */
export function storeLimit(args: Args): LineAction {
  const store = args.has('all') ? null : storeOf(args);
  const read = (text: string) => (/^[1-9]\d{0,5}$/.test(text) ? Number(text) : null);
  const invalid = (word: string) =>
    t('`{word}` is not a number of replicas a minute. Use a whole number from 1, or none.', {
      word,
    });
  const rate = args.has('none') ? null : args.value({ type: 'free', what: 'rate' }, read, invalid);
  const limit = args.done ? null : args.oneOf(['add-peer', 'remove-peer'], 'kind-of-limit');
  return pdAction({ type: 'store-limit', store, limit, rate });
}
