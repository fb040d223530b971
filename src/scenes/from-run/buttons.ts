// Builds the button that repeats a recorded action in a lesson generated from a run.

import { clipped } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import { STAGED_ACTIONS, type StepRequest } from '../../projections/explanations/actions/offer.ts';
import { offerOf } from '../../projections/explanations/actions/offers.ts';
import type { World } from '../../projections/state/world.ts';
import { commandButton, commandMark } from '../../projections/topics/commands/command-words.ts';
import type { Command } from '../../sim/command.ts';
import { isUnseen } from '../../sim/mark.ts';
import { mainCommandsOf, type TimedCommand } from '../../sim/recording.ts';
import { literalText } from '../literal-text.ts';
import type { RunSegment } from './segments.ts';
import { changeButtonLabel, requestLabel, stepButtonLabel } from './request-labels.ts';

const LONGEST_LABEL = 39;

/** Returns the label and target of the button for this part of the run, or null if it contains no visible command. */
export function buttonOf(
  segment: RunSegment,
): { readonly label: string; readonly on?: string } | null {
  const { commands, request, before } = segment;
  const visible = commands.filter((each) => !isUnseen(each));
  if (request?.type === 'step') return { label: fitted(stepLabelOf(request, visible)) };
  const mainCommands = mainCommandsOf(visible).map(({ command }) => command);
  const command = mainCommands.find(({ type }) => type === 'request') ?? mainCommands[0];
  if (command === undefined) return null;
  const staged =
    request && STAGED_ACTIONS.some((type) => type === request.type)
      ? offerOf(before, request)
      : null;
  const label = fitted(
    staged?.ok ? staged.hint : labelOf(command, mainCommands.length > 1, before),
  );
  const isKillOrRestart =
    mainCommands.length === 1 && (command.type === 'kill' || command.type === 'restart');
  return isKillOrRestart && before.nodes[command.node]?.kind === 'store'
    ? { label, on: `store:${command.node}` }
    : { label };
}

const fitted = (label: string): string => clipped(literalText(label), LONGEST_LABEL);

function stepLabelOf(tryRequest: StepRequest, commands: readonly TimedCommand[]): string {
  const { client, step } = tryRequest;
  if ('by' in step && commands[0]?.mark?.step?.does === 'read')
    return changeButtonLabel(client, step.key, step.by);
  const requests = commands.flatMap(({ command }) =>
    command.type === 'request' ? command.request : [],
  );
  return stepButtonLabel(tryRequest, requests);
}

function labelOf(command: Command, isOneOfSeveral: boolean, world: World): string {
  if (isOneOfSeveral && commandMark(command, world).kind === 'mend') return t('Repair the cluster');
  if (command.type !== 'request') return commandButton(command, world, isOneOfSeveral);
  return isOneOfSeveral && command.request.type === 'move'
    ? t('Two at once')
    : requestLabel(command.client, command.request);
}
