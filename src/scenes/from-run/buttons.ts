// Builds the button that repeats a recorded action in a lesson generated from a run, such as “c1 writes ann = 1”.

import type { Bytes } from '../../base/bytes.ts';
import { clipped } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import { STAGED_ACTIONS, type StepRequest } from '../../projections/explanations/actions/offer.ts';
import { offerOf } from '../../projections/explanations/actions/offers.ts';
import { shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { touchedKeysWords } from '../../projections/topics/clients/request-words.ts';
import { commandButton, commandMark } from '../../projections/topics/commands/command-words.ts';
import type { Command } from '../../sim/command.ts';
import { isUnseen } from '../../sim/mark.ts';
import { mainCommandsOf, type TimedCommand } from '../../sim/recording.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { literalText } from '../literal-text.ts';
import type { RunSegment } from './segments.ts';

const LONGEST_LABEL = 39;

/** Returns the label and target of the button for this part of the run, or null if it contains no visible command. */
export function buttonOf(
  segment: RunSegment,
): { readonly label: string; readonly on?: string } | null {
  const { commands, request, before } = segment;
  const visible = commands.filter((each) => !isUnseen(each));
  if (request?.type === 'step') return { label: fitted(stepButtonLabel(request, visible)) };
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

function labelOf(command: Command, isOneOfSeveral: boolean, world: World): string {
  if (isOneOfSeveral && commandMark(command, world).kind === 'mend') return t('Repair the cluster');
  if (command.type !== 'request') return commandButton(command, world, isOneOfSeveral);
  return isOneOfSeveral && command.request.type === 'move'
    ? t('Two at once')
    : requestLabel(command.client, command.request);
}

/** Returns the button label for a transaction step that issued these commands. */
function stepButtonLabel({ client, step }: StepRequest, commands: readonly TimedCommand[]): string {
  if ('by' in step && commands[0]?.mark?.step?.does === 'read')
    return changeButtonLabel(client, step.key, step.by);
  const requests = commands.flatMap(({ command }) =>
    command.type === 'request' ? command.request : [],
  );
  if (step.does === 'commit' || step.does === 'rollback' || step.does === 'scan') {
    const request = requests.find(({ type }) => type !== 'begin');
    return request === undefined ? '' : requestLabel(client, request);
  }
  const key = shown(step.key);
  if (step.does === 'read') return t('{client} reads {key}', { client, key });
  if (step.does === 'lock') return t('{client} locks and reads {key}', { client, key });
  if (step.does === 'delete') return t('{client} deletes {key}', { client, key });
  const write = requests.find((request) => 'value' in request);
  // If the write failed to get its lock, its value was never sent, so label it with the key only.
  return write ? requestLabel(client, write) : t('{client} writes {key}', { client, key });
}

/** Labels a relative write such as `+10`. The resulting value is omitted, because it would reveal what was read. */
function changeButtonLabel(client: NodeId, name: Bytes, by: number): string {
  const key = shown(name);
  const amount = `${Math.abs(by)}`;
  return by < 0
    ? t('{client} subtracts {amount} from {key}', { client, amount, key })
    : t('{client} adds {amount} to {key}', { client, amount, key });
}

function requestLabel(client: NodeId, request: ClientRequest): string {
  const key = touchedKeysWords(request);
  const value = 'value' in request ? shown(request.value) : '';
  switch (request.type) {
    case 'move':
      return t('{client} moves {amount} from {payer} to {payee}', {
        client,
        amount: `${request.amount}`,
        payer: shown(request.from),
        payee: shown(request.to),
      });
    case 'put':
    case 'txn-put':
      return t('{client} writes {key} = {value}', { client, key, value });
    case 'cas':
      return t('{client} tries to write {key} = {value}', { client, key, value });
    case 'insert':
      return t('{client} inserts {key} = {value}', { client, key, value });
    case 'get':
    case 'txn-get':
    case 'batch-get':
    case 'read':
      return t('{client} reads {key}', { client, key });
    case 'lock':
      return t('{client} locks {key}', { client, key });
    case 'scan':
    case 'txn-scan':
      return t('{client} scans the keys', { client });
    case 'delete':
    case 'txn-delete':
    case 'batch-delete':
    case 'delete-range':
      return t('{client} deletes {key}', { client, key });
    case 'begin':
      return t('{client} begins a transaction', { client });
    case 'commit':
      return request.stepwise
        ? t('{client} starts to commit', { client })
        : t('{client} commits', { client });
    case 'rollback':
      return t('{client} rolls back', { client });
    default:
      return t('{client} sends a request', { client });
  }
}
