// Builds the narrator's headline for events that need no multi-step narration: single activity items and running
// workloads.

import { paragraph, t } from '../../../language/translate.ts';
import { endedDetail, endedHeadline } from '../../topics/clients/outcome-words.ts';
import { journalWords } from '../../topics/journal/journal-sentences.ts';
import { newestItem, type ActivityItem, type SingleEvent } from '../../state/activity.ts';
import { asSentence, withoutPeriod } from '../../topics/wording/line.ts';
import { explanationOf, itemText } from '../events/activity-words.ts';
import { capital, nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { itemClaims, narrating, type Narration, type Wording } from './narration.ts';
import type { Operation } from '../../state/clients.ts';
import { nameWord } from '../../topics/transactions/txn-words.ts';

/** The number of characters that fill three lines of the side panel. */
export const LONGEST_HEADLINE = 56;

/** Uses the sentence as the headline if it fits. Otherwise it uses `summary`, and moves the sentence to the detail. */
export const fitHeadline = (sentence: string, summary: string, then: string | null): Wording =>
  sentence.length <= LONGEST_HEADLINE
    ? { what: sentence, then }
    : { what: summary, then: paragraph([sentence, then]) };

export function narrateLoad(world: World): Narration | null {
  const loaded = Object.values(world.clients).find((client) => client.load !== null);
  if (!loaded?.load) return null;
  const client = loaded.node;
  return narrating('load', 'rest', [{ type: 'load', client }])(
    t('{client} keeps the cluster busy.', { client }),
    t('Each request goes to the Region that holds its key. A Region that grows too large splits.'),
  );
}

export function narrateItem(world: World, item: ActivityItem): Narration {
  const reason = explanationOf(world, item) ?? readWords(world, item);
  const parts = (item.type === 'single' ? splitDetail(item.single) : null) ?? {
    what: itemText(item),
    then: null,
  };
  const { what, then } = fitHeadline(parts.what, summaryOf(item), parts.then ?? reason);
  return narrating('news', 'rest', itemClaims(item))(what, then);
}

/** Finds the activity item that reports the end of an operation. */
export const answerItem = (
  world: World,
  { client, endedAt }: Operation,
): ActivityItem | undefined =>
  newestItem(
    world.history,
    'single',
    ({ at, single }) =>
      at === endedAt && single.type === 'operation' && single.operation.client === client,
  );

/** Explains that reads go to the leader. Shown only for a default `get`, and only while all safety rules are enabled. */
function readWords({ broken }: World, item: ActivityItem): string | null {
  if (item.type !== 'single' || item.single.type !== 'operation' || broken.length > 0) return null;
  const { request, outcome } = item.single.operation;
  return request.type === 'get' && request.read === undefined && outcome.status === 'ok'
    ? t('A read goes to the leader, which has every confirmed write.')
    : null;
}

/** Splits an event's text into a short headline and a separate reason or note. Returns null if there is no such detail. */
function splitDetail(single: SingleEvent): Wording | null {
  if (single.type === 'pd-refused')
    return { what: t('PD refused.'), then: asSentence(withoutPeriod(journalWords(single.reason))) };
  if (single.type !== 'operation') return null;
  const { operation } = single;
  const detail = endedDetail(operation);
  if (detail === null) return null;
  const what = asSentence(endedHeadline(nameWord(single.reader ?? operation.client), operation));
  // Use a short reason without the usual console command, because the button beside the headline already offers the fix.
  if (operation.outcome.status === 'failed' && operation.outcome.why.type === 'stale-reads-off')
    return { what, then: t('Stale reads are off.') };
  // Do not add “That is because” to a success, or to the `gave-up` text, which already contains “because”.
  if (operation.outcome.status === 'ok') return { what, then: asSentence(detail) };
  return operation.outcome.why.type === 'gave-up'
    ? { what, then: asSentence(capital(detail)) }
    : { what, then: t('That is because {reason}.', { reason: detail }) };
}

function summaryOf(item: ActivityItem): string {
  if (item.type === 'discarded')
    return t('{store} discarded its writes.', { store: nodeName(item.store) });
  if (item.type === 'load') return t('{client} ran a load.', { client: item.client });
  if (item.type !== 'single' || item.single.type !== 'operation')
    return t('The cluster has changed.');
  const { client, outcome } = item.single.operation;
  switch (outcome.status) {
    case 'ok':
      return t('{client}’s request worked.', { client });
    case 'failed':
      return t('{client}’s request failed.', { client });
    case 'undetermined':
      return t('{client} can’t tell whether its request worked.', { client });
  }
}
