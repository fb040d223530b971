// Suggests the line that switches stale reads on, when the user types a stale read while they are off.

import { t } from '../../language/translate.ts';
import type { World } from '../../projections/state/world.ts';
import { isStaleRead } from '../../projections/topics/transactions/staleness.ts';
import { printTry } from '../commands/print-try-request.ts';
import type { LineRead } from './console.ts';
import { whyForbidden } from './forbidden.ts';

export interface LineSuggestion {
  readonly line: string;
  readonly reason: string;
}

export function suggestionFor(world: World, read: LineRead): LineSuggestion | null {
  const command = read.ok && read.action.type === 'command' ? read.action.command : null;
  if (command?.type !== 'request' || !isStaleRead(command.request)) return null;
  if (world.settings['resolved-ts.enable']) return null;
  const line = printTry(command);
  return whyForbidden(world, { line }) === null
    ? { line, reason: t('First switches stale reads on.') }
    : null;
}
