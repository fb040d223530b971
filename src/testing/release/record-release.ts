// Stores a release's compatibility baseline: its samples and its public names. `npm run release` runs this program.

import 'fake-indexeddb/auto';
import { say } from '../../cli/program.ts';
import {
  folderProblem,
  NAMES_FILE,
  storeRelease,
  TESTDATA,
} from '../../scripts/release-folder.mjs';
import { pageGlobals } from '../harness/fakes/page-globals.ts';
import { openSamples } from './open-samples.ts';
import { publicNames } from './public-names.ts';
import { listedNames } from './testdata.ts';
import { writeSamples } from './write-samples.ts';

const version = process.argv.slice(2).join(' ');
const problem = folderProblem(version);
if (problem !== null) {
  process.stderr.write(`${problem}\n`);
  process.exit(2);
}

const listed = listedNames();
const names = await publicNames();
const gone = listed.filter((name) => !names.includes(name));
if (gone.length > 0) {
  process.stderr.write(`Restore these names, which ${NAMES_FILE} lists:\n${gone.join('\n')}\n`);
  process.exit(1);
}

// Use `defineProperties`, because Node defines some of these globals as getters, which cannot be assigned.
Object.defineProperties(globalThis, Object.getOwnPropertyDescriptors(pageGlobals()));
const samples = await writeSamples();
const expected = await openSamples(samples);

const files = { ...samples, 'expected.json': `${JSON.stringify(expected, null, 1)}\n` };
storeRelease(version, { files, names });
say(`Stored ${Object.keys(samples).length} samples in ${TESTDATA}/${version}.`);
say(`Added ${names.length - listed.length} names to ${NAMES_FILE}.`);
