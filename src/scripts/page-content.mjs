// The generated modules and build constants that every bundle of the page needs, however it is split into files.
import { join } from 'node:path';
import { readJson, root } from './project.mjs';
import { languages } from './languages.mjs';
import { manualPictures } from './manual-pictures.mjs';
import { ruleCode } from './rule-code.mjs';
import { engineFingerprint, fingerprint } from './sources.mjs';

/** @returns {import('vite').PluginOption[]} */
export const contentPlugins = () => [languages(), manualPictures(), ruleCode()];

/** @returns {Record<string, string>} */
export const buildConstants = () => ({
  __VERSION__: JSON.stringify(readJson(join(root, 'package.json')).version),
  __BUILD_ID__: JSON.stringify(fingerprint()),
  __ENGINE_ID__: JSON.stringify(engineFingerprint()),
});
