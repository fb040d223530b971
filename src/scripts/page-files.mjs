// A Vite plugin that adds public/, the service worker and the list of files for offline use to the built page.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './project.mjs';
import { filesUnder } from './listing.mjs';

/** @returns {import('vite').Plugin} */
export const pageFiles = () => ({
  name: 'page-files',
  apply: (config, { command }) => command === 'build' && !config.build?.ssr,
  buildStart() {
    const id = join(root, 'src', 'browser', 'page', 'service.worker.ts');
    this.emitFile({ type: 'chunk', id, fileName: 'service-worker.js' });
    const folder = join(root, 'public');
    for (const fileName of filesUnder(folder))
      this.emitFile({ type: 'asset', fileName, source: readFileSync(join(folder, fileName)) });
  },
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const names = Object.keys(bundle).filter((name) => /^assets\/.*(?<!\.map)$/.test(name));
      const files = JSON.stringify(['favicon.svg', 'licenses.txt', ...names.toSorted()]);
      this.emitFile({ type: 'asset', fileName: 'files.json', source: files });
    },
  },
});
