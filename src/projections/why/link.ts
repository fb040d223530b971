// Answers why one direction of a link is cut or impaired.

import { t } from '../../language/translate.ts';
import { present, type Asked } from '../journal/search.ts';
import { nameIn } from '../state/format.ts';
import { linkKey } from '../state/world.ts';
import { answer } from './cause.ts';
import { explain, type Explanation } from './explanation.ts';
import { cuts, linkTroubles, standingFaults, type Way } from './obstacles.ts';

export function whyLink(asked: Asked, way: Way): Explanation {
  const { world } = asked;
  const from = nameIn(world, way.from);
  const to = nameIn(world, way.to);
  if (world.links[linkKey(way.from, way.to)]?.cut === true) {
    const cut = cuts(asked, way, present(asked));
    return explain(asked, {
      question: t('Why is the link from {from} to {to} cut?', { from, to }),
      answer: answer(null, t('The link from {from} to {to} is cut.', { from, to }), () => cut),
      effect: t('no message gets from {from} to {to}', { from, to }),
    });
  }
  const faults = [...linkTroubles(asked, way, present(asked)), ...standingFaults(asked, way)];
  const sentence =
    faults.length > 0
      ? t('The link from {from} to {to} is impaired.', { from, to })
      : t('Nothing is wrong: the link is open.');
  return explain(asked, {
    question: t('What is wrong with the link from {from} to {to}?', { from, to }),
    answer: answer(null, sentence, () => faults),
    effect: t('that is still in force'),
  });
}
