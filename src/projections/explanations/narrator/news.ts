// Tells what has no story of its own: an item of What happened, PD's work, and loads.

import { byType, type ByType } from '../../../base/by-type.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { endedDetail, endedHeadline } from '../../topics/clients/outcome-words.ts';
import { journalWords } from '../../topics/journal/journal-sentences.ts';
import type { ActivityItem, EndedOperation, Single } from '../../state/activity.ts';
import { asSentence, withoutStop } from '../../topics/wording/line.ts';
import { actorSubject, type Voice } from '../../topics/wording/voice.ts';
import { explanationOf, itemText } from '../events/activity-words.ts';
import { loadWords } from '../../topics/clients/request-words.ts';
import { pdLeader } from '../../topics/cluster/pd-group.ts';
import { planWords, reasonWords } from '../../topics/pd/operator-words.ts';
import { commas } from '../../state/format.ts';
import type { OperatorState } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import { telling, type Claim, type Told, type Words } from './told.ts';

/** So many characters fill three lines of the side panel. */
export const LONGEST_HEADLINE = 56;

const fits = (sentence: string): boolean => sentence.length <= LONGEST_HEADLINE;

/** The sentence is the headline if it fits. Otherwise `summary` is, and the sentence leads the explanation. */
export const headed = (sentence: string, summary: string, then: string | null): Words =>
  fits(sentence) ? { what: sentence, then } : { what: summary, then: paragraph([sentence, then]) };

export const operatorsOf = (world: World): OperatorState[] =>
  pdLeader(world) === null ? [] : Object.values(world.pd.operators);

export function moves(operators: readonly OperatorState[]): Told | null {
  const [first] = operators;
  if (first === undefined) return null;
  const { regionId, steps, reason } = first.plan;
  const changed = new Set(operators.map(({ plan }) => plan.regionId)).size;
  const claims = operators.map(({ plan }): Claim => ({ type: 'operator', id: plan.id }));
  return telling(
    'moving',
    'wait',
    claims,
  )(
    changed > 1
      ? t('PD is changing {number} Regions.', { number: commas(changed) })
      : t('PD is changing Region {region}.', { region: regionId }),
    t('It wants to {plan}, because {reason}.', {
      plan: planWords(regionId, steps),
      reason: reasonWords(reason),
    }),
  );
}

export function load(world: World): Told | null {
  const loaded = Object.values(world.clients).find((client) => client.load !== null);
  if (!loaded?.load) return null;
  const client = loaded.node;
  return telling('load', 'rest', [{ type: 'load', client }])(
    t('{client} is running a load.', { client }),
    t('It sends {load}.', { load: loadWords(loaded.load.load) }),
  );
}

export function itemNews(world: World, item: ActivityItem, voice: Voice): Told {
  const event = item.type === 'single' ? item.single.type : item.type;
  const { what, then } = itemHeadline(
    item,
    voice,
    explanationOf(world, item) ?? readWords(world, item),
  );
  return telling('news', 'rest', [{ type: 'event', event, at: item.at }])(what, then);
}

/** Only an ordinary read is sure to be answered by the leader, and only while every rule is followed. */
function readWords({ broken }: World, item: ActivityItem): string | null {
  if (item.type !== 'single' || item.single.type !== 'operation' || broken.length > 0) return null;
  const { request, outcome } = item.single.operation;
  return request.type === 'get' && request.read === undefined && outcome.status === 'ok'
    ? t('A read goes to the leader, which has every confirmed write.')
    : null;
}

function itemHeadline(item: ActivityItem, voice: Voice, then: string | null): Words {
  const parts = item.type === 'single' ? apart(item.single) : null;
  if (parts !== null && fits(parts.what))
    return { what: parts.what, then: paragraph([parts.then, then]) };
  return headed(itemText(item, voice), summaryOf(item, voice), then);
}

/** An event that comes with a reason or a note, which is never part of the headline. */
function apart(single: Single): Words | null {
  if (single.type === 'pd-refused')
    return { what: t('PD refused.'), then: asSentence(withoutStop(journalWords(single.reason))) };
  if (single.type !== 'operation') return null;
  const { operation } = single;
  const detail = endedDetail(operation);
  if (detail === null) return null;
  const what = asSentence(endedHeadline(operation.client, operation));
  // The words for giving up have a “because” of their own.
  return operation.outcome.status === 'ok' || operation.outcome.why.type === 'gave-up'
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
