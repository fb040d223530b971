// Defines a handle (a control in a figure) that turns a store on and off in the Logs figure.

import type { HandleSource } from '../../scenes/scene-format.ts';

/** The handle's values are console commands, so the same line template can kill or restart the store. */
export const powerSwitch = (store: string, start: 'on' | 'off'): HandleSource => ({
  name: `$${store}`,
  on: `power:${store}`,
  values: ['kill', 'restart'],
  start: start === 'on' ? 'restart' : 'kill',
  label: ['Off', 'On'],
  do: [`{{$${store}}} ${store}`],
});
