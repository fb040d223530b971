// Gets the tools that a part of `.ci/run` needs, and looks for its outside files. It exits with 77 to have the part skipped,
// and its last line then says why.
import { existsSync } from 'node:fs';
import { ensureInstalled } from './house.mjs';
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
