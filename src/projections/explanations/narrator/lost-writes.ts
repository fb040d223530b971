// Narrates a write accepted by a cut-off leader: it cannot be committed, the client retries, and the entry is discarded.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { newestItem, type Stranded } from '../../state/activity.ts';
import type { Deed } from '../../state/deeds.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { leaderOf, operation, replicasOf } from '../../topics/cluster/questions.ts';
import { reachesMajority } from '../../topics/cluster/region-map.ts';
import { strandedOn } from '../../topics/raft/succession.ts';
import { headed, itemNews } from './news.ts';
import { claiming, going, itemClaims, telling, type Claim, type Story, type Told } from './told.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';

type Entry = NonNullable<Deed['entry']>;

const entriesOf = ({ earlier = [], entry }: Deed): Entry[] => [earlier, entry ?? []].flat();

const hasLost = (deed: Deed, lost: Stranded): boolean =>
  entriesOf(deed).some(
    ({ region, term, index }) =>
      region === lost.region && term === lost.term && index >= lost.index,
  );

const retryOf = (deed: Deed, lost: Stranded): Entry | undefined =>
  entriesOf(deed).find(({ region, term }) => region === lost.region && term > lost.term);

/** A leader that is cut off still appends a write to its log. */
function held(world: World, deed: Deed): Told | null {
  for (const entry of entriesOf(deed)) {
    const leader = leaderOf(world, entry.region);
    if (entry.term !== leader?.term || entry.index <= leader.commit) continue;
    const { store, region } = leader;
    if (reachesMajority(world, region, store)) continue;
    return telling('unled', 'wait', [{ type: 'stranded', store, ...entry }])(
      t('The write waits for a majority.'),
      t('{store} has it in its log, but reaches too few stores to commit it.', {
        store: nodeName(store),
      }),
    );
  }
  return null;
}

/** Rewrites a request's story if one of its entries is stranded on an old leader that is still running. */
export function withLostWrite(world: World, deed: Deed, story: Story): Story {
  const asked = operation(world, deed.op ?? -1);
  if (asked === null || asked.abandoned) return story;
  const { client, outcome } = asked;
  const waiting = outcome === null ? held(world, deed) : null;
  if (waiting !== null) return going(waiting);
  const item = newestItem(world.history, 'discarded', (each) => hasLost(deed, each));
  const lost =
    item ??
    entriesOf(deed)
      .flatMap(({ region }) => replicasOf(world, region))
      .filter(({ store }) => world.nodes[store]?.status === 'up')
      .flatMap((replica) => strandedOn(world, replica) ?? [])
      .find((each) => hasLost(deed, each));
  if (lost === undefined) return story;
  const retry = retryOf(deed, lost);
  const claims: Claim[] = item ? itemClaims(item) : [{ ...lost, type: 'stranded' }];
  if (retry) claims.push({ type: 'retried', client, region: lost.region, term: lost.term });
  const store = nodeName(lost.store);
  const fate = item
    ? t('{store} discarded the first try, which it could not commit.', { store })
    : t('{store} still has the first try in its log, but can’t commit it.', { store });
  if (outcome === null && retry === undefined)
    return going(
      item
        ? { ...itemNews(world, item), kind: 'discarded', pace: 'watch' }
        : telling(
            'stranded',
            'wait',
            claims,
          )(t('Another store leads now. {client} has no answer yet.', { client }), fate),
    );
  if (outcome === null && retry === deed.entry)
    return going(
      telling(
        'retrying',
        'watch',
        claims,
      )(t('{client} tries again with the new leader.', { client }), fate),
    );
  const isDone =
    story.told.kind === 'finished' || (story.told.pace === 'rest' && outcome?.status === 'ok');
  if (!isDone || retry === undefined) return story;
  const what =
    story.told.kind === 'written' && outcome
      ? endedSentence(client, { ...asked, outcome })
      : story.told.what;
  const words = headed(what, story.told.what, paragraph([fate, triedAgain(client)]));
  return { ...story, told: claiming({ ...story.told, ...words }, claims) };
}

const triedAgain = (client: string): string =>
  t('{client} tried again with the new leader.', { client });

/** Narrates an entry that was discarded after `since`, and what its client did about it. */
export function discardedSince(world: World, since: Micros): Story | null {
  const item = newestItem(world.history, 'discarded', ({ at }) => at >= since);
  if (item === undefined) return null;
  const news: Told = { ...itemNews(world, item), kind: 'discarded' };
  const ending = (more: string | null, claims: readonly Claim[]): Story => ({
    told: claiming({ ...news, then: paragraph([news.then, more]) || null }, claims),
    until: item.at,
  });
  const deed = world.deeds.list.findLast((each) => hasLost(each, item));
  const asked = operation(world, deed?.op ?? -1);
  if (deed === undefined || asked === null) return ending(null, []);
  const { client, op, outcome } = asked;
  if (retryOf(deed, item))
    return ending(triedAgain(client), [
      { type: 'retried', client, region: item.region, term: item.term },
    ]);
  return outcome?.status === 'undetermined'
    ? ending(t('{client} had stopped waiting for an answer.', { client }), [
        { type: 'op', op, is: 'undetermined' },
      ])
    : ending(null, []);
}
