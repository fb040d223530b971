// Packs Loom, installs the tarball in an empty folder, and uses it there as the manual says. `.ci/run` runs this.

import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import MarkdownIt from 'markdown-it';
import { chromium } from 'playwright';
import { readmeScript } from '../cli/screenshots/readme-script.ts';
import { findChromium } from '../package/find-chromium.mjs';
import { serveFolder } from '../package/server.ts';
import { root } from '../scripts/project.mjs';
import { filesUnder } from '../scripts/listing.mjs';
import { CLIENT_PYTHON } from '../scripts/system-tools.mjs';
import { check, reportChecks } from './checks.ts';
import { isWholeMatrix, sampled } from './harness/whole-matrix.ts';
import { examplesOf, type Example } from './manual.ts';
import { exampleFile, MANUAL_ADDRESS, withPlayground } from './spawned-playground.ts';

const INSTALLED = 'node_modules/tikv-loom';
const folder = mkdtempSync(join(tmpdir(), 'loom-package-'));
const inFolder = (...path: string[]): string => join(folder, ...path);
const read = (path: string): string => readFileSync(inFolder(path), 'utf8');
const { devDependencies: pinned } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const env = { ...process.env, npm_config_audit: 'false', npm_config_fund: 'false' };
let printed = '';

/** Runs a shell command in the test folder, and returns all its output. */
function sh(line: string, exitCode = 0): string {
  const options = { cwd: folder, env, shell: true, encoding: 'utf8', timeout: 300_000 } as const;
  const { status, stdout, stderr } = spawnSync(line, options);
  assert.equal(status, exitCode, `${line} exited with ${status}:\n${stdout}${stderr}`);
  return stdout + stderr;
}

/** Runs code in the page at this address, and returns what it logged. */
async function inPage(address: string, code: string): Promise<string> {
  const executablePath = await findChromium();
  const browser = await chromium.launch(executablePath === null ? {} : { executablePath });
  try {
    const page = await browser.newPage();
    const logged: string[] = [];
    const problems: string[] = [];
    page.on('console', (message) => logged.push(message.text()));
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('response', (response) => response.status() >= 400 && problems.push(response.url()));
    await page.goto(address);
    await page.waitForFunction(() => window.lab?.status().phase.name === 'running');
    await page.getByRole('main').waitFor();
    await page.evaluate(`(async () => {\n${code}\n})()`);
    assert.deepEqual(problems, []);
    return logged.join('\n');
  } finally {
    await browser.close();
  }
}

/** Runs a `loom serve` command, and runs code in the page that it serves. */
async function runInServedPage(line: string, code = ''): Promise<string> {
  // Give the server its own process group, so that the child that npx spawns can be killed with it.
  const server = spawn(line, { cwd: folder, env, shell: true, detached: true });
  try {
    let said = '';
    for await (const text of server.stdout) {
      said += String(text);
      const address = /http:\S+/.exec(said)?.[0];
      if (address !== undefined) return await inPage(address, code);
    }
    throw new Error(`${line} ended without an address.`);
  } finally {
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid);
  }
}

async function runShell(code: string): Promise<string> {
  let all = '';
  for (const line of code.trim().split('\n'))
    all += line.startsWith('npx loom serve')
      ? await runInServedPage(line)
      : sh(line.replace(/^npm install .*playwright$/, `$&@${pinned.playwright}`));
  return all;
}

async function runExample({ language, attributes, code, line }: Example): Promise<void> {
  if (language === 'output') {
    for (const each of code.split('\n').filter((text) => text.trim() !== '…'))
      assert(printed.includes(each.trim()), `\`${each}\` is not in:\n${printed}`);
    return;
  }
  const { file = `example-${line}.mjs`, 'run-by': runner } = attributes;
  if (language === 'sh') printed = await runShell(code);
  else if (runner !== undefined && attributes['file'] === undefined)
    printed = await runInServedPage('npx loom serve --port 0', code);
  else {
    writeFileSync(inFolder(file), code);
    // Run only JavaScript and TypeScript examples. Other files are just inputs for later commands.
    if (runner === undefined && language === 'js') printed = sh(`node ${file}`);
    if (runner === undefined && language === 'ts')
      printed = sh(`${tsc(7)} --module nodenext ${file} && node ${file.replace(/ts$/, 'js')}`);
  }
}

async function runPage(page: string): Promise<void> {
  for (const example of examplesOf(page))
    await check(`${page}, line ${example.line}`, () => runExample(example));
}

const tsc = (version: 5 | 7): string =>
  `node "${join(version === 7 ? root : inFolder('typescript-5'), 'node_modules/typescript/bin/tsc')}"`;

/** Type-checks the files under both module resolution modes, without `skipLibCheck`. */
async function checkTypes(files: string, types: string): Promise<void> {
  const strict = `--noEmit --strict --allowJs --checkJs --target es2022 ${types}`;
  for (const version of sampled<(5 | 7)[]>([7], [5, 7]))
    for (const modules of ['nodenext', 'esnext --moduleResolution bundler'])
      await check(`types of ${files}: TypeScript ${version}, ${modules}`, () =>
        sh(`${tsc(version)} ${strict} --module ${modules} ${files}`),
      );
}

/** Installs Loom from a git URL, which makes npm clone the last commit and build the package itself. */
function installFromGit(): void {
  mkdirSync(inFolder('from-git'));
  sh(
    `cd from-git && npm init --yes && npm install "git+${pathToFileURL(root).href}" playwright@${pinned.playwright}`,
  );
}

/** Checks a user's first steps with the package installed in `place`. */
async function checkEntryPoints(source: string, place: string): Promise<void> {
  const loom = `cd ${place} && npx loom`;
  await check(`the page, from ${source}`, () => runInServedPage(`${loom} serve --port 0`));
  await check(`the single file, from ${source}`, async () => {
    sh(`${loom} site --single first.html`);
    await inPage(pathToFileURL(inFolder(place, 'first.html')).href, '');
  });
  await check(`a script, from ${source}`, () => {
    writeFileSync(inFolder(place, 'short.loom'), 'wait 3s\nput ann 70\nwait 1s\n');
    assert.match(sh(`${loom} run short.loom`), /^hash +[\da-f]{16}$/m);
  });
  await check(`a schedule, from ${source}`, () =>
    assert.match(sh(`${loom} schedule lost-update`), /T2 fails, so nothing is lost/),
  );
  await check(`an experiment, from ${source}`, () =>
    assert.match(sh(`${loom} experiment replicas --seeds 3 --jobs 2`), /Writes that succeed/),
  );
}

/** Returns the packages bundled into a folder, after checking that each has a license notice. */
function packagesIn(bundle: string): string[] {
  const notices = read(`${INSTALLED}/${bundle}/licenses.txt`);
  const bill: { components: { name: string }[] } = JSON.parse(
    read(`${INSTALLED}/${bundle}/sbom.cdx.json`),
  );
  const names = bill.components.map(({ name }) => name);
  for (const name of names) assert(notices.includes(`\n${name} `), `${name} has no notice.`);
  return names;
}

/** Checks the relative links in the installed manual. Anchors are checked separately, by `manual/links.test.ts`. */
function checkLinks(): void {
  const pages = filesUnder(inFolder(INSTALLED)).filter((path) => path.endsWith('.md'));
  const dead = pages.flatMap((page) => {
    const html = new MarkdownIt().render(read(`${INSTALLED}/${page}`));
    return Array.from(html.match(/(?<= (?:href|src)=")[^"#:]+(?=["#])/g) ?? [])
      .filter((target) => !existsSync(inFolder(INSTALLED, page, '..', target)))
      .map((target) => `${page}: ${target}`);
  });
  assert.deepEqual(dead, []);
}

function checkContents(): void {
  const installed = readdirSync(inFolder('node_modules')).filter((name) => !name.startsWith('.'));
  assert.deepEqual(installed, ['tikv-loom']);
  const page = packagesIn('dist');
  const node = packagesIn('lib');
  // Check one package of each kind: one from the page's script, one from a worker, and a font.
  for (const name of ['react', 'sorted-btree', '@fontsource/ibm-plex-mono'])
    assert(page.includes(name), `The page's licenses lack ${name}.`);
  assert(node.includes('sirv') && !page.includes('sirv'));
  assert(!node.includes('react') && !node.includes('vite'), node.join(', '));
}

/** Runs the Python example from playground.md against the installed package. */
async function checkPlayground(): Promise<void> {
  sh(`${CLIENT_PYTHON} -m venv python && python/bin/pip install --quiet tikv-client==0.0.4`);
  const loom = [inFolder('node_modules/.bin/loom')];
  await withPlayground(loom, { cwd: folder }, (address, readyAfterMs) => {
    const program = exampleFile('first.py').replace(MANUAL_ADDRESS, address);
    // Exit immediately, because the TiKV client can crash during Python's normal shutdown.
    writeFileSync(inFolder('first.py'), `${program}import os; os._exit(0)\n`);
    assert.match(sh('python/bin/python first.py'), /ann has 70/);
    console.log(`playground: ready after ${Math.round(readyAfterMs)} ms`);
  });
}

/** Films the README's script with the package installed in `place`. */
async function checkScriptFilm(source: string, place: string): Promise<void> {
  await check(`a film of the README’s script, from ${source}`, () => {
    writeFileSync(inFolder(place, 'story.loom'), readmeScript(read(`${INSTALLED}/README.md`)));
    sh(`cd ${place} && npx loom film story.loom --pace 4`);
    assert.match(read(`${place}/films/story.vtt`), /the writes go on/);
    assert(existsSync(inFolder(place, 'films/story.mp4')));
  });
}

async function checkDemos(): Promise<void> {
  await runPage('demos.md');
  await check('the film is in the working directory', () => {
    assert.match(read('films/transfer.vtt'), /Both keys are locked/);
    assert(existsSync(inFolder('films/transfer-pictures/00001.jpg')));
  });
  await check('a film of a schedule', () => {
    sh('npx loom film lost-update.film.mjs --pace 4');
    assert.match(read('films/lost-update.vtt'), /T2 fails, so nothing is lost/);
  });
  await checkScriptFilm('the tarball', '.');
  sh(`npm install @playwright/test@${pinned.playwright} @types/node@${pinned['@types/node']}`);
  await checkTypes('failover.spec.ts elect.spec.ts *.film.mjs', '--types node');
  await check('a demo in an ES module project with @playwright/test', () =>
    sh('npm pkg set type=module && npx playwright test elect'),
  );
}

const TYPED = `import 'tikv-loom/page';
import { clientOf, startInMemory, type RunAnswer, type Snapshot, type World } from 'tikv-loom';
const lab = await startInMemory({ cluster: { settings: { 'network.latency': 40 } } });
export const named: [World, RunAnswer, Snapshot] = [lab.state(), await lab.run(''), clientOf(lab).snapshot(1)];
export const hashes: string[] = [lab.hash(), await window.lab.hash()];
// @ts-expect-error
await startInMemory({ cluster: { settings: { 'no.such': 1 } } });
// @ts-expect-error
await window.lab.client.raw.put('n', 5);
`;

try {
  const packed = execFileSync('npm', ['pack', '--silent', '--json', '--pack-destination', folder], {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [{ size, unpackedSize, files }] = JSON.parse(packed.slice(packed.indexOf('[\n')));
  console.log(`tarball: ${size} bytes, ${unpackedSize} unpacked, ${files.length} files`);
  // The README's animation and the manual's pictures account for over a third of the size.
  await check('the tarball is small', () => assert(size < 10_000_000));
  sh('npm init --yes');
  if (isWholeMatrix) sh('npm install --prefix typescript-5 typescript@5.9.3');
  sh('npm install ./tikv-loom-*.tgz');

  await runPage('command-line.md');
  await check('nothing else is installed, and the licenses ship', checkContents);
  await check('every link in the README and the manual leads to a file that ships', checkLinks);
  await check('the copied site works under a path', async () => {
    const site = await serveFolder(inFolder('www'));
    await inPage(`${site.address}loom/`, '').finally(() => site.close());
  });
  await checkEntryPoints('the tarball', '.');
  await check('storms print the same on one thread and on several', () => {
    const storms = (jobs: number) =>
      sh(`npx loom storm --seeds 4 --seconds 2 --jobs ${jobs}`).replace(/ in [\d.]+ s/, '');
    assert.equal(storms(3), storms(1));
  });
  await check('a film without Playwright says what to install', () =>
    assert.match(sh('npx loom film nothing-is-lost', 1), /npm install --save-dev playwright/),
  );

  if (isWholeMatrix) await check('the Python programs run against the playground', checkPlayground);

  await runPage('library.md');
  writeFileSync(inFolder('typed.mts'), TYPED);
  await checkTypes('typed.mts conflict.mts', '');

  if (isWholeMatrix) await checkDemos();

  // Test a git install only in the full run, because npm has to build the package again for it.
  if (isWholeMatrix) {
    await check('a git URL installs', installFromGit);
    await checkEntryPoints('a git URL', 'from-git');
    await checkScriptFilm('a git URL', 'from-git');
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
reportChecks();
