// Adapts the cluster picture to lessons about responses. Each client's card shows its newest response in large type.

import { t } from '../../../../language/translate.ts';
import type { Operation } from '../../../state/clients.ts';
import type { World } from '../../../state/world.ts';
import { storesOf } from '../../../topics/cluster/selectors.ts';
import { canTalk } from '../../../topics/cluster/reach.ts';
import { clipBytes } from '../entry-label.ts';
import type { ClientCard, ClientStep } from '../parts.ts';
import { clientStep } from '../txn-work.ts';
import type { PictureTopic } from './topic.ts';

/** Returns the response to show in large type, or null to keep the card's default text. */
function answerOf({ request, outcome, endedAt }: Operation, isLate: boolean): ClientStep | null {
  if (endedAt === null)
    return isLate ? clientStep(t('no answer'), 'failed') : clientStep(t('waiting'), 'running');
  if (outcome?.status !== 'ok') return null;
  const { result } = outcome;
  if (request.type === 'put') {
    const value = clipBytes(request.value);
    const done = (what: string): string => t('Done: {what}', { what });
    return clientStep(done(`${clipBytes(request.key)} = ${value}`), 'committed', done(value));
  }
  if (request.type === 'get' && result.type === 'get' && result.value !== null) {
    const value = clipBytes(result.value);
    return { words: `${clipBytes(request.key)} = ${value}`, shortWords: value, state: 'done' };
  }
  const values = 'pairs' in result ? result.pairs.map(([, value]) => value) : [];
  if (values.length < 2 || !values.every((value) => /^\d{1,9}$/.test(value))) return null;
  const total = values.reduce((sum, value) => sum + Number(value), 0);
  return clientStep(`${values.join(' + ')} = ${total}`, 'done', t('Total: {total}', { total }));
}

function withAnswer(world: World, card: ClientCard): ClientCard {
  const { node, startTs, steps, isLate = false } = card;
  const operation = world.clients[node]?.open.at(-1) ?? world.clients[node]?.ended.at(-1);
  // Replace the steps with the response only for a single request. A transaction's card keeps its list of steps.
  const answer = startTs === null && steps.length === 1 && operation && answerOf(operation, isLate);
  if (!operation || !answer) return card;
  return {
    ...card,
    steps: [answer],
    isLarge: true,
    // Draw a “no answer” line to a node only once the client's card also says “no answer”. Omit the line if the link to
    // that node is cut, because the picture already shows the cut.
    waits: card.waits.filter(
      (wait) => wait.kind !== 'no-answer' || (isLate && canTalk(world, node, wait.node)),
    ),
  };
}

/** Whether there is only one store. The picture then calls it a computer, and avoids cluster terminology. */
const hasOneStore = (world: World): boolean => storesOf(world).length === 1;

export const ANSWERS: PictureTopic = {
  name: 'answers',
  overview: (world, usual) => ({
    ...usual,
    remarks: {},
    // Drop the “cut off” label when a partition is drawn. It is redundant, and a narrow card needs the space for its role.
    heads: usual.heads.map((head) =>
      head.remark?.kind === 'cut-off' && usual.groupedBy === 'side'
        ? { ...head, remark: null }
        : head,
    ),
    clients: usual.clients.map((card) => ({
      ...withAnswer(world, card),
      ...(hasOneStore(world) && usual.clients.length === 1 && { name: t('Your app') }),
    })),
  }),
  cards(world, _now, usual) {
    if (!hasOneStore(world)) return usual;
    const roleOf = (status: string): string => (status === 'down' ? '' : t('computer'));
    return { ...usual, cards: usual.cards.map((card) => ({ ...card, role: roleOf(card.status) })) };
  },
};
