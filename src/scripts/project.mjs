// Shared helpers for the scripts: the project's folder, its installed packages, and running their programs. This file
// imports only Node built-ins, so it works before anything is installed.
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The project's root folder. */
export const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');

/** The folder for files that the scripts can regenerate. */
export const cache = join(root, 'node_modules', '.cache', 'loom');

/** @param {string} path */
export const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));

/** Exits with a clear message if Node is too old for the tools. */
export function ensureNode() {
  if (Number.parseInt(process.versions.node) >= 26) return;
  console.error(`Loom needs Node 26 or newer; this is ${process.versions.node}.`);
  process.exit(1);
}

/** Installs the packages in the lockfile, unless they are all already installed at those versions. */
export async function ensureInstalled() {
  if (isInstalled()) return;
  console.log('Installing packages (npm ci) …');
  const npm = process.env['npm_execpath'];
  // Override the flags inherited from an enclosing `npm pack` or `npm install --global`, and do not run `prepare` again.
  const overrides = ['--include=dev', '--ignore-scripts', '--no-global', '--no-dry-run'];
  const args = ['ci', '--no-audit', '--no-fund', ...overrides];
  const code = npm?.endsWith('npm-cli.js')
    ? await run(process.execPath, [npm, ...args])
    : await run('npm', args, { shell: process.platform === 'win32' });
  if (code === 0) return;
  console.error('npm ci failed; what it says is above.');
  process.exit(1);
}

function isInstalled() {
  const installedPath = join(root, 'node_modules', '.package-lock.json');
  if (!existsSync(installedPath)) return false;
  const installed = readJson(installedPath).packages;
  const wanted = readJson(join(root, 'package-lock.json')).packages;
  return Object.entries(wanted).every(
    // Ignore optional packages, which are binaries for other platforms.
    ([path, meta]) => path === '' || meta.optional || installed[path]?.version === meta.version,
  );
}

/** @typedef {((text: string) => void) | undefined} Print Receives a program's output. Without it, stdio is inherited. */

/**
 * Runs a program in the project's folder, and returns its exit code.
 * @param {string} command
 * @param {string[]} args
 * @param {{ env?: Record<string, string>, shell?: boolean, print?: Print }} [options]
 * @returns {Promise<number>}
 */
export function run(command, args, { env = {}, shell = false, print } = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: root,
      stdio: print ? ['ignore', 'pipe', 'pipe'] : 'inherit',
      shell,
      env: { ...process.env, ...env },
    });
    if (print)
      for (const stream of [child.stdout, child.stderr])
        stream?.setEncoding('utf8').on('data', print);
    child.on('error', (error) => {
      console.error(`${command}: ${error.message}`);
      resolve(1);
    });
    child.on('close', (code) => resolve(code ?? 1));
  });
}

/**
 * Runs an installed package's executable, the same way on every system.
 * @param {string} name the package, which is also the program's name unless `program` is given
 * @param {string[]} args
 * @param {{ env?: Record<string, string>, program?: string, print?: Print }} [options]
 */
export function runTool(name, args, { env = {}, program = name, print } = {}) {
  const folder = join(root, 'node_modules', name);
  const { bin } = readJson(join(folder, 'package.json'));
  const file = typeof bin === 'string' ? bin : bin[program];
  return run(process.execPath, ['--min-semi-space-size=32', join(folder, file), ...args], {
    env,
    print,
  });
}

/**
 * Shows a program's output only if it fails.
 * @param {(print: Print) => Promise<number>} program
 * @returns {Promise<void>}
 */
export async function quietly(program) {
  let output = '';
  const code = await program((text) => (output += text));
  if (code !== 0) console.error(output.trimEnd());
}
