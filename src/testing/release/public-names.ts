// Lists every name that programs, scripts, lessons and links can use today. `promised-names.ts` says which of them they
// may rely on. Flags are taken from the parsers, because the help text could still mention a removed flag.

import { syncBuiltinESMExports } from 'node:module';
import util, { type ParseArgsConfig } from 'node:util';
import { ENCODING_OPTION } from '../../cli/encoding-option.ts';
import { SUBCOMMANDS, type Subcommand } from '../../cli/subcommands.ts';
import { expressionWords } from '../../lab/conditions/expression-words.ts';
import { VERBS, type NamedVerb } from '../../lab/console/all.ts';
import { namesOf } from '../../lab/console/completions.ts';
import { startInMemory } from '../../lab/in-memory/in-memory.ts';
import { Args } from '../../lab/syntax/line-args.ts';
import type { ConsoleNames } from '../../lab/syntax/console-names.ts';
import { LineProblem, readWords } from '../../lab/syntax/line-tokens.ts';
import { EndOfLine, type ArgSlot } from '../../lab/syntax/argument-slot.ts';
import { SETTINGS } from '../../tikv/config.ts';
import { ALL_RULES } from '../../tikv/node/all-rules.ts';
import { parseRoute, ROUTE_PARAMETERS } from '../../ui/navigation/address.ts';
import { contentNames } from './content-names.ts';
import { packageNames, parametersRead } from './source-names.ts';

export async function publicNames(): Promise<string[]> {
  const lab = await startInMemory();
  await lab.until("leader('r1') != null");
  const verbs = VERBS.flatMap((verb) => [...verb.aliases, ...formsOf(verb, namesOf(lab.world))]);
  const names = [
    ...packageNames(),
    ...verbs.map((form) => `console ${form}`),
    ...expressionWords(lab.world).map(({ text }) => `condition ${text.replace(/\(.*/, '')}`),
    ...Object.keys(SETTINGS).map((name) => `setting ${name}`),
    ...[...parametersRead(), ...handInParameters()].map((name) => `url ${name}`),
    `loom ${ENCODING_OPTION}`,
    ...editions(),
    ...contentNames(),
  ];
  for (const command of SUBCOMMANDS) {
    const flags = await flagsOf(command);
    names.push(`loom ${command.name}`, ...flags.map((flag) => `loom ${command.name} --${flag}`));
  }
  return [...new Set(names)].toSorted();
}

/**
 * Lists one string per edition (engine version), containing all its rule ids, so that adding a rule to a released edition
 * or removing one is detected.
 */
function editions(): string[] {
  return [...new Set(ALL_RULES.flatMap(({ edition }) => edition ?? []))].map((number) => {
    const ids = ALL_RULES.filter(({ edition }) => edition === number).map(({ id }) => id);
    return `edition ${number} ${ids.toSorted().join(' ')}`;
  });
}

/** Lists the URL parameters that the page forwards to the grader without reading them. */
function handInParameters(): string[] {
  return [...ROUTE_PARAMETERS].filter((name) => {
    const route = parseRoute(`?${name}#w=`);
    return route.screen === 'work' && route.query === name;
  });
}

/** Lists a subcommand's flags by running it and aborting as soon as it calls `parseArgs`. */
async function flagsOf({ main }: Subcommand): Promise<string[]> {
  const { parseArgs } = util;
  const flags: string[] = [];
  util.parseArgs = (config?: ParseArgsConfig): never => {
    flags.push(...Object.keys(config?.options ?? {}));
    throw new Error('Only the options are needed.');
  };
  syncBuiltinESMExports();
  await Promise.allSettled([(async () => main(['--no-such-flag']))()]);
  util.parseArgs = parseArgs;
  syncBuiltinESMExports();
  return flags;
}

/** Sample arguments of each type, used to get the parser past an argument to the rest of a console line. */
const SAMPLE_ARGUMENTS: Partial<Record<ArgSlot['type'], readonly string[]>> = {
  node: ['s1', 's2', 'c1'],
  region: ['r1'],
  key: ['a'],
  duration: ['1s'],
  share: ['1%'],
  free: ['1', 'a'],
  expression: ['{true}'],
  'message-kind': ['all'],
};

const ARGUMENTS_MAX = 4;

/**
 * Lists a console verb's forms: alone, and with each keyword or flag that it accepts. It probes the parser as
 * autocomplete does.
 */
function formsOf(verb: NamedVerb, names: ConsoleNames): string[] {
  const forms = [verb.word];
  const followed = new Set<string>();
  const visit = (words: readonly string[], room: number): void => {
    const wants = expectedAfter(verb, words.join(' '), names);
    for (const word of wants.flatMap(keywordsOf)) {
      // Explore each keyword only once per first argument, because flags can come in any order.
      const branch = `${words[0]} ${word}`;
      if (followed.has(branch)) continue;
      followed.add(branch);
      forms.push(`${verb.word} ${word}`);
      visit([...words, word], room);
    }
    if (room === 0) return;
    for (const filler of new Set(wants.flatMap(({ type }) => SAMPLE_ARGUMENTS[type] ?? [])))
      visit([...words, filler], room - 1);
  };
  visit([], ARGUMENTS_MAX);
  return forms;
}

/** Returns what the parser expects after this line. Unlike autocomplete, it also does so for lines that the parser rejects. */
function expectedAfter({ read, usage }: NamedVerb, line: string, names: ConsoleNames): ArgSlot[] {
  const wants: ArgSlot[] = [];
  try {
    read(new Args(readWords(line).tokens, { end: line.length, usage, names, wants }), 'c1');
  } catch (error) {
    if (!(error instanceof EndOfLine || error instanceof LineProblem)) throw error;
  }
  return wants;
}

function keywordsOf(want: ArgSlot): readonly string[] {
  if (want.type === 'option') return [`--${want.name}`];
  return want.type === 'words' ? want.words : [];
}
