// Defines the console commands for PD's members, in pd-ctl's syntax.

import { t } from '../../language/translate.ts';
import { CONSOLE_NOTATION } from '../pd-ctl/pd-notation.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { pdAction } from './pd-actions.ts';
import { toQuery, type LineAction, type Verb } from './verb.ts';

export const MEMBER_VERBS: readonly Verb[] = [
  {
    usage: 'member | member leader show|resign | member leader transfer MEMBER',
    mixed: { example: 'member', changes: ['resign', 'transfer'] },
    what: () =>
      t('Shows PD’s members and its leader, or makes the leader hand over to another member.'),
    example: 'member',
    read: member,
  },
  {
    usage: 'health',
    isFree: true,
    what: () => t('Shows which of PD’s members are running.'),
    example: 'health',
    read: (args) =>
      toQuery((world, reports) =>
        (args.isPdCtl ? reports.healthJson : reports.membersText)(world, CONSOLE_NOTATION),
      ),
  },
];

function member(args: Args): LineAction {
  if (args.done)
    return toQuery((world, reports) =>
      (args.isPdCtl ? reports.membersJson : reports.membersText)(world, CONSOLE_NOTATION),
    );
  if (args.peek() === 'delete' || args.peek() === 'leader_priority')
    throw new LineProblem(
      t('In Loom, PD keeps the members that it began with, and all have the same priority.'),
      args.place(),
    );
  args.oneOf(['leader'], 'subcommand');
  const word = args.done ? 'show' : args.oneOf(['show', 'resign', 'transfer'], 'subcommand');
  if (word === 'show')
    return toQuery((world, reports) =>
      (args.isPdCtl ? reports.leaderJson : reports.leaderText)(world, CONSOLE_NOTATION),
    );
  const successor = word === 'resign' ? null : args.node(['pd'], 'pd-member');
  return pdAction({ type: 'transfer-pd-leader', member: successor });
}
