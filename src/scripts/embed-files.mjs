// A Vite plugin that emits the files that keep an embed's download small: a page without the prerendered first screen,
// one file per built-in lesson, only the styles that the embed can use, and Brotli copies of its scripts and lessons.
// They are not listed in `files.json`, so the offline copy and the single-file build do not grow.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { brotliCompress } from 'node:zlib';
import { isDrawing, stylesFor, withImports, withoutFirstScreen } from './first-screen.mjs';
import { root } from './project.mjs';
import { isForEmbeds } from './page-parts.mjs';

/** @param {string} build the build's id @returns {import('vite').Plugin} */
export const embedFiles = (build) => ({
  name: 'embed-files',
  apply: (config, { command }) => command === 'build' && !config.build?.ssr,
  async writeBundle({ dir = '' }, bundle) {
    const scripts = withImports(bundle, isForEmbeds);
    /** @type {(suffix: string) => string} */
    const textOf = (suffix) => {
      const file = Object.values(bundle).find(({ fileName }) => fileName.endsWith(suffix));
      return file?.type === 'asset' ? String(file.source) : '';
    };
    /** @type {(name: string, text: string) => Promise<void>} */
    const compress = async (name, text) =>
      writeFileSync(join(dir, `${name}.br`), await promisify(brotliCompress)(text));
    /** @type {(name: string, suffix: string, text: string) => string} */
    const extract = (name, suffix, text) => {
      const path = `embed/${name}-${build.slice(0, 8)}.${suffix}`;
      writeFileSync(join(dir, path), text);
      return path;
    };
    mkdirSync(join(dir, 'embed'), { recursive: true });
    writeFileSync(join(dir, 'embed.html'), withoutFirstScreen(textOf('index.html')));
    // Scan the steps view's sources, not its chunk, which also has workbench code whose styles no embed needs.
    const steps = Object.values(bundle)
      .flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []))
      .filter((id) => /views[\\/]steps[\\/].*\.tsx$/.test(id));
    const uiCode = [
      ...scripts.filter(isDrawing).map(({ code }) => code),
      ...steps.map((id) => readFileSync(id, 'utf8')),
    ];
    const styles = stylesFor(textOf('.css'), uiCode.join()).toString();
    const compressing = Promise.all([
      compress(extract('styles', 'css', styles), styles),
      ...scripts.map(({ fileName, code }) => compress(fileName, code)),
    ]);
    const lessons = (await builtInScenes()).map((scene) => {
      const text = JSON.stringify(scene);
      return compress(extract(scene.id, 'json', text), text);
    });
    await Promise.all([compressing, ...lessons]);
  },
});

/** Parses the scenes at build time, so that an embed does not need the parser. */
async function builtInScenes() {
  /** @type {typeof import('../lessons/read-built-in.ts')} */
  const { readBuiltIn } = await importSource('lessons/read-built-in.ts');
  return readBuiltIn();
}

/** A computed URL keeps the module out of Vite's bundled configuration. @param {string} path relative to `src` */
const importSource = (path) => import(pathToFileURL(join(root, 'src', path)).href);
