// Checks the project conventions that neither the compiler nor the linter can. A failure names the file and the reason.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { engineSources } from './scripts/sources.mjs';
import { filesUnder } from './scripts/listing.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

/** The layers from the bottom up, each with the layers and packages that it may import. */
const LAYERS: Record<string, { below: string[]; packages: string[] }> = {
  base: { below: [], packages: ['sorted-btree'] },
  tikv: { below: ['base'], packages: [] },
  sim: { below: ['tikv', 'base'], packages: [] },
  language: { below: ['base'], packages: ['intl-messageformat', '@formatjs'] },
  projections: { below: ['language', 'sim', 'tikv', 'base'], packages: [] },
  lab: {
    below: ['projections', 'language', 'sim', 'tikv', 'base'],
    packages: ['fflate', 'valibot', 'papaparse', '@exodus'],
  },
  schedules: { below: ['lab', 'projections', 'language', 'sim', 'tikv', 'base'], packages: [] },
  scenes: {
    below: ['schedules', 'lab', 'projections', 'language', 'sim', 'tikv', 'base'],
    packages: ['yaml', 'valibot'],
  },
  storm: { below: ['lab', 'projections', 'language', 'sim', 'tikv', 'base'], packages: [] },
  exercises: {
    below: ['storm', 'scenes', 'lab', 'projections', 'language', 'sim', 'tikv', 'base'],
    packages: ['yaml', 'valibot'],
  },
  puzzles: {
    below: ['scenes', 'schedules', 'lab', 'projections', 'language', 'sim', 'tikv', 'base'],
    packages: ['yaml', 'valibot'],
  },
  experiments: {
    below: ['schedules', 'scenes', 'lab', 'projections', 'language', 'sim', 'tikv', 'base'],
    packages: ['yaml', 'valibot', 'd3'],
  },
  grading: {
    below: [
      'experiments',
      'puzzles',
      'schedules',
      'exercises',
      'scenes',
      'lab',
      'projections',
      'language',
      'sim',
      'tikv',
      'base',
    ],
    packages: ['yaml', 'valibot', 'fflate', 'papaparse', 'postal-mime', 'htmlparser2'],
  },
  lessons: {
    below: [
      'grading',
      'experiments',
      'puzzles',
      'schedules',
      'exercises',
      'scenes',
      'lab',
      'language',
      'base',
    ],
    packages: [],
  },
  browser: {
    below: [
      'grading',
      'experiments',
      'exercises',
      'storm',
      'scenes',
      'lab',
      'projections',
      'language',
      'sim',
      'tikv',
      'base',
    ],
    packages: ['virtual:languages', 'idb', 'fflate', 'birpc'],
  },
  ui: {
    below: [
      'browser',
      'lessons',
      'grading',
      'experiments',
      'puzzles',
      'schedules',
      'exercises',
      'scenes',
      'lab',
      'projections',
      'language',
      'sim',
      'tikv',
      'base',
    ],
    packages: [
      'virtual:rule-code',
      'react',
      'react-dom',
      'scheduler',
      'd3',
      'zustand',
      'radix-ui',
      'downshift',
      '@tanstack',
      'minisearch',
      'qr',
      'modern-screenshot',
      'codemirror',
      'markdown-it',
      'github-slugger',
      '@codemirror',
      '@fontsource',
      '@fontsource-variable',
    ],
  },
};

/** The level of each folder in tikv. A file may import only from its own folder or a lower level. */
const TIKV_LEVELS: Record<string, number> = {
  node: 5,
  client: 4,
  'resolved-ts': 4,
  cpu: 4,
  pd: 3,
  txn: 3,
  raftstore: 2,
  mvcc: 2,
  raft: 1,
  kv: 1,
  rules: 0,
};

const listedIn = (readme: string, link: RegExp): string[] =>
  [...readFileSync(join(root, readme), 'utf8').matchAll(link)].map(([, name = '']) => name);

/** For layers whose folders are ordered, the folders from top to bottom, as listed in a README. */
const FOLDERS: Record<string, string[]> = {
  ui: listedIn('src/README.md', /\]\(ui\/(\w+)\)/g),
  projections: listedIn('src/projections/README.md', /^\| \[`\w+`\]\((\w+)\)/gm),
};

/** What the tests under each path may import besides the lower layers, because they need a real run or a real lesson. */
const FOR_TESTS: Record<string, string[]> = {
  'src/': ['testing', 'storm'],
  'src/projections/': ['lab'],
  'src/projections/pictures/': ['scenes', 'lessons'],
  'src/scenes/': ['lessons'],
  'src/grading/': ['lessons'],
};

const OUTSIDE_THE_LAYERS = /^src\/(testing\/|manual\/|cli\/|package\/|scripts\/|[^/]*$)/;
const isTest = (path: string) => /\.test\.tsx?$/.test(path);
const isCode = (path: string) => /\.(tsx?|mjs|css)$/.test(path);
const isTestData = (path: string) => /(^|\/)(testdata|screenshots)(\/|$)/.test(path);

/** Every file under `folder`, as a path relative to the project root. */
const pathsIn = (folder: string): string[] =>
  filesUnder(join(root, folder)).map((path) => `${folder}/${path}`);

const contents = new Map<string, string>();

/** Many tests read every file, so each is read from disk once. */
function read(path: string): string {
  const text = contents.get(path) ?? readFileSync(join(root, path), 'utf8');
  contents.set(path, text);
  return text;
}

/** Lists everything that a source file imports, including dynamic imports, type imports and worker URLs. */
function importsOf(source: string): string[] {
  const forms = [
    /^\s*(?:import|export)\s[^'"`;]*?\bfrom\s*['"]([^'"]+)['"]/gm,
    /^\s*import\s*['"]([^'"]+)['"]/gm,
    /\bimport\(\s*['"]([^'"]+)['"]/g,
    /\bnew URL\(\s*['"](\.[^'"]+)['"]\s*,\s*import\.meta\.url/g,
  ];
  return forms.flatMap((form) => [...source.matchAll(form)].map(([, name = '']) => name));
}

/** Returns why `path` may not import `name`, or null if it may. */
function importProblem(path: string, name: string): string | null {
  if (OUTSIDE_THE_LAYERS.test(path)) return null;
  const [, layer = '', chapter = ''] = path.split('/');
  const allowed = LAYERS[layer];
  if (!allowed) return `${path}: ${layer} is not a floor`;
  if (!name.startsWith('.'))
    return isTest(path) ? null : packageProblem(path, allowed.packages, name);
  const target = posix.join(posix.dirname(path), name);
  const [, targetFloor = '', targetChapter = ''] = target.split('/');
  if (isForTest(path, targetFloor)) return null;
  if (isTest(path) && target === 'src/scripts/listing.mjs') return null;
  if (layer === 'ui' && /^src\/manual\/[^/]+\.md(\?raw)?$/.test(target)) return null;
  const order = FOLDERS[layer];
  if (order && targetFloor === layer) return orderProblem(path, order, chapter, targetChapter);
  if (targetFloor === layer)
    return layer === 'tikv' ? tikvLevelProblem(path, chapter, targetChapter) : null;
  return allowed.below.includes(targetFloor)
    ? null
    : `${path}: imports ${name}, but ${layer} may not use ${targetFloor}`;
}

function packageProblem(path: string, allowed: string[], name: string): string | null {
  const [scope = ''] = name.split('/');
  return allowed.includes(scope)
    ? null
    : `${path}: imports the package ${name}, which this floor may not use`;
}

const isForTest = (path: string, layer: string): boolean =>
  isTest(path) &&
  Object.entries(FOR_TESTS).some(
    ([under, floors]) => path.startsWith(under) && floors.includes(layer),
  );

function orderProblem(
  path: string,
  order: string[],
  folder: string,
  target: string,
): string | null {
  if (isTest(path) || [folder, target].includes('styles.ts')) return null;
  if (!order.includes(folder))
    return `${path}: no README lists ${folder} among this floor's folders`;
  return order.indexOf(target) >= order.indexOf(folder)
    ? null
    : `${path}: ${folder} may not import ${target}`;
}

function tikvLevelProblem(path: string, chapter: string, target: string): string | null {
  // Files directly in tikv, such as ids and config, are the lowest level.
  const step = chapter.includes('.') ? 0 : TIKV_LEVELS[chapter];
  const targetStep = target.includes('.') ? 0 : TIKV_LEVELS[target];
  if (step === undefined) return `${path}: ${chapter} is not a chapter of tikv`;
  if (targetStep === undefined)
    return `${path}: imports from ${target}, which is not a chapter of tikv`;
  return chapter === target || targetStep < step || (step === 0 && targetStep === 0)
    ? null
    : `${path}: ${chapter} may not import ${target}`;
}

/** Returns a file's folder. `sim/commands` counts as part of `sim`, because the two depend on each other by design. */
const folderOf = (path: string) => posix.dirname(path).replace('src/sim/commands', 'src/sim');

/** Returns the first cycle in a graph, with its start repeated at the end, or an empty list if there is none. */
function findCycle(uses: Map<string, Set<string>>): string[] {
  const done = new Set<string>();
  const visit = (folder: string, way: string[]): string[] => {
    if (way.includes(folder)) return [...way.slice(way.indexOf(folder)), folder];
    if (done.has(folder)) return [];
    const circles = [...(uses.get(folder) ?? [])].map((next) => visit(next, [...way, folder]));
    done.add(folder);
    return circles.find((circle) => circle.length > 0) ?? [];
  };
  return [...uses.keys()].toSorted().flatMap((folder) => visit(folder, []));
}

/** Counts the lines that are neither blank nor comments. */
function codeLines(source: string): number {
  let inComment = false;
  return source.split('\n').filter((line) => {
    const text = line.trim();
    if (inComment) {
      inComment = !text.includes('*/');
      return false;
    }
    if (text.startsWith('/*') || text.startsWith('{/*')) {
      inComment = !text.includes('*/');
      return false;
    }
    return text !== '' && !text.startsWith('//');
  }).length;
}

/** Returns a source file's comment-only lines. */
const commentsOf = (source: string) => source.match(/^\s*(\/\/|\/?\*).*/gm)?.join('\n') ?? '';

/** The anchors of a Markdown file's headings, such as `#total-order`. */
const anchorsOf = (path: string) =>
  [...read(path).matchAll(/^#+ (.*)/gm)].map(
    ([, title = '']) =>
      `#${title
        .toLowerCase()
        .replaceAll(/[^\w -]/g, '')
        .replaceAll(' ', '-')}`,
  );

/** The types of events that a file declares. */
const eventTypes = (source: string) =>
  [...source.matchAll(/\btype: '([a-z-]+\/[a-z-]+)'/g)].map(([, type = '']) => type);

const sources = pathsIn('src');
const everything = [...sources, ...pathsIn('e2e'), ...pathsIn('.ci'), ...pathsIn('public')];
const stemOf = (path: string) => posix.basename(path).replace(/\..*$/, '');

describe('layers', () => {
  test('files import only from their own layer or a lower one', () => {
    const code = sources.filter((path) => /\.tsx?$/.test(path));
    const problems = code.flatMap((path) =>
      importsOf(read(path)).map((name) => importProblem(path, name)),
    );
    expect(problems.filter((problem) => problem !== null)).toEqual([]);
  });

  test.each([
    ['src/tikv/raft/raft.ts', '../../base/assert.ts', true],
    ['src/tikv/raft/raft.ts', '../kv/engine.ts', false],
    ['src/tikv/raft/raft.ts', '../ids.ts', true],
    ['src/tikv/ids.ts', './raft/raft.ts', false],
    ['src/tikv/txn/commit.ts', '../mvcc/reader.ts', true],
    ['src/tikv/txn/commit.ts', '../pd/tso.ts', false],
    ['src/tikv/node/create-node.ts', '../client/backoff.ts', true],
    ['src/base/heap.ts', '../sim/journal.ts', false],
    ['src/base/heap.ts', 'node:fs', false],
    ['src/base/heap.test.ts', 'fast-check', true],
    ['src/sim/journal.ts', '../testing/cluster.ts', false],
    ['src/sim/journal.test.ts', '../testing/cluster.ts', true],
    ['src/lessons/catalogue.ts', '../sim/journal.ts', false],
    ['src/browser/storage/idb-disk.ts', 'idb', true],
    ['src/browser/storage/idb-disk.ts', 'react', false],
    ['src/ui/app/app.tsx', 'react-dom/client', true],
    ['src/ui/app/app.tsx', '@codemirror/view', true],
    ['src/ui/app/app.tsx', '../../manual/views.md?raw', true],
    ['src/ui/views/stage.tsx', '../drawing/place.ts', true],
    ['src/ui/views/stage.tsx', '../panels/side-panel.tsx', false],
    ['src/projections/fold/fold.ts', '../topics/cluster/region.ts', true],
    ['src/projections/topics/raft/vote.ts', '../../fold/fold.ts', false],
    ['src/projections/extra/thing.ts', '../state/world.ts', false],
    ['src/projections/fold/fold.ts', '../../lab/lab.ts', false],
    ['src/projections/fold/fold.test.ts', '../../lab/lab.ts', true],
    ['src/projections/fold/fold.test.ts', '../../lessons/catalogue.ts', false],
    ['src/sim/journal.test.ts', '../lab/lab.ts', false],
    ['src/lab/lab.ts', '../manual/views.md?raw', false],
    ['src/lab/console/console.ts', '../../cli/loom.ts', false],
    ['src/cli/loom.ts', 'node:process', true],
    ['src/extra/thing.ts', 'react', false],
  ])('%s imports %s: %s', (path, name, allowed) => {
    expect(importProblem(path, name) === null).toBe(allowed);
  });

  // The linter finds cycles of static imports only. A worker's entry file is started, not imported.
  test('files and folders have no import cycles', () => {
    const files = new Map<string, Set<string>>();
    const folders = new Map<string, Set<string>>();
    const link = (uses: typeof files, from: string, to: string): void => {
      if (from !== to) uses.set(from, (uses.get(from) ?? new Set<string>()).add(to));
    };
    for (const path of sources.filter((path) => /\.(tsx?|mjs)$/.test(path) && !isTest(path)))
      for (const name of importsOf(read(path)).filter((name) => /^\..*\.(tsx?|mjs)$/.test(name))) {
        const target = posix.join(posix.dirname(path), name);
        if (!target.endsWith('.worker.ts')) link(files, path, target);
        link(folders, folderOf(path), folderOf(target));
      }
    expect(findCycle(files)).toEqual([]);
    expect(findCycle(folders)).toEqual([]);
    folders.set('src/base', new Set(['src/tikv']));
    expect(findCycle(folders)).toEqual(['src/base', 'src/tikv', 'src/base']);
  });

  test('every form of import is recognized', () => {
    const source = [
      "import type { A } from './a.ts';",
      "export {\n  b,\n} from './b.ts';",
      "import './c.css';",
      "const d = await import('./d.ts');",
      "let e: import('./e.ts').E;",
      "new Worker(new URL('./f.worker.ts', import.meta.url), { type: 'module' });",
    ].join('\n');
    expect(importsOf(source)).toEqual([
      './a.ts',
      './b.ts',
      './c.css',
      './d.ts',
      './e.ts',
      './f.worker.ts',
    ]);
  });
});

describe('names', () => {
  test('file and folder names are kebab-case', () => {
    const isKebab = (name: string) =>
      /^\.?[a-z0-9]+(-[a-z0-9]+)*(\.[a-z0-9-]+)*$/.test(name) || name === 'README.md';
    expect(everything.filter((path) => !path.split('/').every(isKebab))).toEqual([]);
  });

  test('no file or folder has a vague name such as utils', () => {
    const vague = /(^|[/.-])(utils?|helpers?|managers?|common|misc|index\.tsx?)([/.-]|$)/;
    expect(everything.filter((path) => vague.test(path))).toEqual([]);
  });

  test('exported type names are unique', () => {
    const homes = new Map<string, string[]>();
    for (const path of everything.filter((each) => /\.tsx?$/.test(each) && !isTest(each)))
      for (const [, name = ''] of read(path).matchAll(/^export (?:type|interface|class) (\w+)/gm))
        homes.set(name, [...(homes.get(name) ?? []), path]);
    expect([...homes].filter(([, paths]) => paths.length > 1)).toEqual([]);
  });

  test('a component does not share its file name with a model', () => {
    const modelFloors = /^src\/(ui|projections|schedules|experiments|grading|scenes|puzzles)\//;
    const code = sources.filter((path) => modelFloors.test(path) && !isTest(path));
    const models = new Set(code.filter((path) => path.endsWith('.ts')).map(stemOf));
    expect(code.filter((path) => path.endsWith('.tsx') && models.has(stemOf(path)))).toEqual([]);
  });

  test("an event's prefix is the folder that declares it", () => {
    const chapters = sources.filter((path) => /^src\/tikv\/.*\/event\.ts$/.test(path));
    const misplaced = chapters.flatMap((path) => {
      const folder = posix.basename(posix.dirname(path));
      return eventTypes(read(path))
        .filter((type) => !type.startsWith(`${folder}/`))
        .map((type) => `${path}: ${type}`);
    });
    expect(misplaced).toEqual([]);
  });

  test('a simulator event’s prefix names a file in sim or a folder in tikv', () => {
    const declaring = sources.filter((path) => /^src\/sim\/[^/]+\.ts$/.test(path) && !isTest(path));
    const names = new Set([
      ...declaring.map(stemOf),
      ...Object.keys(TIKV_LEVELS),
      'world',
      'judge',
    ]);
    const misplaced = declaring.flatMap((path) =>
      eventTypes(read(path))
        .filter((type) => !names.has(type.split('/')[0] ?? ''))
        .map((type) => `${path}: ${type}`),
    );
    expect(misplaced).toEqual([]);
  });
});

describe('sizes', () => {
  test('no file exceeds 600 lines of code, or 900 if it gives a reason', () => {
    const limitOf = (source: string) =>
      /^\/\* oxlint-disable max-lines -- \S/m.test(source) ? 900 : 600;
    const lines = everything
      .filter((path) => isCode(path) && !isTestData(path))
      .map((path) => [path, codeLines(read(path)), limitOf(read(path))] as const);
    expect(lines.filter(([, count, limit]) => count > limit)).toEqual([]);
  });

  test('a worker’s entry file has at most 150 lines of code', () => {
    const entries = sources.filter((path) => path.endsWith('.worker.ts'));
    expect(entries.filter((path) => codeLines(read(path)) > 150)).toEqual([]);
  });

  test('blank lines and comments do not count as code', () => {
    expect(codeLines('// a\n\n/* b\n c */\nconst d = 1; // e\n/** f */\ng();\n')).toBe(2);
  });
});

describe('documentation and comments', () => {
  test('every layer has a README', () => {
    const floors = new Set(sources.flatMap((path) => /^src\/[^/]+(?=\/)/.exec(path) ?? []));
    expect([...floors].filter((layer) => !sources.includes(`${layer}/README.md`))).toEqual([]);
  });

  test('only layers have a README, and no README lists files', () => {
    // e2e/demos may keep a README that points to the manual, because the first release's README sent demo authors there.
    const allowed = /^(src(\/[^/]+)?|e2e(\/demos)?|\.ci)\/README\.md$/;
    const fileRow = /^\| \[?`[^`]+\.(tsx?|mjs|css)`/m;
    const readmes = everything.filter((path) => path.endsWith('README.md') && !isTestData(path));
    expect(readmes.filter((path) => !allowed.test(path) || fileRow.test(read(path)))).toEqual([]);
  });

  test('every source file opens with a comment', () => {
    const code = sources.filter((path) => isCode(path) && !isTestData(path));
    expect(code.filter((path) => !/^(#!.*\n)?\/[/*]/.test(read(path)))).toEqual([]);
  });

  test('no test name or comment cites a review, a finding or an issue', () => {
    const citation =
      /\b(finding|issue) #?[A-Z]?\d|\breview['’]s\b|(['`]|\/\/ )[A-RT-Z]\d+(, [A-Z]\d+)*: [a-z]/;
    const lines = everything
      .filter((path) => isCode(path) && !isTestData(path))
      .flatMap((path) => citation.exec(read(path))?.[0].replace(/^/, `${path}: `) ?? []);
    expect(lines).toEqual([]);
  });

  test('comments cite sections of the manual that exist', () => {
    const citation = /\b([a-z-]+\.md)(#[a-z-]+(?:, #[a-z-]+)*)/g;
    const broken = everything.filter(isCode).flatMap((path) =>
      [...commentsOf(read(path)).matchAll(citation)].flatMap(([, page = '', anchors = '']) =>
        anchors
          .split(', ')
          .filter((anchor) => !anchorsOf(`src/manual/${page}`).includes(anchor))
          .map((anchor) => `${path}: ${page}${anchor}`),
      ),
    );
    expect(broken).toEqual([]);
  });

  test.each(['architecture', 'determinism', 'testing', 'engine'])(
    'the source files mentioned in %s.md exist',
    (page) => {
      const names = [...read(`src/manual/${page}.md`).matchAll(/`([a-z][a-z./-]*\.tsx?)`/g)];
      const exists = (name: string) => everything.some((path) => `/${path}`.endsWith(`/${name}`));
      expect(names.length).toBeGreaterThan(0);
      expect(names.map(([, name = '']) => name).filter((name) => !exists(name))).toEqual([]);
    },
  );

  test('every style sheet is listed in styles.ts', () => {
    const sheets = everything.filter((path) => path.startsWith('src/ui/') && path.endsWith('.css'));
    const order = read('src/ui/styles.ts');
    expect(sheets.filter((path) => !order.includes(`'./${path.slice(7)}'`))).toEqual([]);
  });

  test('only styles.ts imports style sheets, so that it alone decides their order', () => {
    const importers = everything.filter(
      (path) => /^src\/.*\.tsx?$/.test(path) && /^import '.*\.css';/m.test(read(path)),
    );
    expect(importers).toEqual(['src/ui/styles.ts']);
  });

  test('no code has a marker for unfinished work', () => {
    const marker = new RegExp(
      ['FIX', 'TO', 'X'].map((start, i) => `\\b${start}${['ME', 'DO', 'XX'][i]}\\b`).join('|'),
    );
    expect(everything.filter((path) => isCode(path) && marker.test(read(path)))).toEqual([]);
  });

  test('no file mentions a local path or registry', () => {
    const local = /(^|[\s"'`(=])\/(work|root|home|Users)\//m;
    const texts = [
      ...everything.filter((path) => /\.(tsx?|mjs|css|md|json|html|svg|ya?ml|txt)$/.test(path)),
      'README.md',
      'package.json',
    ];
    expect(texts.filter((path) => existsSync(join(root, path)) && local.test(read(path)))).toEqual(
      [],
    );
    expect(read('package-lock.json')).not.toMatch(/"resolved"|localhost/);
  });
});

test('the checkpoint stamp covers the engine and its readers, but not the UI or the lessons', () => {
  const stamped = engineSources();
  for (const path of [
    'tikv/raft/vote.ts',
    'tikv/client/commit.ts',
    'sim/judges/logs.ts',
    'projections/fold/fold-raft.ts',
  ])
    expect(stamped).toContain(`src/${path}`);
  expect(stamped.filter((path) => /^src\/(ui|lessons|lab\/(verbs|commands))\//.test(path))).toEqual(
    [],
  );
});
