// Bundles one program into a folder, for `runEntry`:
//   node src/scripts/bundle-entry.mjs ENTRY FOLDER
import { bundleForNode } from './bundle.mjs';

const [entry = '', folder = ''] = process.argv.slice(2);
await bundleForNode([entry], folder);
