// Narrates a write accepted by a cut-off leader: it cannot be committed, the client retries, and the entry is discarded.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { newestItem, type StrandedWrites } from '../../state/activity.ts';
import type { UserCommand } from '../../state/user-commands.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { leaderOf, operation, replicasOf } from '../../topics/cluster/selectors.ts';
import { reachesMajority } from '../../topics/cluster/region-map.ts';
import { strandedOn } from '../../topics/raft/succession.ts';
import { fitHeadline, narrateItem } from './activity-narration.ts';
import {
  withClaims,
  ongoing,
  itemClaims,
  narrating,
  type Claim,
  type Story,
  type Narration,
} from './narration.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';

type Entry = NonNullable<UserCommand['entry']>;

/** Returns the log entries that leaders proposed for a request's calls, oldest first. */
const entriesOf = ({ earlier = [], entry }: UserCommand): Entry[] => [earlier, entry ?? []].flat();

const hasLost = (issued: UserCommand, lost: StrandedWrites): boolean =>
  entriesOf(issued).some(
    ({ region, term, index }) =>
      region === lost.region && term === lost.term && index >= lost.index,
  );

const retryOf = (issued: UserCommand, lost: StrandedWrites): Entry | undefined =>
  entriesOf(issued).find(({ region, term }) => region === lost.region && term > lost.term);

/** Narrates a write that an isolated leader has appended to its log but cannot commit. */
function narrateStranded(world: World, issued: UserCommand): Narration | null {
  for (const entry of entriesOf(issued)) {
    const leader = leaderOf(world, entry.region);
    if (entry.term !== leader?.term || entry.index <= leader.commit) continue;
    const { store, region } = leader;
    if (reachesMajority(world, region, store)) continue;
    return narrating('unled', 'wait', [{ type: 'stranded', store, ...entry }])(
      t('The write waits for a majority.'),
      t('{store} has it in its log, but reaches too few stores to commit it.', {
        store: nodeName(store),
      }),
    );
  }
  return null;
}

/** Adjusts a request's narration if a deposed leader that is still running holds one of its uncommitted entries. */
export function withLostWrite(world: World, issued: UserCommand, story: Story): Story {
  const clientOp = operation(world, issued.op ?? -1);
  if (clientOp === null || clientOp.abandoned) return story;
  const { client, outcome } = clientOp;
  const strandedNarration = outcome === null ? narrateStranded(world, issued) : null;
  if (strandedNarration !== null) return ongoing(strandedNarration);
  const discardItem = newestItem(world.history, 'discarded', (each) => hasLost(issued, each));
  const lost =
    discardItem ??
    entriesOf(issued)
      .flatMap(({ region }) => replicasOf(world, region))
      .filter(({ store }) => world.nodes[store]?.status === 'up')
      .flatMap((replica) => strandedOn(world, replica) ?? [])
      .find((each) => hasLost(issued, each));
  if (lost === undefined) return story;
  const retry = retryOf(issued, lost);
  const claims: Claim[] = discardItem ? itemClaims(discardItem) : [{ ...lost, type: 'stranded' }];
  if (retry) claims.push({ type: 'retried', client, region: lost.region, term: lost.term });
  const store = nodeName(lost.store);
  const firstTry = discardItem
    ? t('{store} discarded the first try, which it could not commit.', { store })
    : t('{store} still has the first try in its log, but can’t commit it.', { store });
  if (outcome === null && retry === undefined) {
    if (discardItem)
      return ongoing({ ...narrateItem(world, discardItem), kind: 'discarded', pace: 'watch' });
    const what = t('Another store leads now. {client} has no answer yet.', { client });
    return ongoing(narrating('stranded', 'wait', claims)(what, firstTry));
  }
  if (outcome === null && retry === issued.entry) {
    const what = t('{client} tries again with the new leader.', { client });
    return ongoing(narrating('retrying', 'watch', claims)(what, firstTry));
  }
  const isDone =
    story.narration.kind === 'finished' ||
    (story.narration.pace === 'rest' && outcome?.status === 'ok');
  if (!isDone || retry === undefined) return story;
  const what =
    story.narration.kind === 'written' && outcome
      ? endedSentence(client, { ...clientOp, outcome })
      : story.narration.what;
  const words = fitHeadline(what, story.narration.what, paragraph([firstTry, triedAgain(client)]));
  return { ...story, narration: withClaims({ ...story.narration, ...words }, claims) };
}

const triedAgain = (client: string): string =>
  t('{client} tried again with the new leader.', { client });

/** Narrates an entry that was discarded after `since`, and what its client did about it. */
export function discardedSince(world: World, since: Micros): Story | null {
  const item = newestItem(world.history, 'discarded', ({ at }) => at >= since);
  if (item === undefined) return null;
  const narration: Narration = { ...narrateItem(world, item), kind: 'discarded' };
  const ending = (more: string | null, claims: readonly Claim[]): Story => ({
    narration: withClaims(
      { ...narration, then: paragraph([narration.then, more]) || null },
      claims,
    ),
    until: item.at,
  });
  const issued = world.deeds.list.findLast((each) => hasLost(each, item));
  const clientOp = operation(world, issued?.op ?? -1);
  if (issued === undefined || clientOp === null) return ending(null, []);
  const { client, op, outcome } = clientOp;
  if (retryOf(issued, item))
    return ending(triedAgain(client), [
      { type: 'retried', client, region: item.region, term: item.term },
    ]);
  return outcome?.status === 'undetermined'
    ? ending(t('{client} had stopped waiting for an answer.', { client }), [
        { type: 'op', op, is: 'undetermined' },
      ])
    : ending(null, []);
}
