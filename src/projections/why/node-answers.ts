// Answers why a node does not run, and why it does not answer another one.

import { t } from '../../language/translate.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { isAlive } from '../cluster/questions.ts';
import { clock, nodeName } from '../state/format.ts';
import { linkKey, type World } from '../state/world.ts';
import { commitMoment } from '../transactions/commit-step-words.ts';
import { answer, type Root } from './cause.ts';
import { stopsOf, whyStopped, type Stop } from './obstacles.ts';
import { newest, present, type Asked } from '../journal/search.ts';

export function whyNotUp(asked: Asked, id: NodeId): Root {
  const status = asked.world.nodes[id]?.status;
  const type = status === 'paused' || status === 'destroyed' ? `node/${status}` : 'node/killed';
  const stops = stopsOf(asked, id, present(asked));
  const because = () => stops.flatMap((each) => whyStopped(asked, each, id));
  const stop = stops.findLast(({ event }) => event.type === type);
  if (stop !== undefined) return answer(stop, stopWords(asked, stop), because);
  const node = nodeName(id);
  return answer(
    null,
    status === 'paused' ? t('{node} is paused.', { node }) : t('{node} is down.', { node }),
    because,
  );
}

function stopWords(asked: Asked, { event, at, cause }: Stop): string {
  const node = nodeName(event.node);
  const time = clock(at);
  if (event.type === 'node/paused')
    return t('{node} was paused at {time}, and handles nothing until you resume it.', {
      node,
      time,
    });
  if (event.type === 'node/destroyed')
    return t('{node} lost its power and its disk at {time}.', { node, time });
  if (event.type === 'node/killed' && event.why !== 'command')
    return t('{node} lost its power when this cluster was closed at {time}.', { node, time });
  const trap = newest(asked, 'client/trap-met', ({ id }) => id.node === event.node);
  return trap === null || cause?.n !== trap.id.n
    ? t('{node} was killed at {time}.', { node, time })
    : t('{node} was killed {moment}, at {time}.', {
        node,
        moment: commitMoment(trap.event.step),
        time,
      });
}

/** Why a store has not answered `asker`, as a clause. */
export function silenceWords(world: World, asker: NodeId, silent: NodeId): string {
  const store = nodeName(silent);
  if (!isAlive(world, silent)) return t('{store} is down', { store });
  if (world.nodes[silent]?.status === 'paused') return t('{store} is paused', { store });
  if (world.links[linkKey(asker, silent)]?.cut === true)
    return t('{store} is behind a cut link', { store });
  if (world.links[linkKey(silent, asker)]?.cut === true)
    return t('{store} cannot answer, because its link is cut', { store });
  return world.nodes[silent]?.diskFault.type === 'stuck'
    ? t('{store} has a hung disk', { store })
    : t('{store} has not answered yet', { store });
}
