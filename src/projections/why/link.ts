// Answers why one direction of a link is cut or impaired.

import { t } from '../../language/translate.ts';
import { present, type Asked } from '../journal/search.ts';
import { nameIn } from '../state/format.ts';
import { linkKey } from '../state/world.ts';
import { answer } from './cause.ts';
import type { Explanation } from './explanation.ts';
import { cuts, linkTroubles, standingFaults, type Way } from './obstacles.ts';
import { explain } from './topic-brief.ts';

export function whyLink(asked: Asked, way: Way): Explanation {
  const { world } = asked;
  const from = nameIn(world, way.from);
  const to = nameIn(world, way.to);
  const cut = cuts(asked, way, present(asked));
  if (world.links[linkKey(way.from, way.to)]?.cut === true)
    return explain(asked, {
      question: t('Why is the link from {from} to {to} cut?', { from, to }),
      answer: answer(null, t('The link from {from} to {to} is cut.', { from, to }), () => cut),
      effect: t('no message gets from {from} to {to}', { from, to }),
    });
  const causes = [...linkTroubles(asked, way, present(asked)), ...standingFaults(asked, way)];
  if (causes.length > 0)
    return explain(asked, {
      question: t('Why is the link from {from} to {to} impaired?', { from, to }),
      answer: answer(
        null,
        t('The link from {from} to {to} is impaired.', { from, to }),
        () => causes,
      ),
      orElse: t('that is still in force'),
    });
  return explain(asked, {
    question: t('What is wrong with the link from {from} to {to}?', { from, to }),
    answer: answer(null, t('The link from {from} to {to} is open.', { from, to })),
    plain: t('Nothing is wrong: the link is open'),
  });
}
