// Defines the figures' controls for store power and replica count, and the write that c1 attempts after each change.
// A `{{$name}}` in a line stands for a control's value, or for an expression in `bind` that is evaluated just then.

import type { HandleSource, TrySource } from '../../scenes/scene-format.ts';

/** Holds when at least half of the voters are down. The waits below also end then, because no progress is possible. */
const STOPPED =
  "region('r1').voters.filter(s => store(s).up).length * 2 <= region('r1').voters.length";

/** Creates a power switch for each store. A click kills or restarts the store. */
export const powerOf = (...stores: string[]): HandleSource[] =>
  stores.map((store) => ({
    name: `$${store}`,
    on: `power:${store}`,
    values: ['kill', 'restart'],
    label: ['Off', 'On'],
    do: [`{{$${store}}} ${store}`],
  }));

/** Creates the replica count control. If the new count is not reached, the setting reverts so that it cannot apply later. */
export function replicasUpTo(max: number, start: number): HandleSource {
  const values = Array.from({ length: max }, (_, i) => i + 1);
  return {
    name: '$replicas',
    on: 'replicas',
    values,
    start,
    label: values.map((count) => (count === 1 ? '1 replica' : `${count} replicas`)),
    do: [
      'config set max-replicas {{$replicas}}',
      `wait until {operators().length == 0 && region('r1').voters.length == $replicas || ${STOPPED}} within 15s`,
      // `thenWrite` binds $voters to the Region's current number of voters.
      'config set max-replicas {{$voters}}',
    ],
  };
}

/**
 * Writes to `key` after earlier writes finish, so that this write is last in the log. Each value is unique, and large
 * enough that a student does not mistake it for a number of stores.
 */
export const thenWrite = (key: string): Pick<TrySource, 'bind' | 'do'> => ({
  bind: { $voters: "region('r1').voters.length", $fresh: 'ops().length * 10 + 5' },
  do: [
    `wait until {leader('r1') != null && client('c1').open.length == 0 || ${STOPPED}} within 10s`,
    'wait 400ms',
    `put ${key} {{$fresh}}`,
    `wait until {client('c1').last.ended || ${STOPPED} && leader('r1') == null} within 10s`,
    'wait 200ms',
  ],
});

/** Returns an expression that yields the console line if the condition holds, and a no-op otherwise. */
const lineIf = (condition: string, line: string): string => `${condition} ? ${line} : 'wait 1ms'`;

/** Creates the power and replica controls for a three-store cluster. S4 and S5 join only when more replicas are requested. */
export function upToFiveStores(key: string): Omit<TrySource, 'say'> {
  const write = thenWrite(key);
  const replicas = replicasUpTo(5, 3);
  // $join4 is the line that adds S4 if it is needed, and $s4Line kills or restarts S4 if it exists. S5 has the same two.
  const lines = [4, 5].flatMap((n) => [
    [`$join${n}`, lineIf(`$replicas >= ${n} && stores().length < ${n}`, `'join s${n}'`)],
    [`$s${n}Line`, lineIf(`stores().length >= ${n}`, `$s${n} + ' s${n}'`)],
  ]);
  return {
    ...write,
    bind: { ...write.bind, ...Object.fromEntries(lines) },
    handles: [
      ...powerOf('s1', 's2', 's3'),
      ...powerOf('s4', 's5').map((handle) => ({ ...handle, do: [`{{${handle.name}Line}}`] })),
      { ...replicas, do: ['{{$join4}}', '{{$join5}}', replicas.do ?? []].flat() },
    ],
  };
}
