// What `npm start` says about the addresses at which it serves the page.

/** @param {{ local: string[], network: string[] }} urls @returns {string} */
export function describeAddresses({ local, network }) {
  /** @param {string[]} urls */
  const list = (urls) => urls.map((url) => `    ${url}`);
  if (network.length === 0)
    return [
      'Loom is at',
      ...list(local),
      '',
      'Only this computer can open it. For a class on your network, run: npm start 0.0.0.0',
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
