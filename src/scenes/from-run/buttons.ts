// The button with which a lesson's audience repeats an action of the run. No label names a key, which could be any text.

import { clipped } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import { STAGED } from '../../projections/explanations/actions/offer.ts';
import { offerOf } from '../../projections/explanations/actions/offers.ts';
import { STEP_VERBS } from '../../projections/pictures/steps/step-words.ts';
import { capital, nameIn } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { commandMark } from '../../projections/topics/commands/all.ts';
import type { Command } from '../../sim/command.ts';
import { isUnseen } from '../../sim/mark.ts';
import { askedIn } from '../../sim/recording.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { Episode } from './episodes.ts';

const LONGEST_LABEL = 39;

/** Null if the episode has no action. */
export function buttonOf({
  commands,
  wish,
  before,
}: Episode): { readonly label: string; readonly on?: string } | null {
  if (wish?.type === 'step') return { label: STEP_VERBS[wish.step.does]() };
  const asked = askedIn(commands.filter((each) => !isUnseen(each))).map(({ command }) => command);
  const command = asked.find(({ type }) => type === 'request') ?? asked[0];
  if (command === undefined) return null;
  const staged = wish && STAGED.some((type) => type === wish.type) ? offerOf(before, wish) : null;
  const label = clipped(
    staged?.ok ? staged.hint : labelOf(command, asked.length > 1, before),
    LONGEST_LABEL,
  );
  const isPower = asked.length === 1 && (command.type === 'kill' || command.type === 'restart');
  return isPower && before.nodes[command.node]?.kind === 'store'
    ? { label, on: `store:${command.node}` }
    : { label };
}

/** The timeline's marks serve as labels, except where they are too terse. */
function labelOf(command: Command, isOneOfSeveral: boolean, world: World): string {
  const mark = commandMark(command, world);
  if (mark.kind === 'mend' && isOneOfSeveral) return t('Repair the cluster');
  switch (command.type) {
    case 'request':
      return requestLabel(command.request, isOneOfSeveral);
    case 'continue-commit':
      return command.toEnd ? t('Finish the commit') : t('Next step');
    case 'power-cut':
      return t('Cut the power');
    case 'partition':
      return t('Split the network');
    case 'isolate':
      return t('Cut off {name}', { name: nameIn(world, command.node) });
    case 'heal':
      return t('Heal the network');
    case 'campaign':
      return t('Start an election');
    case 'join':
      return isOneOfSeveral
        ? t('Add stores')
        : t('Add {name}', { name: nameIn(world, command.node) });
    case 'config-set':
      return t('Change a setting');
    case 'disk':
      return t('Change {name}’s disk', { name: nameIn(world, command.node) });
    case 'load':
      return world.clients[command.client]?.load ? t('Change the load') : t('Start the load');
    case 'load-stop':
      return t('Stop the load');
    case 'pd':
    case 'admin':
      return changeLabel(command.request.type);
    default:
      return capital(mark.text);
  }
}

/** These labels name no Region, because it may have another number in the lesson. */
function changeLabel(type: Extract<Command, { type: 'pd' | 'admin' }>['request']['type']): string {
  switch (type) {
    case 'split-region':
      return t('Split a Region');
    case 'merge-region':
      return t('Merge two Regions');
    case 'transfer-leader':
    case 'transfer-pd-leader':
      return t('Move a leader');
    case 'delete-store':
      return t('Retire a store');
    default:
      return t('Change the cluster');
  }
}

function requestLabel({ type }: ClientRequest, isOneOfSeveral: boolean): string {
  switch (type) {
    case 'move':
      return isOneOfSeveral ? t('Two at once') : t('Move money');
    case 'put':
    case 'txn-put':
    case 'insert':
    case 'cas':
      return t('Write a key');
    case 'get':
    case 'txn-get':
    case 'read':
    case 'scan':
    case 'txn-scan':
      return t('Read');
    case 'delete':
    case 'txn-delete':
      return t('Delete a key');
    case 'begin':
      return t('Begin a transaction');
    case 'commit':
      return t('Commit');
    case 'rollback':
      return t('Roll back');
    default:
      return t('Send a request');
  }
}
