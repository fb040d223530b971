// Stores what a release promises to keep: its samples and its public names. `npm run release` runs this program.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import 'fake-indexeddb/auto';
import { must } from '../../base/assert.ts';
import { say } from '../../cli/program.ts';
import { pageGlobals } from '../harness/fakes/page-globals.ts';
import { openSamples } from './open-samples.ts';
import { publicNames } from './public-names.ts';
import { listedNames, NAMES_FILE, TESTDATA } from './testdata.ts';
import { writeSamples } from './write-samples.ts';

const listed = listedNames();
const names = await publicNames();
const gone = listed.filter((name) => !names.includes(name));
if (gone.length > 0) {
  process.stderr.write(`Restore these names, which ${NAMES_FILE} lists:\n${gone.join('\n')}\n`);
  process.exit(1);
}

// Newer versions of Node have some of these as getters, which cannot be assigned.
Object.defineProperties(globalThis, Object.getOwnPropertyDescriptors(pageGlobals()));
const samples = await writeSamples();
const expected = await openSamples(samples);

const folder = `${TESTDATA}/${must(process.argv[2], 'a version')}`;
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder);
for (const [name, text] of Object.entries(samples)) writeFileSync(`${folder}/${name}`, text);
writeFileSync(`${folder}/expected.json`, `${JSON.stringify(expected, null, 1)}\n`);
say(`Stored ${Object.keys(samples).length} samples in ${folder}.`);

writeFileSync(NAMES_FILE, `${names.join('\n')}\n`);
say(`Added ${names.length - listed.length} names to ${NAMES_FILE}.`);
