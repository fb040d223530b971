// Formats the list of URLs that `loom serve` prints.

import type { Addresses } from '../package/server.ts';

/** `command` is how the user starts the server: `npm start` or `loom serve`. */
export function describeAddresses({ local, network }: Addresses, command: string): string {
  const list = (urls: readonly string[]) => urls.map((url) => `    ${url}`);
  if (network.length === 0)
    return [
      'Loom is at',
      ...list(local),
      '',
      `Only this computer can open it. For a class on your network, run: ${command} 0.0.0.0`,
    ].join('\n');
  return [
    network.length === 1
      ? 'The address for your class is'
      : 'The address for your class is the one of these that is on their network',
    ...list(network),
    'Open it yourself too, because the links that you copy lead to the address that you opened.',
    ...(local.length === 0 ? [] : ['', 'This one works only on this computer:', ...list(local)]),
  ].join('\n');
}
