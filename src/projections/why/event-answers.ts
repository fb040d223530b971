// Answers why a link is as it is, why a message was sent or lost, and why an event happened.

import { t } from '../../language/translate.ts';
import { sameId, type RecordId } from '../../sim/record-id.ts';
import { rpcName } from '../network/rpc-name.ts';
import { nodeName } from '../state/format.ts';
import { linkKey } from '../state/world.ts';
import { answer, explained, type Root } from './cause.ts';
import { event, message, sending } from './events.ts';
import { linkTroubles, lossiness, type Way } from './obstacles.ts';
import { newest, present, withId, type Asked } from '../journal/search.ts';
import { writtenAnswer } from './written-rules.ts';

export function whyLink(asked: Asked, way: Way): Root {
  const causes = [...linkTroubles(asked, way, present(asked)), ...lossiness(asked, way)];
  const from = nodeName(way.from);
  const to = nodeName(way.to);
  if (asked.world.links[linkKey(way.from, way.to)]?.cut === true)
    return answer(null, t('The link from {from} to {to} is cut.', { from, to }), () => causes);
  return causes.length > 0
    ? answer(null, t('The link from {from} to {to} is impaired.', { from, to }), () => causes)
    : answer(null, t('The link from {from} to {to} is open.', { from, to }));
}

export function whyMessage(asked: Asked, id: RecordId): Root {
  const sent = withId(asked, 'network/sent', asked.world.at, id);
  if (sent === null)
    return answer(
      null,
      t('Message {id} is unknown. It never existed, or it is too old to be kept.', {
        id: `${id.node}#${id.n}`,
      }),
    );
  const lost = newest(asked, 'network/lost', (each) => sameId(each.event.sent, id));
  if (lost === null) return sending(asked, sent);
  const sentence = t('{from} sent {message} to {to}, and it was lost.', {
    from: nodeName(sent.event.from),
    message: rpcName(sent.event.message),
    to: nodeName(sent.event.to),
  });
  return answer(sent, sentence, () => [...message(asked, sent), ...event(asked, lost)]);
}

export function whyEvent(asked: Asked, n: number): Root {
  const record = asked.records.numbered(n);
  if (record === null)
    return answer(
      null,
      t('Event {n} is unknown. It never existed, or it is too old to be kept.', { n }),
    );
  const causes = event(asked, record);
  if (record.event.type === 'node/rule-asked')
    return explained(writtenAnswer({ ...record, event: record.event }), () => causes);
  // The question has already named the event, so its root needs no sentence.
  return causes.length > 0
    ? answer(record, '', () => causes)
    : answer(record, t('This is routine work on a timer, or its reasons are too old to be kept.'));
}
