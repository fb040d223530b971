// A store's power as a handle in the figure Logs.

import type { HandleSource } from '../../scenes/scene-format.ts';

/** Its values are the console's verbs, so one line serves both directions. */
export const powerSwitch = (store: string, start: 'on' | 'off'): HandleSource => ({
  name: `$${store}`,
  on: `power:${store}`,
  values: ['kill', 'restart'],
  start: start === 'on' ? 'restart' : 'kill',
  label: ['Off', 'On'],
  do: [`{{$${store}}} ${store}`],
});
