// Defines the `figure` console command, which describes a lesson figure for the current cluster. Like every query, it is
// not recorded and changes nothing.

import { t } from '../../language/translate.ts';
import { FIGURE_NAMES } from '../../projections/pictures/views/names.ts';
import type { Verb } from './verb.ts';

export const FIGURE: Verb = {
  usage: 'figure NAME [REGION]',
  isFree: true,
  what: () =>
    t('Describes one of the lessons’ figures for this cluster. The workbench also draws it.'),
  example: 'figure logs',
  read: (args) => ({
    type: 'figure',
    name: args.oneOf(FIGURE_NAMES, 'figure'),
    region: args.done ? null : args.region(),
  }),
};
