// Stores a release's compatibility baseline: its samples and the names that it promises. `npm run release` runs this program.

import 'fake-indexeddb/auto';
import { say } from '../../cli/program.ts';
import { folderProblem, storeRelease, TESTDATA } from '../../scripts/release-folder.mjs';
import { pageGlobals } from '../harness/fakes/page-globals.ts';
import { openSamples } from './open-samples.ts';
import { brokenPromises, promisedAmong, retiredNames, usersManual } from './promised-names.ts';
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
const found = await publicNames();
const broken = brokenPromises(listed, found, retiredNames());
if (broken.length > 0) {
  process.stderr.write(`${broken.join('\n')}\n`);
  process.exit(1);
}

// Use `defineProperties`, because Node defines some of these globals as getters, which cannot be assigned.
Object.defineProperties(globalThis, Object.getOwnPropertyDescriptors(pageGlobals()));
const samples = await writeSamples();
const expected = await openSamples(samples);

const { stored, program } = promisedAmong(found, usersManual());
// A name stays promised after the manual stops showing it, until a release note retires it.
const names = {
  stored,
  program: found.filter((name) => program.includes(name) || listed.program.includes(name)),
};
const files = { ...samples, 'expected.json': `${JSON.stringify(expected, null, 1)}\n` };
storeRelease(version, { files, names });
say(`Stored ${Object.keys(samples).length} samples in ${TESTDATA}/${version}.`);
say(`Listed ${stored.length} stored names, and ${names.program.length} for programs.`);
