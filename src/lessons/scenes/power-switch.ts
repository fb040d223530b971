// Defines the switch that turns a store on and off in the Logs figure.

import type { HandleSource } from '../../scenes/scene-format.ts';

/** The switch's values are console commands, so one line template can both kill and restart the store. */
export const powerSwitch = (store: string, start: 'on' | 'off'): HandleSource => ({
  name: `$${store}`,
  on: `power:${store}`,
  values: ['kill', 'restart'],
  start: start === 'on' ? 'restart' : 'kill',
  label: ['Off', 'On'],
  do: [`{{$${store}}} ${store}`],
});
