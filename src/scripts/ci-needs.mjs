// Installs the tools that a part of `.ci/run` needs, and checks for its external files. Exit code 77 means that the part
// should be skipped, and the last line of output gives the reason.
import { existsSync } from 'node:fs';
import { ensureInstalled } from './project.mjs';
import { ensureTool, TOOLS } from './system-tools.mjs';

const [file = '-', tools = '-'] = process.argv.slice(2);
if (file !== '-' && !existsSync(file)) skip('its outside files are absent');
await ensureInstalled();
for (const name of tools === '-' ? [] : tools.split(',')) {
  const tool = TOOLS[/** @type {keyof typeof TOOLS} */ (name)];
  const state = await ensureTool(tool);
  if (state === 'absent') skip(`this system lacks ${tool.title}`);
  if (state === 'failed') process.exit(1);
}

/** @param {string} reason @returns {never} */
function skip(reason) {
  console.log(`skipped: ${reason}`);
  process.exit(77);
}
