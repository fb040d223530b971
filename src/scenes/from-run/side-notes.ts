// Writes extra sentences for a generated lesson's step about what else has changed since the previous step. They are
// needed because the narrator (Loom's live status text) covers only the newest action.

import { t } from '../../language/translate.ts';
import { resultWords } from '../../projections/explanations/narrator/statements.ts';
import { nameIn, nodeName } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { endedSentence } from '../../projections/topics/clients/outcome-words.ts';
import { isBuffering, stepAround } from '../../projections/topics/clients/step-requests.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { leaderOf, operation } from '../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import { txnOf } from '../../projections/topics/transactions/transaction.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { LessonDryRun } from './dry-run.ts';

/** Describes the requests that earlier actions issued and that ended after `since`, unless the headline covers them. */
export function unreportedOutcomes(dryRun: LessonDryRun, since: Micros): string[] {
  const { world } = dryRun.lab;
  const { claims } = dryRun.narration();
  const newest = world.deeds.list.at(-1)?.action;
  return world.deeds.list.flatMap(({ action, op }) => {
    const clientOp = op === null || action === newest ? null : operation(world, op);
    if (!clientOp?.outcome || (clientOp.endedAt ?? 0) <= since) return [];
    const isReported = claims.some((claim) => claim.type === 'op' && claim.op === op);
    // A transaction step may have several requests, but it gets only one sentence.
    if (isReported || (stepAround(world, op)?.asked.op ?? op) !== op) return [];
    const txn = txnOf(world, clientOp.txnTs ?? -1);
    // Avoid the usual "only the client knows" wording for a buffered write if its transaction has since ended.
    const isOutdated = isBuffering(clientOp.request) && txn?.endedAt !== null;
    const words = txn === null || isOutdated ? null : resultWords(world, clientOp);
    return (
      words?.what ?? endedSentence(clientOp.client, { ...clientOp, outcome: clientOp.outcome })
    );
  });
}

/** The maximum number of new Region leaders that a step names. Above that, it gives only the count. */
const LEADERS_NAMED = 2;

/** Describes the leader changes caused by a hidden leader transfer. */
export function newLeaders(before: World, after: World): string[] {
  const moves = mapRegions(after).flatMap(({ id }) => {
    const store = leaderOf(after, id)?.store;
    if (store === undefined || store === leaderOf(before, id)?.store) return [];
    return t('Before this step, {store} became the leader of Region {id}.', {
      store: nodeName(store),
      id,
    });
  });
  const count = moves.length;
  const notes =
    count > LEADERS_NAMED
      ? [t('Before this step, {count} Regions got new leaders.', { count })]
      : moves;
  const member = pdLeader(after);
  if (member !== null && member !== pdLeader(before))
    notes.push(
      t('Before this step, {member} became PD’s leader.', { member: nameIn(after, member) }),
    );
  return notes;
}
