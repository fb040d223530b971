// Runs plain-text console transcripts (testdata/*.txt), the golden files for all generated sentences. A line after `>` is
// sent to the console, and is followed by its output. `npx vitest run src/projections/conversations -u` regenerates the
// output. `cluster` starts a cluster with a seed and settings. `given` runs a console line and omits its events. `now`
// prints the page's current status texts: the narrator, the center of the ring picture, its chip, and the headline for
// all Regions. Delivered heartbeats are omitted, and so are lost messages until `show lost messages`.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { labOf } from '../testing/harness/drivers/lab-of.ts';
import { foldRecord } from './fold/fold.ts';
import { hasManyRegions } from './topics/cluster/selectors.ts';
import { listRecord, newEventList } from './explanations/events/event-list.ts';
import { clock } from './state/format.ts';
import { lineText } from './topics/wording/line.ts';
import { statusPhrase } from './topics/status/status-words.ts';
import { narrate } from './explanations/narrator/narrate.ts';
import { newWorld } from './state/world.ts';
import { namesIn } from '../scripts/listing.mjs';

const FOLDER = join(import.meta.dirname, 'testdata');

/** Distinguishes input lines and comments from output, which is indented. */
const isInput = (line: string) => !line.startsWith('  ');

class Conversation {
  readonly #world = newWorld();
  readonly #list = newEventList();
  #lab: Awaited<ReturnType<typeof labOf>> | null = null;
  #told = 0;
  #showsLost = false;

  async answer(line: string): Promise<string[]> {
    const [word = '', ...rest] = line.split(' ');
    const text = rest.join(' ');
    if (word === 'cluster') return this.#start(text);
    if (word === 'given') {
      const refused = (await this.#run(text)).filter((each) => each.startsWith('refused'));
      this.#news();
      return refused;
    }
    if (word === '>') return [...(await this.#run(text)), ...this.#news()];
    if (line === 'show lost messages') this.#showsLost = true;
    return line === 'now' ? this.#now() : [];
  }

  async #start(text: string): Promise<string[]> {
    const [, stores, clients, seed, given] = must(
      /^of (\d) stores and (\d) clients?, seed (\d+)(.*)$/.exec(text),
      'cluster of 3 stores and 1 client, seed 7, disk.fsync=20',
    );
    const settings = Object.fromEntries(
      (given ?? '')
        .split(', ')
        .filter((each) => each !== '')
        .map((each) => each.split('='))
        .map(([name, value]) => [name, Number(value)]),
    );
    const config = { stores: Number(stores), clients: Number(clients), settings };
    this.#lab = await labOf(Number(seed), config, (records) => {
      for (const record of records) {
        listRecord(this.#list, this.#world, record);
        foldRecord(this.#world, record);
      }
    });
    return [];
  }

  async #run(line: string): Promise<string[]> {
    const answer = await must(this.#lab, 'a cluster before the first line').run(line);
    if (!answer.ok) return [`refused: ${answer.reason}`];
    return answer.kind === 'text' ? answer.text.split('\n') : [];
  }

  /** Returns the events since the last call. */
  #news(): string[] {
    const { lines, dropped } = this.#list;
    const fresh = lines
      .slice(this.#told - dropped)
      .filter(({ glyph }) => glyph !== 'heartbeats' && (this.#showsLost || glyph !== 'lost'));
    this.#told = lines.length + dropped;
    return fresh.map((line) => {
      const region = hasManyRegions(this.#world) && line.region !== null ? `r${line.region} ` : '';
      return `${clock(line.at).padStart(7)}  ${region}${lineText(line)}`;
    });
  }

  #now(): string[] {
    const world = this.#world;
    const { at } = must(this.#lab, 'a cluster').world;
    const { what, then } = narrate(world, at);
    const guide = [what, then].filter((each) => each !== null);
    return [
      ...guide.map((words, i) => `${i === 0 ? 'guide:' : '      '} ${words}`),
      `chip:  ${statusPhrase(world, 1, at)}`,
    ];
  }
}

test.each(namesIn(FOLDER))('%s', async (name) => {
  const file = join(FOLDER, name);
  const conversation = new Conversation();
  const lines: string[] = [];
  for (const line of readFileSync(file, 'utf8').trimEnd().split('\n').filter(isInput)) {
    lines.push(line);
    const answers = await conversation.answer(line);
    lines.push(...answers.map((answer) => `  ${answer.replaceAll('\u00a0', ' ')}`.trimEnd()));
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(file);
});
