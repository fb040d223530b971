// Builds the story of a run: one row for each action, however many commands it took, and one for each outcome.

import { paragraph, t } from '../../../language/translate.ts';
import { isUserIssuable, type Command } from '../../../sim/command.ts';
import { mainCommandsOf } from '../../../sim/recording.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import type { ActivityItem } from '../../state/activity.ts';
import { counted, shown } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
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
  /** The number of its journal record. A row about traffic may have none. */
  readonly record: number | null;
  readonly text: string;
  /** The commands of the user's action. Empty for all other rows. */
  readonly own: readonly Command[];
  /** The operation that an action started, or one that represents the traffic. */
  readonly op: number | null;
}

export interface StoryOptions {
  readonly broken?: readonly BrokenInvariant[];
  readonly perspectiveAt?: PerspectiveAt;
  /** The current headline's claims. An outcome gets a row only once the headline has moved on. */
  readonly claims?: readonly Claim[];
}

/** One command of an action. A request has no item, because the activity lists only its answer. */
interface ActionCommand {
  readonly at: Micros;
  readonly record: number;
  readonly action: number;
  readonly command: Command;
  readonly op: number | null;
  readonly item?: ActivityItem;
}

const OUTCOME = { kind: 'outcome', own: [], op: null } as const;

/** The newest row comes first. */
export function storyOf(world: World, options: StoryOptions = {}): StoryRow[] {
  const { broken = [], perspectiveAt = () => AS_USER, claims = [] } = options;
  const steps: ActionCommand[] = world.deeds.list.filter(
    ({ command }) => command.type === 'request',
  );
  const rows = broken
    .filter(({ at }) => !claims.some((claim) => claim.type === 'violation' && claim.at === at))
    .map(({ name, at, record }): StoryRow => {
      return { ...OUTCOME, at, record, text: asSentence(violationHeading(name)) };
    });
  for (const item of world.history) {
    const { at, record, action } = item;
    const event = item.type === 'single' ? item.single : item;
    const isInHeadline = claims.some(
      (claim) => claim.type === 'event' && claim.event === event.type && claim.at === at,
    );
    if (event.type === 'command' && isUserIssuable(event.given.command))
      steps.push({ at, record, action, command: event.given.command, op: null, item });
    else if (item.type === 'traffic') {
      // A traffic count has no record of its own, so Why explains the slowest request of its last second.
      const op =
        world.traffic.seconds.findLast(({ second }) => (second + 1) * SECOND === at)?.slowest ??
        null;
      rows.push({ ...OUTCOME, at, record: op === null ? null : record, op, text: itemText(item) });
    } else if (!isInHeadline) {
      const kind = event.type === 'setup' ? 'setup' : 'outcome';
      rows.push({ ...OUTCOME, kind, at, record, text: itemText(item, perspectiveAt(at)) });
    }
  }
  steps.sort((a, b) => a.record - b.record);
  for (const action of new Set(steps.map((step) => step.action)))
    rows.push(
      ...actionRow(
        world,
        mainCommandsOf(steps.filter((step) => step.action === action)),
        perspectiveAt,
      ),
    );
  rows.sort((a, b) => b.at - a.at || (b.record ?? world.records) - (a.record ?? world.records));
  const isUnseen = betweenEarlyCuts(world, steps[0]?.record ?? Infinity);
  return withJoinedSetup(rows.filter((row) => !isUnseen(row)));
}

/**
 * The cluster also runs behind pages that do not show it, where each reload is a power cut. Before the first action, the
 * story shows only the last power cut and what followed it.
 */
function betweenEarlyCuts(world: World, firstAction: number): (row: StoryRow) => boolean {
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

function actionRow(
  world: World,
  steps: readonly ActionCommand[],
  perspectiveAt: PerspectiveAt,
): StoryRow[] {
  const [first] = steps;
  if (first === undefined) return [];
  const { at, record, op } = first;
  const perspective = perspectiveAt(at, first.command);
  const own = perspective.actor === 'you' ? steps.map(({ command }) => command) : [];
  const step = stepAround(world, op);
  const clientOp =
    step || first.command.type === 'continue-commit' ? operationOfCommand(world, first) : null;
  const text =
    clientOp === null
      ? actionText(steps, perspective)
      : t('{actor} had {txn} {operation}.', {
          actor: actorSubject(perspective.actor),
          txn: requesterName(world, clientOp),
          operation: step === null ? t('continue its commit') : txnStepWords(step),
        });
  return [{ kind: 'action', at, record, op: clientOp?.op ?? op, own, text }];
}

/** A row shows at most this many sentences, and a count of the rest. */
const MAX_SENTENCES = 2;

function actionText(steps: readonly ActionCommand[], perspective: Perspective): string {
  const actor = actorSubject(perspective.actor);
  const requests = steps.flatMap(({ command }) =>
    command.type === 'request' ? [command.request] : [],
  );
  const count = steps.filter(({ command }) => command.type === 'campaign').length;
  if (
    steps.length > 1 &&
    steps.every(({ command }) => command.type === 'join' && command.node.startsWith('s'))
  )
    return t('{actor} added {number} stores.', { actor, number: counted(steps.length) });
  const sentenceOf = ({ command, item }: ActionCommand): string => {
    // The text for these requests refers to the client's own transaction.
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
    if (item === undefined) return requestsText(actor, requests);
    return command.type === 'campaign' && count > 1
      ? t('{actor} started {count} elections at once.', { actor, count })
      : itemText(item, perspective);
  };
  const sentences = [...new Set(steps.map(sentenceOf))];
  const more = sentences.length - MAX_SENTENCES;
  return paragraph([
    ...sentences.slice(0, MAX_SENTENCES),
    more > 0 ? t('({more, number} more)', { more }) : null,
  ]);
}

function requestsText(actor: string, requests: readonly ClientRequest[]): string {
  const [first, second] = requests;
  if (first?.type !== 'move')
    return t('{actor} asked to {operation}.', {
      actor,
      operation: firstFew(requests, 2, requestWords),
    });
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
