// `loom serve` and `npm start`: serves the page until Ctrl-C.

import { parseArgs } from 'node:util';
import { builtPage, isCheckout } from '../package/built-page.ts';
import { serveFolder, type Served } from '../package/server.ts';
import { describeAddresses } from './addresses.ts';
import { ExitError, orExit, usageError } from './exit-error.ts';
import { say } from './program.ts';
import { answerScene, describeScene, servedScenesOf } from './served-scenes.ts';

export const SERVE_USAGE = `loom serve [FILE…] [--port N] [--host H] [--or-next | --exact]

  FILE       a script or a lesson to serve too. Loom prints its addresses and its embed code
  --port N   the port; 0 is any free one (4173, or the next free one)
  --host H   the address to listen on; 0.0.0.0 lets other machines in (localhost)
  --or-next  uses the next free port if N is taken, as npm start does
  --exact    never uses another port

  A bare port or address works too: loom serve 0.0.0.0 5000`;

const PORT_MAX = 65_535;
/** The number of additional ports to try if the first is in use. */
const TRIES = 100;

const command = (): string => (isCheckout() ? 'npm start' : 'loom serve');

export async function serve(args: string[]): Promise<void> {
  const { port, host, mayUseNextPort, files } = readPlan(args);
  const scenes = servedScenesOf(files);
  const folder = await orExit(builtPage);
  const last = mayUseNextPort ? Math.min(port + TRIES, PORT_MAX) : port;
  const start = (on: number): Promise<Served> =>
    serveFolder(folder, on, host, { answers: (...call) => answerScene(scenes, ...call) });
  const served = await listen(start, host, port, last);
  if (port !== 0 && served.port !== port) say(`Port ${port} is in use, so Loom uses another.`);
  const page = served.network[0] ?? served.address;
  const described = scenes.map((scene) => describeScene(scene, page));
  say(`\n${[describeAddresses(served, command()), ...described, 'Ctrl-C ends it.'].join('\n\n')}`);
}

interface Plan {
  readonly port: number;
  readonly host: string;
  readonly mayUseNextPort: boolean;
  readonly files: readonly string[];
}

/** No host has such a name, so a file that is missing is reported as one. */
const FILE_NAME = /\.(?:loom|ya?ml|json|txt)$/i;

function readPlan(args: string[]): Plan {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      port: { type: 'string' },
      host: { type: 'string', default: 'localhost' },
      exact: { type: 'boolean', default: false },
      'or-next': { type: 'boolean', default: false },
    },
  });
  // Accept a bare port or host, because PowerShell drops the `--` and npm then consumes the flags itself.
  for (const word of positionals)
    if (!FILE_NAME.test(word)) values[/^\d+$/.test(word) ? 'port' : 'host'] = word;
  const { port = '4173', host } = values;
  const example = `Try: ${command()} 0.0.0.0 5000`;
  if (!/^\d+$/.test(port) || Number(port) > PORT_MAX)
    throw usageError(`\`${port}\` is not a port. ${example}`);
  // Reject an empty host, which Node would treat as “listen on every address”.
  if (host === '') throw usageError(`The host is empty. ${example}`);
  const mayUseNextPort = !values.exact && (values['or-next'] || values.port === undefined);
  return {
    port: Number(port),
    host,
    mayUseNextPort,
    files: positionals.filter((word) => FILE_NAME.test(word)),
  };
}

async function listen(
  start: (port: number) => Promise<Served>,
  host: string,
  port: number,
  last: number,
): Promise<Served> {
  try {
    return await start(port);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE' && port < last) return listen(start, host, port + 1, last);
    const another = `Choose another: ${command()} ${port === 8000 ? 8001 : 8000}`;
    if (code === 'EADDRINUSE') throw new ExitError(1, `Port ${port} is in use. ${another}`);
    if (code === 'EACCES') throw new ExitError(1, `You may not use port ${port}. ${another}`);
    const remedy = 'Use localhost, 0.0.0.0, or an address of this computer.';
    throw new ExitError(1, `Cannot listen on ${host} (${message}). ${remedy}`);
  }
}
