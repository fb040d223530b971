// `npm start`: installs missing packages, rebuilds what has changed, and runs `loom serve`. It works on a fresh clone.
import { runEntry } from './bundle.mjs';

await runEntry('src/cli/loom.ts', ['serve', '--or-next', ...process.argv.slice(2)]);
