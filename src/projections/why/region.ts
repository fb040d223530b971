// Answers why a Region has its leader, has none, is held up, or no longer exists.

import { t } from '../../language/translate.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { leaderOf } from '../cluster/questions.ts';
import type { Asked } from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import { answer, isWhole, unexplained } from './cause.ts';
import type { Explanation } from './explanation.ts';
import { regionEnd } from './leader-gaps.ts';
import { mentions } from './rule-causes.ts';
import { leaderTopic, vacancyTopic } from './store.ts';
import { explain } from './topic-brief.ts';
import type { Topic } from './topic.ts';

export function whyRegion(asked: Asked, region: RegionId): Explanation {
  return explain(asked, {
    ...regionTopic(asked, region),
    region,
    concerns: (violation) => mentions(violation, ['region', 'regions'], region),
  });
}

function regionTopic(asked: Asked, region: RegionId): Topic {
  const { world } = asked;
  if (world.regions[region] === undefined) return goneTopic(asked, region);
  const leader = leaderOf(world, region);
  if (leader === null) return vacancyTopic(asked, region);
  return leaderTopic(asked, leader, {
    leads: t('Why does {store} lead Region {region}?', { store: nodeName(leader.store), region }),
    isHeldUp: t('Why is Region {region} held up?', { region }),
  });
}

function goneTopic(asked: Asked, region: RegionId): Topic {
  const question = t('Why is there no Region {region}?', { region });
  const missing = t('There is no Region {region}.', { region });
  const end = regionEnd(asked, region);
  if (end === null)
    return {
      question,
      answer: isWhole(asked) ? answer(null, missing) : unexplained(asked, missing),
    };
  return { question, answer: answer(null, missing, () => [end]), until: end.record.at };
}
