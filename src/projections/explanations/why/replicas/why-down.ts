// Explains why a node is not running, why one direction of a link does not work, and why a store is not responding.

import { t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { missingVoterWords } from '../../../topics/status/outage-words.ts';
import { having, newest, present, type Query } from '../../../topics/journal/search.ts';
import { clock, duration, nameIn, nodeName } from '../../../state/format.ts';
import type { Replica } from '../../../state/raft.ts';
import { linkKey, type World } from '../../../state/world.ts';
import { commitMoment } from '../../../topics/transactions/commit-step-words.ts';
import { answer, unexplained } from '../answer/cause.ts';
import { explainTopic, type Explanation } from '../blame/explanation.ts';
import {
  cuts,
  linkFaults,
  activeLinkFaults,
  stopsOf,
  whyStopped,
  type NodeStop,
  type LinkDirection,
} from '../causes/obstacles.ts';

/** Returns null if the node is running or does not exist. The node may be a store, a client or a PD member. */
export function whyDown(query: Query, id: NodeId): Explanation | null {
  const { world } = query;
  const state = world.nodes[id];
  if (state === undefined || state.status === 'up') return null;
  const { status, since } = state;
  const node = nameIn(world, id);
  const time = duration(world.at - since);
  const effect =
    status === 'paused'
      ? t('it has handled nothing for {time}', { time })
      : status === 'destroyed'
        ? t('its disk is gone for good')
        : t('it has been down for {time}', { time });
  // Only the most recent stop explains the node's current status.
  const stop = stopsOf(query, id, present(query)).at(-1);
  const isPaused = status === 'paused';
  const known = isPaused ? t('{node} is paused.', { node }) : t('{node} is down.', { node });
  return explainTopic(query, {
    question: isPaused ? t('Why is {node} paused?', { node }) : t('Why is {node} down?', { node }),
    answer: stop
      ? answer(stop, stopWords(query, stop), () => whyStopped(query, stop, id))
      : unexplained(query, known),
    effect,
    claims: [{ type: 'down', node: id, status, since }],
  });
}

function stopWords(query: Query, { event, at, cause }: NodeStop): string {
  const node = nameIn(query.world, event.node);
  const time = clock(at);
  const trap = newest(query, 'client/trap-met', having({}, event.node));
  const moment = trap !== null && cause?.n === trap.id.n ? commitMoment(trap.event.step) : null;
  if (moment !== null) return t('{node} was killed {moment}, at {time}.', { node, moment, time });
  const how = event.type === 'node/killed' ? event.why : event.type.slice('node/'.length);
  return t(
    '{how, select, command {{node} was killed at {time}.} paused {{node} was paused at {time}, and handles nothing until you resume it.} destroyed {{node} lost its power and its disk at {time}.} closed {{node} lost its power when this cluster was closed or reloaded at {time}.} other {{node} crashed at {time}.}}',
    { how: how === 'power-cut' ? 'closed' : how, node, time },
  );
}

/** Returns a clause that says why a replica has had no response from another store. */
export function silenceWords(world: World, replica: Replica, silent: NodeId): string {
  const asker = replica.store;
  const progress =
    replica.role === 'leader' ? replica.progress.find((each) => each.store === silent) : undefined;
  const store = nodeName(silent);
  if (world.nodes[silent]?.status !== 'up') return missingVoterWords(world, [silent]);
  if (world.links[linkKey(asker, silent)]?.cut === true)
    return t('{store} is behind a cut link', { store });
  if (world.links[linkKey(silent, asker)]?.cut === true)
    return t('{store} cannot answer, because its link is cut', { store });
  if (progress?.state === 'snapshot') return t('{store} is waiting for a snapshot', { store });
  return world.nodes[silent]?.diskFault.type === 'stuck'
    ? t('{store} has a hung disk', { store })
    : t('{asker} has no answer from {store} yet', { asker: nodeName(asker), store });
}

export function whyLink(query: Query, direction: LinkDirection): Explanation {
  const { world } = query;
  const from = nameIn(world, direction.from);
  const to = nameIn(world, direction.to);
  const now = present(query);
  if (world.links[linkKey(direction.from, direction.to)]?.cut === true) {
    const cut = cuts(query, direction, now);
    return explainTopic(query, {
      question: t('Why is the link from {from} to {to} cut?', { from, to }),
      answer: answer(null, t('The link from {from} to {to} is cut.', { from, to }), () => cut),
      effect: t('no message gets from {from} to {to}', { from, to }),
    });
  }
  const faults = [...linkFaults(query, direction, now), ...activeLinkFaults(query, direction)];
  const sentence =
    faults.length > 0
      ? t('The link from {from} to {to} is impaired.', { from, to })
      : t('Nothing is wrong: the link is open.');
  return explainTopic(query, {
    question: t('What is wrong with the link from {from} to {to}?', { from, to }),
    answer: answer(null, sentence, () => faults),
    effect: t('that is still in force'),
  });
}
