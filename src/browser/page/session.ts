// Opens the page's session. It starts the thread of the conductor (which drives the simulation), asks it to open the
// cluster, and replaces the thread if it crashes.

import { t } from '../../language/translate.ts';
import { SETTINGS, type SettingChanges } from '../../tikv/config.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { meaningsOfEdition } from '../../lab/dialects/meanings.ts';
import { withPds, withZones } from '../../sim/cluster-config.ts';
import { RECORDING_FORMAT } from '../../sim/recording.ts';
import { isLink } from '../../lab/recording/is-link.ts';
import { startConductor, type ConductorThread } from '../worker/conductor-thread.ts';
import type { BrowserLab } from '../protocol/browser-lab.ts';
import { newPageLab } from './page-lab.ts';
import { PageSession } from './page-session.ts';
import { crashFallbacks, type ConductorCalls, type OpenRequest } from '../protocol/protocol.ts';
import { connect, type Caller } from '../protocol/rpc.ts';
import type { SceneSession } from './scene-session.ts';
import type { Session } from '../protocol/session-types.ts';

export interface OpenedSession {
  readonly session: Session;
  /** Sets `window.lab`, which signals to programs that the page is ready. */
  readonly showLab: () => void;
  /** Shuts down the simulation thread permanently, which releases its cluster. */
  readonly end: () => void;
}

/**
 * Starts the simulation thread and opens the page's cluster. `search` and `fragment` come from the page's URL. If
 * `filled` is set, a newly created cluster starts with a leader and some data.
 */
export async function openSession(
  search: string,
  fragment: string,
  { filled, ...opening }: { readonly filled: boolean } & Pick<OpenRequest, 'traffic' | 'isUnseen'>,
): Promise<OpenedSession> {
  const conductor = await startConductor();
  const { session, caller } = connectTo(conductor);
  const query = new URLSearchParams(search);
  const request = { ...requestOf(query, filled), ...playgroundOf(query) };
  session.open({ ...request, ...opening, link: isLink(fragment) ? fragment : null });
  const lab = newPageLab(session, caller, VERSION);
  const shutdown = new AbortController();
  void restartOnCrash(conductor, { session, caller, request }, shutdown.signal);
  return { session, showLab: () => void putLab(lab), end: () => shutdown.abort() };
}

/** A second crash within this time is treated as a persistent failure. */
const REPEAT_CRASH_MS = 30_000;

/** Replaces a crashed conductor thread with a new one, which opens the same cluster. */
async function restartOnCrash(
  first: ConductorThread,
  { session, caller, request }: Connection & { readonly request: Omit<OpenRequest, 'link'> },
  signal: AbortSignal,
): Promise<void> {
  let conductor = first;
  signal.addEventListener('abort', () => conductor.end());
  let replacedMs: number | null = null;
  for (;;) {
    const reason = await conductor.ended;
    if (signal.aborted) return;
    const { phase, cluster } = session.state();
    const isRepeated =
      replacedMs !== null &&
      (phase.name !== 'running' || performance.now() - replacedMs < REPEAT_CRASH_MS);
    caller.disconnect(crashFallbacks(crashMessage()), new Error(crashMessage()));
    // Reopening must be the first call to the new thread, so that all other calls queue behind it.
    session.reopen({
      ...request,
      ...(cluster?.isTraffic
        ? { traffic: { seed: cluster.seed, last: cluster.id } }
        : { first: cluster ?? request.first }),
      cluster: cluster?.id ?? null,
      stopped: isRepeated ? reason : null,
    });
    conductor = await startConductor();
    replacedMs = performance.now();
    session.listenTo(conductor.port);
    caller.connect(conductor.port);
  }
}

const crashMessage = (): string =>
  t(
    'The cluster’s thread crashed before it answered, and is starting again. This command may or may not have run.',
  );

const VERSION = { loom: __VERSION__, build: __BUILD_ID__, recording: RECORDING_FORMAT };

/** Sets `window.lab` and returns its previous value. */
function putLab(lab: BrowserLab): BrowserLab {
  const globals = globalThis as { lab?: BrowserLab };
  const before = globals.lab ?? lab;
  globals.lab = lab;
  return before;
}

/** The page's connection to a conductor's thread. */
interface Connection {
  readonly session: PageSession;
  readonly caller: Caller<ConductorCalls>;
}

function connectTo({ port }: ConductorThread): Connection {
  const caller = connect<ConductorCalls>(port);
  const session = new PageSession(caller);
  session.listenTo(port);
  return { session, caller };
}

/** Starts a separate thread for a lesson or challenge. `takeLab` installs its `window.lab` and returns an undo function. */
export async function openSceneSession(
  search: string,
): Promise<{ on: SceneSession; takeLab: () => () => void }> {
  const { newSceneSession, labInstaller } = await import('./scene-session.ts');
  const conductor = await startConductor();
  const { session, caller } = connectTo(conductor);
  const lab = newPageLab(session, caller, VERSION);
  let isOpen = true;
  void conductor.ended.then((reason) => isOpen && session.lose(reason));
  const close = (): void => {
    isOpen = false;
    caller.abandon();
    conductor.end();
  };
  const editionParam = new URLSearchParams(search).get('edition');
  const edition = editionParam === null ? undefined : await caller.call.chooseEdition(editionParam);
  const on = newSceneSession(session, caller, close, edition);
  return { on, takeLab: labInstaller(lab, putLab) };
}

/**
 * Under a driver such as Playwright's, Firefox can block a worker forever while it starts another worker. No timeout can
 * end that, because its timer would run on the blocked thread. So the nodes get no workers of their own there.
 * To try this in Firefox ESR 153, use Playwright 1.59 and its `moz-firefox` channel. 1.65 cannot open a page in it.
 */
const defaultHost = (): OpenRequest['host'] =>
  'webdriver' in navigator &&
  navigator.webdriver === true &&
  navigator.userAgent.includes('Firefox/')
    ? 'one'
    : null;

/**
 * Parses the query string: `edition`, `api`, `storage=memory`, and `host=one` or `host=workers`. If no cluster exists
 * yet, `stores`, `clients`, `pds`, `zones`, `seed` and any settings configure the first one.
 */
function requestOf(query: URLSearchParams, filled: boolean): Omit<OpenRequest, 'link'> {
  const integerParam = (name: string, fallback: number) => {
    const given = query.get(name) ?? '';
    return /^\d{1,10}$/.test(given) ? Number(given) : fallback;
  };
  const clampedParam = (name: string, fallback: number, max: number) =>
    Math.min(Math.max(integerParam(name, fallback), 1), max);
  const memory = query.get('storage') === 'memory';
  const host = query.get('host');
  const zones = clampedParam('zones', 1, 3);
  const { pageSettings } = meaningsOfEdition(integerParam('edition', NEWEST_EDITION));
  return {
    memory: memory ? t('The page’s address says storage=memory.') : null,
    host: host === 'one' || host === 'workers' ? host : defaultHost(),
    edition: query.get('edition'),
    api: query.get('api'),
    first: {
      stores: clampedParam('stores', 3, 7),
      clients: clampedParam('clients', zones, 4),
      seed: integerParam('seed', randomSeed()) % 2 ** 32,
      // Skip the page's default settings if the URL has a seed, so that the run matches a script with the same seed.
      settings: {
        ...withPds(
          withZones(query.has('seed') ? {} : pageSettings, zones),
          [3, 5].find((pds) => pds === integerParam('pds', 1)),
        ),
        ...settingsIn(query),
      },
      ...(filled ? { filled } : {}),
    },
    cluster: null,
    stopped: null,
  };
}

/** Extracts the query parameters that name a setting. Their values are validated later, by the simulation thread. */
function settingsIn(query: URLSearchParams): SettingChanges {
  const valueOf = (text: string) =>
    text === 'true' || text === 'false' ? text === 'true' : Number(text || Number.NaN);
  const named = [...query].filter(([name]) => Object.hasOwn(SETTINGS, name));
  return Object.fromEntries(named.map(([name, text]) => [name, valueOf(text)]));
}

/** Handles the `playground` parameter, which holds the access token, if any. Stored clusters are left untouched. */
function playgroundOf(query: URLSearchParams): Partial<Pick<OpenRequest, 'feed' | 'memory'>> {
  const secret = query.get('playground');
  if (secret === null) return {};
  const feed = new URL(`feed?playground=${encodeURIComponent(secret)}`, location.href);
  // Untranslated: the page does not show this reason.
  return { feed: feed.href.replace(/^http/, 'ws'), memory: 'This tab follows a playground.' };
}

const randomSeed = (): number => crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
