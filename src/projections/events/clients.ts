// Clients and their operations.

import type { NodeId } from '../../tikv/ids.ts';
import { writesUnlocked } from '../fold/fold-clients.ts';
import { operation } from '../facts/questions.ts';
import { commitMoment } from '../words/commit-step-words.ts';
import { fault, type EventLine } from '../words/event-line.ts';
import { duration, nodeName, plural } from '../state/format.ts';
import { strong, type Glyph, type Part } from '../words/line.ts';
import { setbackOf } from '../facts/setback.ts';
import { callErrorWords } from '../words/failure-words.ts';
import { endedLine } from '../words/outcome-words.ts';
import { requestWords } from '../words/request-words.ts';
import { answerWords, subjectOf } from '../words/wire-words.ts';
import { endedBy, fateOf, type Ending } from '../facts/wire.ts';
import { serves, type LinesTable, type Scene } from './table.ts';

const line = (
  client: NodeId,
  op: number,
  glyph: Glyph,
  ...pieces: (string | Part)[]
): EventLine => ({ glyph, family: 'clients', nodes: [client], op, pieces });

const GLYPHS = { ok: 'answer', failed: 'refused', undetermined: 'undetermined' } as const;

/** An outside request is not an operation, so its lines name none. */
function outsideEnd(event: Ending, { world, node, at }: Scene): EventLine | null {
  const asked = world.program?.open.find(({ op }) => op === event.op);
  if (asked === undefined) return null;
  const ended = endedBy(asked, event, at);
  const to = nodeName(asked.to);
  const words = answerWords(world, ended);
  const text =
    ended.answer === null
      ? `Your program’s ${asked.rpc} to ${to} failed: ${words}`
      : `${to} answered your program’s ${asked.rpc}: ${words}`;
  const isUnknown = ended.silence === 'timed-out';
  const glyph = fateOf(ended) === 'ok' ? 'answer' : isUnknown ? 'undetermined' : 'refused';
  return { glyph, family: 'clients', nodes: [node, asked.to], pieces: [text] };
}

export const clients = {
  'client/outside-sent': ({ to, rpc, message }, { node }) => {
    const what = `${rpc} ${subjectOf([message])}`.trim();
    const pieces = [`Your program sent ${what} to ${nodeName(to)}`];
    return { glyph: 'client', family: 'clients', nodes: [node, to], pieces };
  },
  'client/outside-answered': outsideEnd,
  'client/outside-unanswered': outsideEnd,
  'client/op-started': ({ op, request }, { node }) =>
    // A write that is buffered ends at once, and says so.
    request.type === 'txn-put' || request.type === 'txn-delete'
      ? null
      : line(node, op, 'client', `${nodeName(node)} asked to ${requestWords(request)}`),
  'client/routed': ({ op, to, attempt }, { node }) =>
    attempt === 1
      ? null
      : {
          ...line(node, op, 'client', `${nodeName(node)} sent another request to ${nodeName(to)}`),
          nodes: [node, to],
        },
  'client/backed-off': ({ op, waitMs, error }, { node }) => {
    const words = `${nodeName(node)} will retry in ${duration(waitMs * 1000)}`;
    return line(node, op, 'refused', `${words}: ${callErrorWords(error)}`);
  },
  'client/op-ended': ({ op, request, outcome }, { world, node }) => {
    const result = outcome.status === 'ok' ? outcome.result : null;
    // The transaction's own event has told it, with its timestamp.
    if (result?.type === 'begin' || (result?.type === 'commit' && result.commitTs !== null))
      return null;
    const isUnlocked = writesUnlocked(world, { client: node, request });
    const open = operation(world, op);
    const setback = open && setbackOf(world, open, outcome);
    const ended = { unseen: [], ...open, request, outcome, isUnlocked, setback };
    return line(node, op, GLYPHS[outcome.status], ...endedLine(nodeName(node), ended));
  },
  'client/trap-met': ({ op, step }, { node }) => ({
    op,
    ...fault([node], strong(`${nodeName(node)} lost its power`), ` ${commitMoment(step)}`),
  }),
  'client/load-ended': ({ operations }, scene) =>
    serves(scene, 'client', `ended its load after ${plural(operations, 'operation')}`),
} satisfies LinesTable<'client'>;
