// Builds the story: the list in the UI that recounts a run, with one row per user action (however many commands it
// took) and one per outcome. A part of an action that had to wait gets a row at its own time.

import { paragraph, t } from '../../../language/translate.ts';
import { isUserIssuable, type Command } from '../../../sim/command.ts';
import { mainCommandsOf } from '../../../sim/recording.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import type { ActivityItem } from '../../state/activity.ts';
import { counted, shown } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { hasSetupName } from '../../topics/attempts/attempt.ts';
import { firstFew, requestWords } from '../../topics/clients/request-words.ts';
import { violationHeading } from '../../topics/rules/violation-words.ts';
import { asSentence } from '../../topics/wording/line.ts';
import {
  actorSubject,
  AS_USER,
  type Perspective,
  type PerspectiveAt,
} from '../../topics/wording/perspective.ts';
import { itemText, type BrokenInvariant } from '../events/activity-words.ts';
import type { Claim } from '../narrator/narration.ts';
import {
  requesterName,
  operationOfCommand,
  stepAround,
  txnStepWords,
} from '../../topics/clients/step-requests.ts';

export interface StoryRow {
  readonly kind: 'action' | 'outcome' | 'setup';
  readonly at: Micros;
  /** The number of the row's journal record. May be null for a row about traffic. */
  readonly record: number | null;
  readonly text: string;
  /** The commands of the user's action. Empty for all other rows. */
  readonly own: readonly Command[];
  /** The operation that the action started or, in a traffic row, a representative operation. */
  readonly op: number | null;
  /** The activity item that an outcome's row describes. */
  readonly item?: ActivityItem;
}

export interface StoryOptions {
  readonly broken?: readonly BrokenInvariant[];
  readonly perspectiveAt?: PerspectiveAt;
  /** The facts stated by the current headline. Outcomes that it covers get no row yet, to avoid showing them twice. */
  readonly claims?: readonly Claim[];
  /** Gives each action a single row, for callers that quote its text without a time. */
  readonly keepsActionsWhole?: boolean;
}

/** One command of a user action. Requests have no `item`, because the activity list shows only their responses. */
interface ActionCommand {
  readonly at: Micros;
  readonly record: number;
  readonly action: number;
  readonly command: Command;
  readonly op: number | null;
  readonly item?: ActivityItem;
}

const OUTCOME = { kind: 'outcome', own: [], op: null } as const;

/** Returns the story's rows, newest first. */
export function storyOf(world: World, options: StoryOptions = {}): StoryRow[] {
  const { broken = [], perspectiveAt = () => AS_USER, claims = [] } = options;
  // Requests come from the user's command list (`deeds`), and all other commands from the activity list (`history`).
  const userCommands: ActionCommand[] = world.deeds.list.filter(
    ({ command }) => command.type === 'request',
  );
  const rows = broken
    .filter(({ at }) => !claims.some((claim) => claim.type === 'violation' && claim.at === at))
    .map(({ name, at, record }): StoryRow => {
      return { ...OUTCOME, at, record, text: asSentence(violationHeading(name)) };
    });
  for (const item of world.history) {
    if (item.isHidden) continue;
    const { at, record, action } = item;
    const event = item.type === 'single' ? item.single : item;
    const isInHeadline = claims.some(
      (claim) => claim.type === 'event' && claim.event === event.type && claim.at === at,
    );
    if (event.type === 'command' && isUserIssuable(event.given.command))
      userCommands.push({ at, record, action, command: event.given.command, op: null, item });
    else if (item.type === 'traffic') {
      // A throughput change has no journal record, so give “Why?” that second's slowest request to explain instead.
      const op =
        world.traffic.seconds.findLast(({ second }) => (second + 1) * SECOND === at)?.slowest ??
        null;
      rows.push({ ...OUTCOME, at, record: op === null ? null : record, op, text: itemText(item) });
    } else if (!isInHeadline) {
      const kind = event.type === 'setup' ? 'setup' : 'outcome';
      rows.push({ ...OUTCOME, kind, at, record, item, text: itemText(item, perspectiveAt(at)) });
    }
  }
  userCommands.sort((a, b) => a.record - b.record);
  for (const action of new Set(userCommands.map((step) => step.action))) {
    const commands = userCommands.filter((step) => step.action === action);
    const main = mainCommandsOf(commands);
    for (const part of options.keepsActionsWhole ? [main] : timedParts(main))
      rows.push(...actionRow(world, part, impliedTxn(commands), perspectiveAt));
  }
  rows.sort((a, b) => b.at - a.at || (b.record ?? world.records) - (a.record ?? world.records));
  const isHidden = reloadNoiseFilter(world, userCommands[0]?.record ?? Infinity);
  return withJoinedSetup(rows.filter((row) => !isHidden(row)));
}

/**
 * Returns a predicate for the rows to hide as page reload noise. Each reload counts as a power cut, even on pages that
 * hide the cluster. Before the user's first action, only the last power cut and what followed it are shown.
 */
function reloadNoiseFilter(world: World, firstAction: number): (row: StoryRow) => boolean {
  const cuts = world.deeds.list
    .filter(({ command, record }) => command.type === 'power-cut' && record < firstAction)
    .map(({ record }) => record);
  const [first = 0] = cuts;
  const last = cuts.at(-1) ?? 0;
  return ({ kind, record }) =>
    kind === 'outcome' && record !== null && record >= first && record < last;
}

function withJoinedSetup(rows: readonly StoryRow[]): StoryRow[] {
  const joined: StoryRow[] = [];
  for (const row of rows) {
    const later = row.kind === 'setup' && joined.at(-1)?.kind === 'setup' && joined.pop();
    joined.push(later ? { ...later, text: paragraph([row.text, later.text]) } : row);
  }
  return joined;
}

/**
 * Splits an action wherever it waits and then does something else, such as cutting off a leader once it has logged a
 * write. Commands of one type stay together, because one sentence sums them up.
 */
function timedParts(commands: readonly ActionCommand[]): ActionCommand[][] {
  const parts: ActionCommand[][] = [];
  for (const each of commands) {
    const part = parts.at(-1) ?? [];
    if (part[0]?.at === each.at || part.at(-1)?.command.type === each.command.type) part.push(each);
    else parts.push([each]);
  }
  return parts;
}

function actionRow(
  world: World,
  commands: readonly ActionCommand[],
  txn: string | null,
  perspectiveAt: PerspectiveAt,
): StoryRow[] {
  const [first] = commands;
  if (first === undefined) return [];
  const { at, record, op } = first;
  const perspective = perspectiveAt(at, first.command);
  const own = perspective.actor === 'you' ? commands.map(({ command }) => command) : [];
  const step = stepAround(world, op);
  const clientOp =
    step || first.command.type === 'continue-commit' ? operationOfCommand(world, first) : null;
  const text =
    clientOp === null
      ? actionText(commands, perspective, txn)
      : t('{actor} asked {client} to {operation}.', {
          actor: actorSubject(perspective.actor),
          client: requesterName(world, clientOp),
          operation: step === null ? t('continue its commit') : txnStepWords(step),
        });
  return [{ kind: 'action', at, record, op: clientOp?.op ?? op, own, text }];
}

/** Returns the name of the transaction that an action puts around its request, although the user asked for none. */
function impliedTxn(all: readonly ActionCommand[]): string | null {
  const [name = '', other] = all.flatMap(({ command }) =>
    command.type === 'request' && command.request.type === 'begin'
      ? (command.request.name ?? '')
      : [],
  );
  return name === '' || other !== undefined || hasSetupName({ name }) ? null : name;
}

/** A row shows at most this many sentences, and a count of the rest. */
const MAX_SENTENCES = 2;

function actionText(
  commands: readonly ActionCommand[],
  perspective: Perspective,
  txn: string | null,
): string {
  const actor = actorSubject(perspective.actor);
  const requests = commands.flatMap(({ command }) =>
    command.type === 'request' ? [command.request] : [],
  );
  const campaignCount = commands.filter(({ command }) => command.type === 'campaign').length;
  const addsStore = ({ command }: ActionCommand) =>
    command.type === 'join' && command.node.startsWith('s');
  const added = commands.filter(addsStore).length;
  if (added > 1) {
    const others = commands.filter((each) => !addsStore(each));
    return paragraph([
      t('{actor} added {number} stores.', { actor, number: counted(added) }),
      others.length === 0 ? null : actionText(others, perspective, txn),
    ]);
  }
  const sentenceOf = ({ command, item }: ActionCommand): string => {
    // Name the client for these requests, because their wording refers to that client's own transaction.
    if (
      command.type === 'request' &&
      ['begin', 'commit', 'rollback'].includes(command.request.type)
    ) {
      const operation = requestWords(command.request);
      return t('{actor} asked {client} to {operation}.', {
        actor,
        client: command.client,
        operation,
      });
    }
    if (item === undefined) return requestsText(actor, requests, txn);
    return command.type === 'campaign' && campaignCount > 1
      ? t('{actor} started {count} elections at once.', { actor, count: campaignCount })
      : itemText(item, perspective);
  };
  const sentences = [...new Set(commands.map(sentenceOf))];
  const more = sentences.length - MAX_SENTENCES;
  return paragraph([
    ...sentences.slice(0, MAX_SENTENCES),
    more > 0 ? t('({more, number} more)', { more }) : null,
  ]);
}

function requestsText(
  actor: string,
  requests: readonly ClientRequest[],
  txn: string | null,
): string {
  const [first, second] = requests;
  if (first?.type !== 'move') {
    const operation = firstFew(requests, 2, requestWords);
    return txn === null
      ? t('{actor} asked to {operation}.', { actor, operation })
      : t('{actor} asked to {operation} in transaction {txn}.', { actor, operation, txn });
  }
  if (second !== undefined)
    return t('{actor} sent {count} transfers at once.', { actor, count: requests.length });
  const { amount, from, to } = first;
  return t('{actor} sent {amount} from {from} to {to}.', {
    actor,
    amount,
    from: shown(from),
    to: shown(to),
  });
}
