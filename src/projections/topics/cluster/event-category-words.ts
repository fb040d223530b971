// Names and describes the event categories in the timeline's menu, where the user picks an event to run until.

import { t } from '../../../language/translate.ts';
import type { EventCategory } from './event-category.ts';

const NAMES: Readonly<Record<EventCategory, () => string>> = {
  election: () => t('election'),
  commit: () => t('commit'),
  transaction: () => t('step of a transaction'),
  fault: () => t('fault'),
  refusal: () => t('refusal'),
  answer: () => t('answer'),
  region: () => t('change of a Region'),
};

const MEANINGS: Readonly<Record<EventCategory, () => string>> = {
  election: () => t('A store asks for votes or becomes leader'),
  commit: () => t('A leader commits entries'),
  transaction: () => t('A transaction begins, locks its keys or ends'),
  fault: () => t('Something breaks or is repaired, or a node dies'),
  refusal: () => t('A vote, a request or a lock is refused'),
  answer: () => t('A client’s operation ends'),
  region: () => t('A Region is split or merged, or its members change'),
};

/** Returns a category's name as a noun that fits a phrase such as “next election”. */
export const categoryName = (category: EventCategory): string => NAMES[category]();

export const categoryMeaning = (category: EventCategory): string => MEANINGS[category]();
