// Parses a console line and executes it on a lab (a running cluster).

import { paragraph, t } from '../language/translate.ts';
import { TIME_MAX } from '../sim/recording.ts';
import { isInTransaction } from '../projections/explanations/actions/obstacles.ts';
import { readLine } from './console/console.ts';
import { refuseIfForbidden, runTry } from './try/run-try.ts';
import type { RunAnswer, StepAnswer } from './verbs/answers.ts';
import { runUndo } from './try/undo-action.ts';
import { helpText } from './console/all.ts';
import { lineRefused } from './verbs/refusals.ts';
import type { LineAction } from './verbs/verb.ts';
import type { LabCore } from './core/lab-core.ts';
import { linkToNow, linkToPast } from './core/create-link.ts';
import { beginSettle } from './core/settle.ts';
import { WITHIN } from './conditions/goal.ts';
import type { Micros } from '../tikv/ids.ts';
import { answered, type StartedCall } from './core/waits.ts';
import type { Allowance } from './commands/allowance.ts';
import { whyStartForbidden } from './console/forbidden.ts';
import { advice } from '../projections/topics/wording/advice.ts';
import { tuneOffer } from '../projections/explanations/actions/tune-offer.ts';
import type { Mark } from '../sim/mark.ts';
import type { Tuning } from '../tikv/tuning.ts';

/** Runs one console line (see client/page-api.ts for the result). A line that the challenge forbids has no effect. */
export const runLine = (lab: LabCore, line: string, allowance?: Allowance): Promise<RunAnswer> =>
  lab.waits.finish(() => beginLine(lab, line, allowance));

/** Runs a line from a scene's `setup`, and tags its commands so that the event narration and the lesson do not mention them. */
export async function runSetupLine(
  lab: LabCore,
  line: string,
  isOpening: boolean,
): Promise<RunAnswer> {
  const read = readLine(line, lab.names());
  if (!read.ok || read.action.type !== 'command') return lab.asHiddenWork(() => runLine(lab, line));
  const { command } = read.action;
  if (command.type === 'tune') return giveTuning(lab, command, isOpening);
  if (!isOpening) return lab.give(command, { mark: { role: 'setup' } });
  const isSample =
    command.type === 'request' &&
    command.request.type === 'put' &&
    lab.dialect.convertsSamples &&
    !isInTransaction(lab.world, command.client);
  return lab.give(command, { mark: { role: isSample ? 'sample' : 'setup', isOpening } });
}

/** Gives a scene's `tune` command as setup, after the commands that add the stores that it needs. */
async function giveTuning(lab: LabCore, tuning: Tuning, isOpening: boolean): Promise<RunAnswer> {
  const offer = tuneOffer(lab.world, tuning);
  if (!offer.ok) return lab.refuse('cannot-try', offer.reason);
  const mark: Mark = { role: 'setup', ...(isOpening && { isOpening }) };
  let answer: RunAnswer = { ok: true, kind: 'nothing', at: lab.now() };
  for (const command of offer.commands) if (answer.ok) answer = await lab.give(command, { mark });
  return answer;
}

export function beginLine(
  lab: LabCore,
  line: unknown,
  allowance?: Allowance,
): StartedCall<RunAnswer> | Promise<StartedCall<RunAnswer>> {
  if (typeof line !== 'string')
    return answered(
      lab.refuse('bad-line', t('A console line must be a string, such as `kill s1`.')),
    );
  const read = readLine(line, lab.names());
  if (!read.ok) {
    // If the challenge forbids this command anyway, report that instead of the syntax error.
    const ban = whyStartForbidden(line);
    return answered(
      ban === null ? { ...read, at: lab.now() } : lab.refuse('challenge-forbids', ban),
    );
  }
  const { action } = read;
  if (action.type === 'wait') return beginWait(lab, action);
  if (action.type === 'until') return lab.beginUntilLine(action);
  if (action.type === 'settle') return beginSettleLine(lab, action.within ?? WITHIN);
  if (action.type === 'step') return beginStep(lab, action);
  return runWithNotes(lab, action, read, allowance).then(answered);
}

type InstantAction = Exclude<LineAction, { type: 'wait' | 'until' | 'settle' | 'step' }>;

async function runWithNotes(
  lab: LabCore,
  action: InstantAction,
  { background }: ReturnType<typeof readLine> & { ok: true },
  allowance?: Allowance,
): Promise<RunAnswer> {
  const noteSource = action.type === 'command' && action.note;
  const note = typeof noteSource === 'function' ? await noteSource(lab.world) : noteSource;
  const answer = await runAction(lab, action, allowance);
  if (!answer.ok || answer.kind !== 'command') return answer;
  return { ...answer, ...(background && { background }), ...(note && { note }) };
}

async function runAction(
  lab: LabCore,
  action: InstantAction,
  allowance?: Allowance,
): Promise<RunAnswer> {
  const at = lab.now();
  switch (action.type) {
    case 'nothing':
      return { ok: true, kind: 'nothing', at };
    case 'help': {
      const look = { type: 'help', word: action.word } as const;
      return { ok: true, kind: 'text', text: helpText(action.word, lab.world), at, look };
    }
    case 'look': {
      const { world, journal: records, edition } = lab;
      const text = await action.tell({ world, records, edition });
      return { ok: true, kind: 'text', text, ...(action.look && { look: action.look }), at };
    }
    case 'why':
    case 'trace':
    case 'traffic':
    case 'figure':
    case 'inside':
    case 'compare':
    case 'what-if':
      return (await import('./explain/explain.ts')).runExplainAction(lab, action);
    case 'pace':
      return lab.isPaced
        ? { ok: true, kind: 'pace', pace: action.pace, at }
        : lab.refuse(
            'not-paced',
            t('Time does not run by itself here. Move it with wait or step.'),
          );
    case 'link': {
      const past = action.at;
      const link =
        past === null ? linkToNow(lab) : await linkToPast(lab, { at: past, records: null });
      if (!link.ok) return lineRefused(link, lab.now());
      const { fragment } = link;
      return { ok: true, kind: 'link', fragment, moment: link.at / 1000, at: lab.now() };
    }
    case 'try':
      return runTry(lab, action.request, allowance);
    case 'undo':
      return runUndo(lab, allowance);
    case 'histories': {
      const done = await lab.histories?.run(action.request);
      if (done === undefined)
        return lab.refuse('no-such-history', t('This cluster has only one history.'));
      if (!done.ok) return lineRefused(done, lab.now());
      return { ok: true, kind: 'text', text: done.text, at: lab.now() };
    }
    case 'command':
      // A typed `tune` is planned like a click on its control, which may add stores first.
      if (action.command.type === 'tune') return runTry(lab, action.command, allowance);
      return refuseIfForbidden(lab, allowance, [action.command]) ?? lab.give(action.command);
  }
}

const timeAnswer = (lab: LabCore, isCanceled: boolean): RunAnswer =>
  isCanceled
    ? lab.refuse('canceled', t('You stopped waiting.'))
    : { ok: true, kind: 'time', at: lab.now() };

function beginWait(
  lab: LabCore,
  { for: micros }: LineAction & { type: 'wait' },
): StartedCall<RunAnswer> {
  if (lab.conductor.now + micros <= TIME_MAX)
    return { type: 'duration', micros, answer: (isCanceled) => timeAnswer(lab, isCanceled) };
  const reason = t('A cluster can run for 300 days of virtual time. Continue in a new cluster.');
  return answered(lab.refuse('time-limit', reason));
}

async function beginSettleLine(lab: LabCore, within: Micros): Promise<StartedCall<RunAnswer>> {
  const { notSettledWords } = await import('../projections/explanations/narrator/unsettled.ts');
  return beginSettle(lab, { within }, (end) =>
    end === 'timed-out'
      ? lab.refuse(end, notSettledWords(lab.world, within))
      : timeAnswer(lab, end === 'canceled'),
  );
}

async function beginStep(
  lab: LabCore,
  { stopsBefore }: LineAction & { type: 'step' },
): Promise<StartedCall<RunAnswer>> {
  if (stopsBefore && lab.upstream !== null)
    return answered(
      lab.refuse('bad-line', t('This tab follows a playground’s clock. Leave out --before.')),
    );
  const moveClock = (): boolean => {
    const at = lab.conductor.nextAt();
    if (at !== null) lab.conductor.moveTo(at);
    return at !== null;
  };
  const answerOf = ({ moved }: StepAnswer, isCanceled: boolean): RunAnswer => {
    if (moved || isCanceled) return timeAnswer(lab, isCanceled);
    const reason = paragraph([
      t('Nothing can happen, because no node is running.'),
      advice('restart', t('Start one with: restart s1')),
    ]);
    return lab.refuse('nothing-runs', reason);
  };
  return lab.beginStep(answerOf, stopsBefore ? moveClock : undefined);
}
