// The placeholder text for a schedule's picture while it has no run to show.

import { t } from '../../../language/translate.ts';
import type { Wording } from '../../../projections/explanations/narrator/narration.ts';

export const wordsWithoutRun = (error: string | null | undefined): Wording =>
  error
    ? { what: t('Loom could not run this schedule.'), then: error }
    : { what: t('The cluster is starting.'), then: null };

/** Replaces a run's verdict from the moment of a change until the new run arrives. */
export const runningWords = (): Wording => ({ what: t('Running the schedule…'), then: null });
