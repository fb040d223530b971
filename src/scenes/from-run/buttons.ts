// The button with which a lesson's audience repeats an action of the run.

import { clipped } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import { STAGED, type StepWish } from '../../projections/explanations/actions/offer.ts';
import { offerOf } from '../../projections/explanations/actions/offers.ts';
import { capital, nameIn } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { commandMark } from '../../projections/topics/commands/all.ts';
import type { Command } from '../../sim/command.ts';
import { isUnseen } from '../../sim/mark.ts';
import { askedIn, type TimedCommand } from '../../sim/recording.ts';
import { literalText } from '../literal-text.ts';
import type { Episode } from './episodes.ts';
import { changeButtonLabel, requestLabel, stepButtonLabel } from './request-labels.ts';

const LONGEST_LABEL = 39;

/** Null if the episode has no action. */
export function buttonOf({
  commands,
  wish,
  before,
}: Episode): { readonly label: string; readonly on?: string } | null {
  const seen = commands.filter((each) => !isUnseen(each));
  if (wish?.type === 'step') return { label: fitted(stepLabelOf(wish, seen)) };
  const asked = askedIn(seen).map(({ command }) => command);
  const command = asked.find(({ type }) => type === 'request') ?? asked[0];
  if (command === undefined) return null;
  const staged = wish && STAGED.some((type) => type === wish.type) ? offerOf(before, wish) : null;
  const label = fitted(staged?.ok ? staged.hint : labelOf(command, asked.length > 1, before));
  const isPower = asked.length === 1 && (command.type === 'kill' || command.type === 'restart');
  return isPower && before.nodes[command.node]?.kind === 'store'
    ? { label, on: `store:${command.node}` }
    : { label };
}

const fitted = (label: string): string => clipped(literalText(label), LONGEST_LABEL);

function stepLabelOf(wish: StepWish, commands: readonly TimedCommand[]): string {
  const { client, step } = wish;
  if ('by' in step && commands[0]?.mark?.step?.does === 'read')
    return changeButtonLabel(client, step.key, step.by);
  const requests = commands.flatMap(({ command }) =>
    command.type === 'request' ? command.request : [],
  );
  return stepButtonLabel(wish, requests);
}

/** The timeline's marks serve as labels, except where they are too terse. */
function labelOf(command: Command, isOneOfSeveral: boolean, world: World): string {
  const mark = commandMark(command, world);
  if (mark.kind === 'mend' && isOneOfSeveral) return t('Repair the cluster');
  switch (command.type) {
    case 'request':
      return isOneOfSeveral && command.request.type === 'move'
        ? t('Two at once')
        : requestLabel(command.client, command.request);
    case 'continue-commit':
      return command.toEnd
        ? t('{client} finishes its commit', { client: command.client })
        : t('{client} continues its commit', { client: command.client });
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
