// The table of `loom`'s subcommands. A new row appears in `loom --help` and works with `npm run lab --` too.

import { helpText, verbOf } from '../lab/console/all.ts';
import {
  ASSIGN_USAGE,
  checkAny,
  gradeAnything,
  printLink,
  SCORM_USAGE,
  writeScorm,
} from './course.ts';
import { usageError } from './exit-error.ts';
import { EXPERIMENT_USAGE, experimentCommand } from './experiment.ts';
import { FILM_USAGE, makeFilm } from './film.ts';
import { ODDS_USAGE, oddsCommand } from './odds.ts';
import { runProgram, say, type Main } from './program.ts';
import { PUZZLE_USAGE, puzzleCommand } from './puzzle.ts';
import { judgeAnswer, RULE_USAGE } from './rule.ts';
import { RUN_USAGE, runFile } from './run.ts';
import { runScene } from './scenes.ts';
import { SCHEDULE_USAGE, scheduleCommand } from './schedule.ts';
import { serve, SERVE_USAGE } from './serve.ts';
import { shrinkFile, SHRINK_USAGE } from './shrink.ts';
import { copySite, SITE_USAGE } from './site.ts';
import { runStorms, STORM_USAGE } from './storm.ts';
import { isJobThread, serveJobs } from './threads.ts';

export interface Subcommand {
  readonly name: string;
  /** The subcommand's line in `loom --help`. */
  readonly summary: string;
  /** The arguments and options, for `loom NAME --help`. */
  readonly usage: string;
  readonly main: Main;
}

export const SUBCOMMANDS: readonly Subcommand[] = [
  {
    name: 'serve',
    summary: 'Serves the page, and your script as a lesson, a talk and a live figure.',
    usage: SERVE_USAGE,
    main: serve,
  },
  {
    name: 'site',
    summary: 'Copies the page to a folder for any web server, or writes it as one file.',
    usage: SITE_USAGE,
    main: copySite,
  },
  {
    name: 'playground',
    summary: 'Runs a cluster for TiKV’s own clients, and a page that shows their requests.',
    usage: `loom playground [--port N] [--host H] [--stores N] [--pds N] [--seed N] [--set name=value]
                [--break RULE] [--script FILE] [--save FILE] [--gc-life-time TIME] [--no-page]
                [--api raw|txn] [--manual-time] [--in-order]

  --port N          PD’s port (2379); with 0, every port is a free one
  --host H          the address to listen on (127.0.0.1); TiKV’s protocol has no login here
  --stores N        the number of stores (3)
  --pds N           the number of PD’s members: 1, 3 or 5 (1)
  --seed N          uses another seed
  --set n=v         changes a setting, such as --set network.latency=20
  --break RULES     breaks rules on every node from the start, such as M03,raft/vote-log
  --script FILE     runs console lines from FILE once the cluster is ready; wait takes real time
  --api KIND        makes every plain console line mean raw keys, or transactional ones
  --manual-time     lets the script go on without waiting for elections, splits and the like
  --in-order        lets it wait although it says manual-time, or names edition 1 to 6
  --save FILE       writes a recording to FILE at the end, and earlier segments beside it
  --gc-life-time T  how long old versions stay readable (2m)
  --no-page         serves no page

  Standard input is the console. quit or Ctrl-C ends it, with exit code 0 if every safety check passed.`,
    // Load the playground lazily, because its gRPC dependency is large and no other command needs it.
    main: async (args) => (await import('./playground.ts')).runPlayground(args),
  },
  {
    name: 'run',
    summary: 'Runs a script, a recording or a link without a page.',
    usage: RUN_USAGE,
    main: runFile,
  },
  {
    name: 'scene',
    summary: 'Plays a script or a lesson step by step, or prints it as YAML.',
    usage: `loom scene NAME|FILE [--json|--yaml] [--save FILE]

  --json       prints the scene as canonical JSON instead
  --yaml       prints it as a lesson file to edit instead
  --save FILE  writes a recording of this run to FILE`,
    main: runScene,
  },
  {
    name: 'check',
    summary: 'Checks a script, or the steps, questions and challenge of a lesson.',
    usage: `loom check NAME|FILE…

  Every step must succeed, every question must have an answer, and the challenge’s solutions must
  solve it. Its wrong ways must not, and neither must doing nothing.

  For an assignment, each challenge’s solution must also work with many seeds. For an experiment,
  every run must reach the end, and the results must bear out its conclusions. For a puzzle, a
  search must find an order that breaks it, and a fix.`,
    main: checkAny,
  },
  {
    name: 'assign',
    summary: 'Checks an assignment, and prints its link for students.',
    usage: ASSIGN_USAGE,
    main: printLink,
  },
  {
    name: 'scorm',
    summary: 'Writes an assignment as a SCORM 1.2 package.',
    usage: SCORM_USAGE,
    main: writeScorm,
  },
  {
    name: 'grade',
    summary: 'Replays what students handed in, and prints a table as CSV.',
    usage: `loom grade CHALLENGE FOLDER [--out FILE]

  CHALLENGE  a built-in challenge, or a YAML file
  FOLDER     the links and files that students handed in; or one file, zip, table or mailbox
  --out      writes the table to a file for a spreadsheet, as the page saves it

loom grade ASSIGNMENT FOLDER [--roster FILE] [--out FILE] [--give FILE=STUDENT] [--return FILE]

  ASSIGNMENT  a YAML file that lists the tasks, a class file, or a plan such as raft-90
  --roster    the class: one name on each line, or a table. It works for a challenge too
  --out       writes the gradebook, with a row for each student
  --give      says whose one hand-in is, by email address, ID or name. May be given more than once
  --names     the roster’s columns with the names, by heading or number: --names First,Last
  --headings  yes or no: whether the roster’s first row has headings. A heading in --names means yes
  --return    writes the roster’s own table with the grades filled in, for your platform to import
  --into      the column that gets those grades, by heading or number
  --out-of    that column’s maximum grade, if the table does not have it
  --replace   replaces the grades in that column that differ from Loom’s`,
    main: gradeAnything,
  },
  {
    name: 'rule',
    summary: 'Judges your own version of a rule of Raft or of transactions.',
    usage: RULE_USAGE,
    main: judgeAnswer,
  },
  {
    name: 'schedule',
    summary: 'Plays a schedule of transactions, in one order or in all of them.',
    usage: SCHEDULE_USAGE,
    main: scheduleCommand,
  },
  {
    name: 'puzzle',
    summary: 'Shows a puzzle about transactions, and tries your answer to it.',
    usage: PUZZLE_USAGE,
    main: puzzleCommand,
  },
  {
    name: 'experiment',
    summary: 'Varies a setting over many runs, and measures each one.',
    usage: EXPERIMENT_USAGE,
    main: experimentCommand,
  },
  {
    name: 'storm',
    summary: 'Runs clusters under random faults, with every safety check.',
    usage: STORM_USAGE,
    main: runStorms,
  },
  {
    name: 'odds',
    summary: 'Finds the random draws that decided how a run ended.',
    usage: ODDS_USAGE,
    main: oddsCommand,
  },
  {
    name: 'shrink',
    summary: 'Shortens a run, and keeps its violation or a condition.',
    usage: SHRINK_USAGE,
    main: shrinkFile,
  },
  {
    name: 'film',
    summary: 'Records a script, a lesson or a demo as a video.',
    usage: FILM_USAGE,
    main: makeFilm,
  },
];

function overview(table: readonly Subcommand[]): string {
  const rows = table.map(({ name, summary }) => `  ${name.padEnd(12)}${summary}`);
  return `Loom runs a whole TiKV cluster in one browser tab, or on the command line.

loom COMMAND [OPTIONS]

${rows.join('\n')}

loom COMMAND --help   the options of one command
loom help [WORD]      the console commands that scripts use, or one of them
loom --version

If a file is not UTF-8, add --encoding NAME to the command, as in --encoding windows-1252.

In a checkout, write \`npm run lab --\` for \`loom\`.`;
}

const helpOf = ({ summary, usage }: Subcommand): string => `${summary}\n\n${usage}`;

/** Runs the subcommand that the command line names, and sets the exit code. */
export async function runLoom(table: readonly Subcommand[]): Promise<void> {
  if (isJobThread) return serveJobs();
  const [verb = 'help', ...args] = process.argv.slice(2);
  const named = (word: string) => table.find(({ name }) => name === word);
  const subcommand = named(verb);
  if (subcommand !== undefined) return runProgram(helpOf(subcommand), subcommand.main, args);
  return runProgram(overview(table), async () => {
    if (verb === '--version' || verb === '-v') return say(__VERSION__);
    if (verb !== 'help')
      throw usageError(
        `\`${verb}\` is not a command.${verbOf(verb) === null ? '' : ' It is a console word: put it in a script for `loom run`.'}\n\n${overview(table)}`,
      );
    const [word] = args;
    if (word === undefined) return say(`${overview(table)}\n\n${helpText(null)}`);
    // `loom help run` describes the console's `run` command, not the subcommand of the same name.
    const topic = word === 'run' ? undefined : named(word);
    say(topic === undefined ? helpText(word) : helpOf(topic));
  });
}
