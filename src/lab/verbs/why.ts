// Defines the console commands that explain a run (`why`, `trace` and `figure`), and parses what they ask about.

import { t } from '../../language/translate.ts';
import { FIGURE_NAMES } from '../../projections/pictures/views/names.ts';
import { parseNodeId } from '../../tikv/ids.ts';
import type { Args } from '../syntax/line-args.ts';
import { nodeOf } from '../syntax/console-names.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import type { WhySubject } from '../../projections/explanations/why/answer/subject.ts';
import type { TraceSubject } from '../../projections/explanations/why/explained-trace.ts';
import { anyNode, type Verb } from './verb.ts';

const INDEX_MAX = 999_999_999;
/** Workloads give their operations very large numbers. */
const OP_MAX = 999_999_999_999_999;

// Untranslated: this is the console’s syntax.
const WHY_USAGE =
  'why STORE [REGION] | vote STORE [REGION] | safe-ts STORE [REGION] | entry INDEX [REGION] | pd [REGION] | MEMBER | CLIENT | op N | read N | key KEY | txn NAME | REGION | traffic | link FROM TO | message ID | event N';

export const WHY_VERBS: readonly Verb[] = [
  {
    usage: WHY_USAGE,
    isFree: true,
    what: () =>
      t(
        'Explains why something is the way it is: the reason in one sentence, the rule that decided it, and the chain of reasons back to an action or to chance. By itself, it explains your newest operation. For a store that has just caught up, it says why log entries were enough, or why it needed a snapshot.',
      ),
    example: 'why s1 r1',
    read: (args) => ({ type: 'why', subject: args.done ? null : subjectOf(args) }),
  },
  {
    usage: 'trace op N | txn NAME',
    isFree: true,
    what: () =>
      t(
        'Shows where the time of an operation or a transaction went: each call, and within it the network, Raft, disks and waits.',
      ),
    example: 'trace op 1',
    before: ['put a 1'],
    read: (args) => ({ type: 'trace', subject: traceSubjectOf(args) }),
  },
  {
    usage: 'figure NAME [REGION]',
    isFree: true,
    what: () =>
      t('Describes one of the lessons’ figures for this cluster. The workbench also draws it.'),
    example: 'figure logs',
    read: (args) => ({
      type: 'figure',
      name: args.oneOf(FIGURE_NAMES, 'figure'),
      region: args.done ? null : args.region(),
    }),
  },
];

function traceSubjectOf(args: Args): TraceSubject {
  return args.oneOf(['op', 'txn'], 'op-or-txn') === 'op'
    ? { type: 'operation', op: args.count('operation-number', OP_MAX) }
    : { type: 'transaction', name: args.transaction() };
}

/** Parses an optional Region. Defaults to the one named earlier in the line, as in `leader of r2`, or else to r1. */
const optionalRegion = (args: Args): number => (args.done ? args.regionSoFar : args.region());

function subjectOf(args: Args): WhySubject {
  if (args.has('entry')) {
    const index = args.count('index', INDEX_MAX);
    return { type: 'entry', index, region: optionalRegion(args) };
  }
  if (args.has('op') || args.has('read'))
    return { type: 'operation', op: args.count('operation-number', OP_MAX) };
  if (args.has('vote')) {
    const store = args.node(['store'], 'store');
    return { type: 'vote', store, region: optionalRegion(args) };
  }
  if (args.has('pd')) return { type: 'route', region: optionalRegion(args) };
  if (args.has('txn')) return { type: 'transaction', name: args.transaction() };
  if (args.has('traffic')) return { type: 'traffic' };
  if (args.has('key')) return { type: 'key', key: args.key().bytes };
  // Treat these keywords as ordinary keys if no argument follows.
  const keyword = (['safe-ts', 'link', 'message', 'event'] as const).find((word) => args.has(word));
  if (keyword !== undefined && args.done) return { type: 'key', key: keyword };
  if (keyword === 'safe-ts')
    return { type: keyword, store: args.node(['store'], 'store'), region: optionalRegion(args) };
  if (keyword === 'link') return { type: keyword, from: anyNode(args), to: anyNode(args) };
  if (keyword === 'message') return { type: keyword, sent: args.message() };
  if (keyword === 'event') return { type: keyword, n: args.count('event-number', INDEX_MAX, 0) };
  // Do not check that the Region exists, because `why` can also explain one that is gone.
  if (/^r\d{1,9}$/.test(args.peek() ?? '')) {
    const { text } = args.take('region', { type: 'region' });
    return { type: 'region', region: Number(text.slice(1)) };
  }
  if (args.isWord('leader'))
    return { type: 'store', store: args.node(['store']), region: optionalRegion(args) };
  const token = args.take('subject', { type: 'subject' });
  const id =
    token.type === 'braces' ? nodeOf(token, ['store', 'client', 'pd'], args.names) : token.text;
  const kind = token.type === 'quoted' ? undefined : parseNodeId(id.toLowerCase())?.kind;
  if (kind === 'client') return { type: 'client', client: nodeOf(token, ['client'], args.names) };
  if (kind === 'store') {
    const store = nodeOf(token, ['store'], args.names);
    return { type: 'store', store, region: optionalRegion(args) };
  }
  if (kind === 'pd' && args.names.nodes.includes('pd2'))
    return { type: 'member', member: nodeOf(token, ['pd'], args.names) };
  if (kind === 'pd')
    throw new LineProblem(
      t('PD has only one member here, so it holds no elections. To ask about its routes: why pd'),
      token,
    );
  // More words after a key are usually a question in plain language, such as “why did S2 step down”.
  if (args.peek() !== null)
    throw new LineProblem(
      t('Ask about one thing, such as `why s1` or `why key ann`. All forms: {usage}', {
        usage: WHY_USAGE,
      }),
      args.take('subject'),
    );
  if (token.bytes === '' || /^(pd\d+|r\d+)$/i.test(token.text))
    throw new LineProblem(
      t(
        'Loom cannot explain `{word}`. Ask about one thing, such as: why s1, why entry 7, why key ann',
        { word: token.text },
      ),
      token,
    );
  return { type: 'key', key: token.bytes };
}
