// Provides the translated phrases with which the Odds screen names an outcome, such as a split vote.

import { t } from '../../language/translate.ts';
import { requestWords } from '../../projections/topics/clients/request-words.ts';
import { nodeName } from '../../projections/state/format.ts';
import type { RunOutcome } from './work/outcome.ts';

export interface OutcomeWords {
  /** A phrase that completes “the odds of”. */
  readonly noun: string;
  /** The clause shown in the chart and in the list of outcomes. */
  readonly event: string;
  /** A detail that distinguishes the outcome from others of its kind. */
  readonly detail: string;
  /** The label that offers a rerun in which the outcome does not happen. */
  readonly watchWithout: string;
}

export function outcomeWords(outcome: RunOutcome): OutcomeWords {
  switch (outcome.kind) {
    case 'split-vote':
      return {
        noun: t('a split vote'),
        event: t('The vote splits'),
        detail: t('Region {region}, term {term}', { region: outcome.region, term: outcome.term }),
        watchWithout: t('Watch a run without a split'),
      };
    case 'elected': {
      const store = nodeName(outcome.store);
      return {
        noun: t('a win for {store}', { store }),
        event: t('{store} wins the election', { store }),
        detail: t('Region {region}, term {term}', { region: outcome.region, term: outcome.term }),
        watchWithout: t('Watch a run that {store} does not win', { store }),
      };
    }
    case 'failed-op':
      return {
        noun: t('operation {op} failing', { op: outcome.op }),
        event: t('Operation {op} fails', { op: outcome.op }),
        detail: requestWords(outcome.request),
        watchWithout: t('Watch a run where it does not fail'),
      };
    case 'broken-rule': {
      const { name } = outcome;
      return {
        noun: name === null ? t('a failed safety check') : t('failing {name}', { name }),
        event: t('A safety check fails'),
        detail: name ?? t('any check'),
        watchWithout: t('Watch a run where the check passes'),
      };
    }
    case 'condition':
      return {
        noun: t('the condition'),
        event: t('The condition holds at the end'),
        detail: outcome.text,
        watchWithout: t('Watch a run where it is false'),
      };
  }
}

export const oddsHeading = (outcome: RunOutcome): { title: string; about: string } => ({
  title: t('Odds of {outcome}', {
    outcome: outcome.kind === 'condition' ? outcome.text : outcomeWords(outcome).noun,
  }),
  about: t(
    'If the run continues from each moment with new random numbers. The band is the margin of error.',
  ),
});

/** Formats odds as a percentage, never rounding to 0% or 100% unless all reruns agree. */
export function oddsWords(share: number): string {
  const nearest = Math.round(share * 100);
  const percent = share === 0 || share === 1 ? nearest : Math.min(99, Math.max(1, nearest));
  return t('{percent}%', { percent });
}
