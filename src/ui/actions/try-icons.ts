// The icons of the one-click actions, shared by the workbench and the tour.

import type { TryRequest } from '../../projections/explanations/actions/offer.ts';
import type { IconName } from '../components/icon.tsx';

export const TRY_ICONS: Readonly<Record<TryRequest['type'], IconName>> = {
  write: 'send',
  split: 'cut',
  move: 'lock',
  conflict: 'twin',
  kill: 'kill',
  store: 'add',
  grow: 'add',
  repair: 'restart',
  restart: 'restart',
  divide: 'cut',
  scatter: 'send',
  request: 'send',
  step: 'step',
  zone: 'flag',
  tune: 'clock',
  load: 'send',
  requests: 'send',
  prepare: 'check',
  tie: 'kill',
  cut: 'cut',
  abandon: 'kill',
  reader: 'send',
  snapshot: 'restart',
};
