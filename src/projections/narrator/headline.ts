// Keeps Now's headline short. What does not fit in it moves into the explanation.

import { byType, type ByType } from '../../base/by-type.ts';
import { paragraph, t } from '../../language/translate.ts';
import { endedDetail, endedHeadline } from '../clients/outcome-words.ts';
import { journalWords } from '../journal/journal-sentences.ts';
import type { ActivityItem, EndedOperation, Single } from '../state/activity.ts';
import { asSentence, withoutStop } from '../wording/line.ts';
import { actorSubject, type Voice } from '../wording/voice.ts';
import { itemText } from '../events/activity-words.ts';

export interface Told {
  readonly what: string;
  /** Why it is so, or what follows. Null if there is nothing to add. */
  readonly then: string | null;
}

/** So many characters fill three lines of the side panel. */
export const LONGEST_HEADLINE = 56;

const fits = (sentence: string): boolean => sentence.length <= LONGEST_HEADLINE;

/** The sentence is the headline if it fits. Otherwise `summary` is, and the sentence leads the explanation. */
export const headed = (sentence: string, summary: string, then: string | null): Told =>
  fits(sentence) ? { what: sentence, then } : { what: summary, then: paragraph([sentence, then]) };

export function itemHeadline(item: ActivityItem, voice: Voice, then: string | null): Told {
  const parts = item.type === 'single' ? apart(item.single) : null;
  if (parts !== null && fits(parts.what))
    return { what: parts.what, then: paragraph([parts.then, then]) };
  return headed(itemText(item, voice), summaryOf(item, voice), then);
}

/** An event that comes with a reason or a note, which is never part of the headline. */
function apart(single: Single): Told | null {
  if (single.type === 'pd-refused')
    return { what: t('PD refused.'), then: asSentence(withoutStop(journalWords(single.reason))) };
  if (single.type !== 'operation') return null;
  const { operation } = single;
  const detail = endedDetail(operation);
  if (detail === null) return null;
  const what = asSentence(endedHeadline(operation.client, operation));
  return operation.outcome.status === 'ok'
    ? { what, then: asSentence(detail) }
    : { what, then: t('That is because {reason}.', { reason: detail }) };
}

function summaryOf(item: ActivityItem, voice: Voice): string {
  switch (item.type) {
    case 'single':
      return byType(SUMMARIES, item.single, voice);
    case 'elections':
      return t('The stores held elections.');
    case 'splits':
      return t('{count, plural, one {A Region was} other {Regions were}} split.', {
        count: item.count,
      });
    case 'merges':
      return t('Regions were merged.');
    case 'replica-moves':
      return t('PD moved replicas.');
    case 'leader-moves':
      return t('PD moved leaders.');
    case 'load':
      return t('{client} ran a load.', { client: item.client });
  }
}

const SUMMARIES: ByType<Single, string, [voice: Voice]> = {
  command: ({ given: { command } }, voice) =>
    command.type === 'mutate' || command.type === 'write-rule'
      ? t('{actor} changed a rule.', { actor: actorSubject(voice.actor) })
      : t('{actor} gave a command.', { actor: actorSubject(voice.actor) }),
  operation: ({ operation }) => outcomeSummary(operation),
  'client-died': ({ client }) => t('{client} died during its commit.', { client }),
  setup: () => t('Loom prepared the cluster.'),
  'merge-rolled-back': () => t('A merge was rolled back.'),
  'pd-leader': () => t('PD has a new leader.'),
  'pd-refused': () => t('PD refused.'),
  'store-down': () => t('A store is down.'),
  'store-empty': () => t('A store has left.'),
};

function outcomeSummary({ client, outcome }: EndedOperation): string {
  switch (outcome.status) {
    case 'ok':
      return t('{client}’s request worked.', { client });
    case 'failed':
      return t('{client}’s request failed.', { client });
    case 'undetermined':
      return t('{client} can’t tell whether its request worked.', { client });
  }
}
