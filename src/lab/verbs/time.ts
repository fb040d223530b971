// Defines the console commands that control time, undo, share and show help. They are not recorded, but the commands
// that `undo` issues are.

import { closestWord } from '../../base/closest-word.ts';
import { t } from '../../language/translate.ts';
import type { Micros } from '../../tikv/ids.ts';
import { WITHIN_MAX } from '../syntax/argument-limits.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import type { LineAction, Verb } from './verb.ts';

export const TIME_VERBS: readonly Verb[] = [
  {
    aliases: ['sleep'],
    usage: 'wait DURATION | wait until {EXPRESSION} [within DURATION]',
    isFree: true,
    what: () =>
      t(
        'Lets virtual time pass for a duration, or until an expression is true. Without within, it waits at most 30s.',
      ),
    example: "wait until {leader('r1')} within 10s",
    read: wait,
  },
  {
    usage: 'settle [within DURATION]',
    isFree: true,
    what: () =>
      t(
        'Lets time pass until every client is idle, held in a commit, or blocked by a lock. Without within, it waits at most 30s.',
      ),
    example: 'settle',
    before: ['put ann 43'],
    read: (args) => ({ type: 'settle', within: args.has('within') ? waitDuration(args) : null }),
  },
  {
    usage: 'step [--before]',
    isFree: true,
    what: () => t('Processes exactly one event. With --before, it only moves the clock there.'),
    example: 'step',
    read: (args) => ({ type: 'step', ...(args.flag('before') && { stopsBefore: true }) }),
  },
  {
    aliases: ['play'],
    usage: 'run',
    isFree: true,
    what: () => t('Lets time run. Only in the page.'),
    example: 'run',
    read: () => ({ type: 'pace', pace: { type: 'run' } }),
  },
  {
    usage: 'stop',
    isFree: true,
    what: () => t('Stops time. Only in the page.'),
    example: 'stop',
    read(args): LineAction {
      const node = args.peek() ?? '';
      if (args.names.nodes.includes(node))
        throw new LineProblem(
          t('`stop` stops time. To stop a node, use `kill {node}`.', { node }),
          args.place(),
        );
      return { type: 'pace', pace: { type: 'stop' } };
    },
  },
  {
    usage: 'speed DURATION|max',
    isFree: true,
    what: () => t('Sets how much virtual time passes in one real second. Only in the page.'),
    example: 'speed 250ms',
    read: speed,
  },
  {
    usage: 'share [at DURATION]',
    isFree: true,
    what: () =>
      t(
        'Makes a link to this moment or to a past one. It contains the seed, the cluster and every command up to then. A terminal prints the part from `#m=` on, which `loom run` accepts, and which you can append to the page’s address.',
      ),
    example: 'share',
    read: (args) => ({ type: 'link', at: args.has('at') ? args.duration() : null }),
  },
  {
    usage: 'undo',
    what: () =>
      t('Undoes the newest fault with the opposite command: restart after kill, mend after cut.'),
    example: 'undo',
    before: ['pause s1'],
    read: () => ({ type: 'undo' }),
  },
];

export const HELP: Verb = {
  aliases: ['?'],
  usage: 'help [WORD]',
  isFree: true,
  what: () => t('Lists all commands, or explains one.'),
  example: 'help partition',
  read: (args) => ({
    type: 'help',
    word: args.done ? null : args.take('command', { type: 'verb' }).text,
  }),
};

const SPEED_MIN = 1000;
const SPEED_MAX = 30_000_000;

function speed(args: Args): LineAction {
  if (args.has('max')) return { type: 'pace', pace: { type: 'speed', speed: 'max' } };
  const place = args.place();
  const micros = args.duration();
  if (micros < SPEED_MIN || micros > SPEED_MAX)
    throw new LineProblem(
      t('The speed must be 1ms to 30s of virtual time per real second, or max.'),
      place,
    );
  return { type: 'pace', pace: { type: 'speed', speed: micros } };
}

/** Parses a duration to wait, which may be at most one day. */
function waitDuration(args: Args): Micros {
  const place = args.place();
  const micros = args.duration();
  if (micros <= WITHIN_MAX) return micros;
  throw new LineProblem(t('You can wait at most one day at a time: 1440m.'), place);
}

// Untranslated: this is a console line.
const UNTIL = "wait until {leader('r1')}";

function wait(args: Args): LineAction {
  if (!args.has('until')) {
    const word = closestWord(args.peek() ?? '', ['until']);
    if (word !== null) throw new LineProblem(t('Did you mean `{word}`?', { word }), args.place());
    return { type: 'wait', for: waitDuration(args) };
  }
  const token = args.take('expression', { type: 'expression' });
  if (token.type !== 'braces')
    throw new LineProblem(t('Put the expression in braces: {example}', { example: UNTIL }), token);
  const within = args.has('within') ? waitDuration(args) : null;
  return { type: 'until', expression: token.text, from: token.from + 1, within };
}
