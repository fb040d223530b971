// npm start: everything between a fresh clone and an open page. Installs what is missing, builds what has changed, and runs
// `loom serve`.
import { runEntry } from './bundle.mjs';

await runEntry('src/cli/loom.ts', ['serve', '--or-next', ...process.argv.slice(2)]);
