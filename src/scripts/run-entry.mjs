// Runs one of the project's TypeScript programs under Node, with the arguments that follow its path:
//   node src/scripts/run-entry.mjs src/cli/loom.ts --help
import { runEntry } from './bundle.mjs';

const [entry = '', ...args] = process.argv.slice(2);
await runEntry(entry, args);
