// Checks whether something that Loom would suggest, such as a menu action or a completion, leads to a command that the
// current challenge forbids.

import type { ActionSetup } from '../../projections/explanations/actions/offer.ts';
import { newestUndo } from '../../projections/fold/undo.ts';
import type { World } from '../../projections/state/world.ts';
import { adviceLimit, mayAdvise } from '../../projections/topics/wording/advice.ts';
import type { Command } from '../../sim/command.ts';
import { banOf, allowanceWords } from '../commands/allowance.ts';
import { planOf, type PlannedRequest } from '../commands/zone-fault.ts';
import { whyVerbForbidden } from './all.ts';
import { readLine } from './console.ts';
import { verbIn } from './line-verb.ts';
import { consoleNamesIn } from './world-names.ts';

/** What a suggested action would do, to the extent known in advance. */
export interface OfferEffects {
  readonly commands?: readonly Command[] | undefined;
  /** A console line, which may be incomplete. */
  readonly line?: string | undefined;
  readonly verbs?: readonly string[] | undefined;
}

/** Explains why the challenge forbids a suggested action, or returns null if it is allowed. */
export function whyForbidden(
  world: World,
  { commands = [], line, verbs = [] }: OfferEffects,
): string | null {
  const limit = adviceLimit();
  if (limit === null) return null;
  const [ban] = [
    ...commands.flatMap((command) => banOf(limit, command) ?? []),
    ...verbs
      .filter((verb) => !mayAdvise(verb))
      .map((verb) => ({ kind: 'verb-not-allowed', verb }) as const),
  ];
  if (ban !== undefined) return allowanceWords(ban, limit);
  return line === undefined ? null : whyLineForbidden(world, line);
}

/** Like `whyForbidden`, for a line that is incomplete or invalid. */
export function whyStartForbidden(line: string): string | null {
  const start = verbIn(line);
  if (start === null) return null;
  const { verb, words } = start;
  return verb.word === 'try'
    ? whyStartForbidden(words.join(' '))
    : whyVerbForbidden(verb.word, words);
}

function whyLineForbidden(world: World, line: string): string | null {
  const read = readLine(line, consoleNamesIn(world));
  if (!read.ok) return whyStartForbidden(line);
  const { action } = read;
  if (action.type === 'command') return whyForbidden(world, { commands: [action.command] });
  if (action.type === 'try') return whyTryForbidden(world, action.request);
  const undone = action.type === 'undo' ? newestUndo(world) : null;
  return undone?.why === null ? whyForbidden(world, { commands: undone.back }) : null;
}

function whyTryForbidden(world: World, request: PlannedRequest): string | null {
  const offer = planOf(world, request);
  // Treat an action that cannot be planned as forbidden, because its commands cannot be checked.
  if (!offer.ok) return offer.reason;
  const { commands, clients, setup } = offer;
  const statuses = clients.map((client) => world.nodes[client]?.status);
  const verbs = [
    ...(statuses.includes(undefined) ? ['join'] : []),
    ...(statuses.includes('down') ? ['restart'] : []),
    ...(setup === null ? [] : verbsOfSetup(setup)),
  ];
  return whyForbidden(world, { commands, verbs });
}

function verbsOfSetup({ convert, create, locate, space }: ActionSetup): string[] {
  const writes = space === 'raw' ? ['put'] : ['begin', 'txn-put', 'commit'];
  return [
    ...(convert.length > 0 ? ['batch-get', 'read', 'batch-delete'] : []),
    ...(convert.length + create.length > 0 ? writes : []),
    ...(locate.length > 0 ? [space === 'raw' ? 'batch-get' : 'read'] : []),
  ];
}
