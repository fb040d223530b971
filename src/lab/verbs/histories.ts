// Defines the console commands that go back in time and switch between a cluster's histories (alternative timelines).
// They are not recorded.

import { t } from '../../language/translate.ts';
import type { Args } from '../syntax/line-args.ts';
import type { LineAction, HistoryRequest, Verb } from './verb.ts';

const historyAction = (request: HistoryRequest): LineAction => ({ type: 'histories', request });
const numberOf = (args: Args): number => args.count('history-number', 999_999);

export const HISTORY_VERBS: readonly Verb[] = [
  {
    usage: 'back to DURATION',
    isFree: true,
    what: () =>
      t(
        'Starts a new history at an earlier time, counted from the start of the cluster. The old history is kept.',
      ),
    example: 'back to 1s',
    before: ['wait 1s'],
    read(args) {
      args.has('to');
      return historyAction({ type: 'back', at: args.duration() });
    },
  },
  {
    usage: 'histories | histories name NUMBER NAME | histories delete NUMBER',
    isFree: true,
    what: () => t('Lists the histories of this cluster, names one, or deletes one.'),
    example: 'histories',
    read(args) {
      if (args.done) return historyAction({ type: 'list' });
      const type = args.oneOf(['name', 'delete'], 'name-or-delete');
      const number = numberOf(args);
      if (type === 'delete') return historyAction({ type, number });
      const words = [args.take('name'), ...args.rest({ type: 'free', what: 'name' })];
      return historyAction({ type, number, name: words.map(({ text }) => text).join(' ') });
    },
  },
  {
    usage: 'switch to NUMBER',
    isFree: true,
    what: () => t('Returns to another history of this cluster, and continues from its end.'),
    example: 'switch to 1',
    before: ['wait 1s', 'back to 1s'],
    read(args) {
      args.has('to');
      return historyAction({ type: 'open', number: numberOf(args) });
    },
  },
];
