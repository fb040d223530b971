// Splits the page's code into files. The page and its workers are entries of one module graph, so all threads share the
// same files. A worker has no DOM, so modules that a worker imports are never bundled with page-only modules.
//
// A small module that the first screen imports later belongs in the part `soon`, or it would bring a whole part with
// it. The first screen and embeds get only the styles whose classes their code names.
import { dirname, join, resolve } from 'node:path';
import { root } from './project.mjs';

const DOWNLOADS = join(root, 'src/browser/protocol/downloads.ts');
const WORKER_URL = /new URL\('([^']+\.worker\.ts)', import\.meta\.url\)/g;
/** Vite lists this script for preloading, although it removes it, because it only imports style sheets. */
const STYLES_SCRIPT = /\/styles-[\w-]{8}\.js$/;
const WORKER = /\/(?:conductor|node)\.worker\.ts$/;

/**
 * The entry modules that Loom loads when it is embedded in another page, grouped by feature. Every embed needs `embed`,
 * and only some need the others. The chunks in `DIVIDED` are split by these groups, so that an embed downloads only the
 * code that it uses.
 */
const EMBED_ROOTS = {
  embed: /\/(?:embed-page\.tsx|(?:deferred-code|lazy-code|scene-session|page\/replays)\.ts)$/,
  figures: /\/ui\/views\/figures\/.*\.tsx$/,
  map: /\/(?:map-view|key-picture)\.tsx$/,
  keys: /\/ui\/views\/keys\/.*\.tsx$/,
  inside: /\/inside-view\.tsx$/,
  traffic: /\/traffic-parts\.ts$/,
  recovery: /\/recovery-(?:words|forecast)\.ts$/,
  action: /\/(?:action-target\.tsx|command-matcher\.ts)$/,
  link: /\/scene-link\.ts$/,
  designs: /\/both-designs\.tsx$/,
};

/** @param {string} id @returns {boolean} */
export const isForEmbeds = (id) =>
  [...Object.values(EMBED_ROOTS), PARTS.boot, WORKER].some((roots) => matches(roots, id));

/** The folders in `projections/pictures/figures` that each get a chunk. A folder is listed after those it imports. */
const FACTS = ['kit', 'logs', 'election', 'majority', 'timestamps', 'race', 'merge', 'freshness'];

/**
 * The chunks of the bundle, each with a pattern for its root modules. A chunk also includes everything that its roots
 * import, unless an earlier chunk has it. This minimizes the downloads that a click has to wait for.
 */
const PARTS = {
  boot: /\/ui\/app\/boot\.ts$/,
  engine: /\/browser\/(?:hosts\/idb-node|protocol\/rpc|storage\/locks)\.ts$/,
  session: /\/browser\/page\/session\.ts$/,
  first: /\/ui\/app\/main\.tsx$/,
  // Both `judges` and `soon` need these modules. With a separate chunk, neither has to wait for the other.
  'soon-reasons': /\/(?:failure-words|history-words|clients\/client-status)\.ts$/,
  judges: /\/deferred-code\.ts$/,
  'soon-scales': /\/d3-(?:scale|color|interpolate)\//,
  soon: /\/(?:tooltip|scene-picture-view|around-cluster|storage-notices|copy-dialog|cluster-list|new-cluster|tour-parts|help-dialog|term-popover)\.tsx$|\/(?:event-list|extras|picture-tools|tab-title|close-outdated|bank-pace|open-traffic)\.ts$/,
  console: /\/(?:lab|lazy-code)\.ts$/,
  player: EMBED_ROOTS.embed,
  // This module gets its own chunk, so that the key views can load it without the code of the Merge figure.
  merging: /\/projections\/topics\/pd\/merge\.ts$/,
  ...Object.fromEntries(
    FACTS.map((name) => [`${name}-facts`, new RegExp(`/projections/pictures/figures/${name}/`)]),
  ),
  reports: /\/verbs\/reports\.ts$/,
  explain: /\/lab\/explain\/explain\.ts$/,
  second: /\/(?:open-address|scene-address)\.tsx?$/,
  tools: /\/(?:bench|link-editor)\.tsx$/,
  lessons:
    /\/ui\/(?:screens\/(?:lesson|challenge|bars)|views\/cards|actions\/lesson\/(?:open|scene)|state\/library)|scene-(?:session|run)\.ts$/,
  kit: /\/ui\/views\/figures\/(?:kit\/.*|figure-view)\.tsx$/,
  compare: /\/ui\/views\/commit-paths\/.*\.tsx$/,
};

/** The chunks that are split further by `EMBED_ROOTS`, because an embedded page needs only some of their modules. */
const DIVIDED = new Set(['soon', 'reports', 'explain', 'second', 'tools', 'lessons', 'compare']);

/**
 * Returns the keys of `EMBED_ROOTS` for each chunk that a part is split into. Small files compress badly, so the first
 * screen has one chunk for all embeds.
 * @param {string} part
 * @returns {string[][]}
 */
function divisionsOf(part) {
  const needs = Object.keys(EMBED_ROOTS);
  if (part === 'first') return [needs];
  return DIVIDED.has(part) ? needs.map((need) => [need]) : [];
}

/**
 * Returns the ids of the modules that match `roots`, and of everything that they import, directly or indirectly.
 * @param {import('vite').Rolldown.PluginContext} graph
 * @param {RegExp} roots
 * @returns {Set<string>}
 */
function reachedFrom(graph, roots, { dynamic = false } = {}) {
  const found = new Set([...graph.getModuleIds()].filter((id) => matches(roots, id)));
  // Iterating over a `Set` also visits the items added during the loop, so this follows imports transitively.
  for (const id of found) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(id) ?? {};
    for (const next of importedIds) found.add(next);
    if (dynamic) for (const next of dynamicallyImportedIds) found.add(next);
  }
  return found;
}

/** @param {RegExp} pattern @param {string} id @returns {boolean} */
const matches = (pattern, id) => pattern.test(id.replaceAll('\\', '/'));

/**
 * Returns the groups for code splitting. A module that matches several groups goes to the first.
 * @param {(part: string, id: string) => boolean} has whether the part's roots import the module, directly or not
 * @returns {import('vite').Rolldown.CodeSplittingGroup[]}
 */
function groupsOf(has) {
  const isShared = (/** @type {string} */ id) => has('workers', id) && !matches(WORKER, id);
  /** @type {(name: string, needs: string[]) => import('vite').Rolldown.CodeSplittingGroup[]} */
  const embedGroups = (name, needs) => {
    // Exclude npm packages here, because a package's index imports all of its modules, even unused ones. Their modules
    // are instead bundled with the code that actually uses them.
    const test = (/** @type {string} */ id) =>
      has(name, id) &&
      needs.some((need) => has(need, id)) &&
      !matches(/node_modules\/(?!react-dom)/, id);
    return [
      { name: `${name}-${needs[0]}-shared`, test: (id) => isShared(id) && test(id) },
      { name: `${name}-${needs[0]}`, test },
    ];
  };
  return [
    // Put all CSS into one file, so that the order of its rules is preserved.
    { name: 'styles', test: /\.css$|ui[\\/]styles\.ts$/ },
    ...Object.entries(PARTS).flatMap(([name, roots]) => [
      ...divisionsOf(name).flatMap((needs) => embedGroups(name, needs)),
      { name: `${name}-shared`, test: (/** @type {string} */ id) => isShared(id) && has(name, id) },
      { name, test: (/** @type {string} */ id) => matches(roots, id) },
    ]),
  ];
}

/**
 * Returns the workers' entry files and the files that they import. The page preloads them, because a worker would
 * otherwise need a network round trip for each level of imports.
 * @param {import('vite').Rolldown.OutputBundle} bundle
 * @returns {string[]}
 */
function workerFiles(bundle) {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const entries = chunks.filter(({ facadeModuleId }) => matches(WORKER, facadeModuleId ?? ''));
  return [...new Set(entries.flatMap(({ fileName, imports }) => [...imports, fileName]))];
}

/** @returns {import('vite').Plugin} */
export function pageParts() {
  /** @type {Map<string, Set<string>>} */
  const parts = new Map();
  /** @type {(part: string, id: string) => boolean} */
  const has = (part, id) => parts.get(part)?.has(id) === true;
  /** The static imports of each file. @type {Map<string, string[]>} */
  const imports = new Map();
  return {
    name: 'page-parts',
    enforce: 'pre',
    apply: (config, { command }) => command === 'build' && !config.build?.ssr,
    config: () => ({
      build: {
        rolldownOptions: { output: { codeSplitting: { groups: groupsOf(has) } } },
        modulePreload: {
          polyfill: false,
          resolveDependencies(file, files, { hostId, hostType }) {
            if (hostType === 'html') return files;
            // Add the file itself, because Vite lists nothing for a file without imports. Leave out the files that the
            // importer has already loaded.
            const loaded = new Set([hostId]);
            for (const name of loaded) for (const next of imports.get(name) ?? []) loaded.add(next);
            return [...new Set([file, ...files])].filter(
              (name) => !loaded.has(name) && !STYLES_SCRIPT.test(name),
            );
          },
        },
      },
    }),
    // Vite wraps each `import()` in a preload helper. Replace that helper, because it needs a DOM and cannot retry a
    // failed download.
    load: {
      order: 'pre',
      filter: { id: /vite\/preload-helper/ },
      handler: () =>
        `export { importPart as __vitePreload, importPartAndCall as __vitePreloadThunk } from ${JSON.stringify(DOWNLOADS)};`,
    },
    // Emit the workers as entries of this build. Otherwise, Vite would bundle each of them separately.
    transform: {
      filter: { id: /start-worker\.ts$/ },
      handler(source, id) {
        const code = source.replaceAll(WORKER_URL, (_, /** @type {string} */ path) => {
          const entry = this.emitFile({ type: 'chunk', id: resolve(dirname(id), path) });
          return `import.meta.ROLLUP_FILE_URL_${entry}`;
        });
        return { code, map: null };
      },
    },
    buildEnd() {
      parts.set('workers', reachedFrom(this, WORKER, { dynamic: true }));
      for (const [name, roots] of Object.entries({ ...PARTS, ...EMBED_ROOTS }))
        parts.set(name, reachedFrom(this, roots));
    },
    generateBundle(_, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk') imports.set(file.fileName, file.imports);
    },
    transformIndexHtml: (_, { bundle = {} }) =>
      workerFiles(bundle).map((fileName) => ({
        tag: 'link',
        attrs: { rel: 'modulepreload', crossorigin: true, href: `./${fileName}` },
        injectTo: 'head',
      })),
  };
}
