// What those who listen are told of the newest lines: elections, commits, faults and answers always, the rest where there
// is time; the same thing done by several is one sentence. Pure.

import { paragraph, t } from '../../language/translate.ts';
import { clock, nodeName } from '../../projections/state/format.ts';
import { lineText, type Glyph, type Line } from '../../projections/topics/wording/line.ts';

/** Sentences in one announcement. */
const MOST = 6;

const ALWAYS: ReadonlySet<Glyph> = new Set<Glyph>([
  'fault',
  'bug',
  'leader',
  'answer',
  'refused',
  'undetermined',
]);
const OFTEN: ReadonlySet<Glyph> = new Set<Glyph>([
  'timer',
  'candidate',
  'vote-asked',
  'vote-yes',
  'vote-no',
  'commit',
  'conflict',
  'overdue',
  'heal',
  'start',
]);

const weightOf = ({ glyph }: Line): number => (ALWAYS.has(glyph) ? 2 : OFTEN.has(glyph) ? 1 : 0);

const isTold = (line: Line): boolean => line.glyph !== 'heartbeats' && line.family !== 'messages';

interface Sentence {
  readonly line: Line;
  /** Who did the same besides. */
  readonly also: string[];
}

const andAlso = (nodes: string, node: string): string => t('{nodes}, and {node}', { nodes, node });

/** Empty: there is nothing to say. */
export function announcement(lines: readonly Line[]): string {
  const all = folded(lines.filter(isTold));
  const kept = all
    .map((sentence, place) => ({ ...sentence, place, weight: weightOf(sentence.line) }))
    .toSorted((a, b) => b.weight - a.weight || b.place - a.place)
    .slice(0, MOST)
    .toSorted((a, b) => a.place - b.place);
  const left = all.length - kept.length;
  const sentences = kept.map(({ line, also }, i) => {
    const event = lineText(line);
    const said =
      also.length === 0
        ? t('{event}.', { event })
        : t('{event}, and so did {others}.', { event, others: also.reduce(andAlso) });
    return i === 0 ? t('{time} seconds: {said}', { time: clock(line.at), said }) : said;
  });
  if (left > 0)
    sentences.push(
      t('{left, plural, one {# more event} other {# more events}} in the event log.', { left }),
    );
  return paragraph(sentences);
}

function folded(lines: readonly Line[]): Sentence[] {
  const sentences: Sentence[] = [];
  const first = new Map<string, Sentence>();
  for (const line of lines) {
    const who = nodeName(line.nodes[0] ?? '');
    const rest = lineText(line).replace(who, '');
    const key = `${line.glyph} ${rest}`;
    const same = first.get(key);
    if (same === undefined || who === '') {
      const sentence = { line, also: [] };
      sentences.push(sentence);
      if (same === undefined) first.set(key, sentence);
    } else if (same.line.nodes[0] !== line.nodes[0]) same.also.push(who);
  }
  return sentences;
}
