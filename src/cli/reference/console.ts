// Generates the manual's console command reference, from the same table as `help`.

import { MESSAGE_KINDS } from '../../lab/verbs/network.ts';
import { GROUPS, type NamedVerb } from '../../lab/console/all.ts';
import { blocks, codes, fenced, type ManualParts } from './markup.ts';

export const consoleParts = (): ManualParts => ({
  commands: blocks(
    ...GROUPS.flatMap(({ title, verbs }) => [`## ${title()}`, ...verbs.map(section)]),
  ),
  'message kinds': `${codes(MESSAGE_KINDS)}.`,
});

function section({ word, usage, what, aliases, before = [], example }: NamedVerb): string {
  const isObvious = before.length === 0 && example === word;
  return blocks(
    `### ${word}`,
    aliases.length === 0 ? what() : `${what()} Also: ${codes(aliases)}.`,
    fenced('text', usage.split(new RegExp(` \\| (?=${word} )`))),
    // The examples need a prepared cluster and a real message id, so they are run by help-examples.test.ts.
    isObvious
      ? ''
      : fenced('loom run-by=src/lab/console/help-examples.test.ts', [...before, example]),
  );
}
