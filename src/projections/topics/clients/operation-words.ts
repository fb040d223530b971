// Describes an operation's current status or outcome in a sentence.

import { assertNever } from '../../../base/assert.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { operationStatus } from './operation-status.ts';
import { operation } from '../cluster/selectors.ts';
import { callErrorWords } from './failure-words.ts';
import { endedSentence } from './outcome-words.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { conflictOf, conflictReason } from '../transactions/conflict-words.ts';
import { readReason } from './read-details-words.ts';

/** Describes an operation in a sentence. Returns null if it does not exist or is too old to be kept. */
export function operationSentence(world: World, op: number | null): string | null {
  const found = op === null ? null : operation(world, op);
  if (found === null) return null;
  const { client } = found;
  const status = operationStatus(found);
  switch (status.kind) {
    case 'asking-pd':
      return status.wants === 'region'
        ? t('{client} is asking PD where to send it.', { client })
        : t('{client} is asking PD for a timestamp.', { client });
    case 'waiting':
      return t('{client} is waiting for {store}.', { client, store: nodeName(status.store) });
    case 'retrying':
      return t('{client} will try again soon, because {reason}.', {
        client,
        reason: callErrorWords(status.backoff.error),
      });
    case 'abandoned':
      return t('{client} lost power, so no one is waiting for the answer.', { client });
    case 'ok':
    case 'failed':
    case 'unknown':
      return paragraph([
        endedSentence(client, { ...found, outcome: status.outcome }),
        readReason(world, found) ?? conflictReason(world, conflictOf(found)),
      ]);
  }
  return assertNever(status);
}
