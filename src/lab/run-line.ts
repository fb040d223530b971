// Reads a console line and carries it out on a lab.

import { t } from '../language/translate.ts';
import { TIME_MAX } from '../sim/recording.ts';
import { mapRegions } from '../projections/cluster/region-map.ts';
import { figureText } from '../projections/figures/figure-text.ts';
import { insideOf, insideText } from '../projections/inside/inside.ts';
import { irreversibleWords } from '../projections/commands/irreversible.ts';
import { newestUndo } from '../projections/fold/undo.ts';
import { traced, tracedText, type TraceSubject } from '../projections/why/traced.ts';
import { why, whyText } from '../projections/why/why.ts';
import { comparisonText } from './compare/compare-text.ts';
import { compareTransfer, type TransferToCompare } from './compare/compare.ts';
import { readLine } from './console/console.ts';
import { nothingToUndo } from './histories/history.ts';
import { lookInside } from './look-inside.ts';
import { runWish } from './run-wish.ts';
import type { RunAnswer } from './verbs/answers.ts';
import { printCommand } from './commands/print-command.ts';
import type { Read } from './recording/recording-format.ts';
import { withProgress } from './replay-progress.ts';
import { helpText } from './console/all.ts';
import { lineRefused } from './verbs/refusals.ts';
import type { Action, Change } from './verbs/verb.ts';
import { askedOf } from './why-asked.ts';
import { answerWhatIf } from './what-if/what-if.ts';
import type { LabCore } from './lab-core.ts';
import { linkToNow, linkToPast } from './links.ts';
import { newestSubject } from '../projections/trace/newest-subject.ts';

/** See client/page-api.ts for what it answers. */
export async function runLine(lab: LabCore, line: string): Promise<RunAnswer> {
  const read = readLine(line, lab.names(), lab.edition);
  if (!read.ok) return { ...read, at: lab.now() };
  const { action, background, warning } = read;
  const noted = action.type === 'command' && action.note;
  const note = typeof noted === 'function' ? noted(lab.world) : noted;
  const answer = await act(lab, action);
  if (!answer.ok || (answer.kind !== 'command' && answer.kind !== 'text')) return answer;
  const warned = { ...answer, ...(warning && { warning }) };
  if (warned.kind === 'text') return warned;
  return { ...warned, ...(background && { background }), ...(note && { note }) };
}

async function act(lab: LabCore, action: Action): Promise<RunAnswer> {
  const at = lab.now();
  switch (action.type) {
    case 'nothing':
      return { ok: true, kind: 'nothing', at };
    case 'help':
      return {
        ok: true,
        kind: 'text',
        text: helpText(action.word, lab.world),
        at,
        look: { type: 'help', word: action.word },
      };
    case 'look': {
      const text = action.tell({ world: lab.world, records: lab.journal, edition: lab.edition });
      return { ok: true, kind: 'text', text, ...(action.look && { look: action.look }), at };
    }
    case 'why': {
      const subject = action.subject ??
        newestSubject(lab.world, []) ?? { type: 'client', client: 'c1' };
      const answer = why(askedOf(lab.world, lab.journal, lab.conductor.now), subject);
      return { ok: true, kind: 'text', text: whyText(answer), look: { type: 'why', answer }, at };
    }
    case 'trace':
      return trace(lab, action.subject);
    case 'figure':
      return { ok: true, kind: 'text', text: figureAnswer(lab, action), look: action, at };
    case 'inside':
      return inside(lab, action);
    case 'compare':
      return compare(lab, action.transfer);
    case 'what-if':
      return whatIf(lab, action.change);
    case 'pace':
      return lab.isPaced
        ? { ok: true, kind: 'pace', pace: action.pace, at }
        : lab.refuse(
            'not-paced',
            t('Time does not run by itself here. Move it with wait or step.'),
          );
    case 'link': {
      const past = action.at;
      const made =
        past === null ? linkToNow(lab) : await linkToPast(lab, { at: past, records: null });
      if (!made.ok) return lineRefused(made, lab.now());
      const { fragment } = made;
      return { ok: true, kind: 'link', fragment, moment: made.at / 1000, at: lab.now() };
    }
    case 'step': {
      const { moved } = await lab.step();
      return moved
        ? { ok: true, kind: 'time', at: lab.now() }
        : lab.refuse(
            'nothing-runs',
            t('Nothing can happen, because no node is running. Start one with: restart s1'),
          );
    }
    case 'try':
      return runWish(lab, action.wish);
    case 'undo':
      return undo(lab);
    case 'histories': {
      const done = await lab.histories?.run(action.request);
      if (done === undefined)
        return lab.refuse('no-such-history', t('This cluster has only one history.'));
      return asText(lab, done);
    }
    case 'wait':
      if (lab.conductor.now + action.for > TIME_MAX)
        return lab.refuse(
          'time-limit',
          t('A cluster can run for 300 days of virtual time. Continue in a new cluster.'),
        );
      await lab.pass(action.for);
      return { ok: true, kind: 'time', at: lab.now() };
    case 'until':
      return lab.runUntil(action);
    case 'command':
      return lab.give(action.command);
  }
}

function trace(lab: LabCore, subject: TraceSubject): RunAnswer {
  const at = lab.now();
  const found = traced(askedOf(lab.world, lab.journal, lab.conductor.now), subject);
  if (found !== null)
    return {
      ok: true,
      kind: 'text',
      text: tracedText(found),
      look: { type: 'trace', subject, ...found },
      at,
    };
  const text =
    subject.type === 'operation'
      ? t('Operation {op} is unknown. It never existed, or it is too old to be kept.', {
          op: subject.op,
        })
      : t('Transaction {txn} is unknown. It never began, or it is too old to be kept.', {
          txn: subject.name,
        });
  return { ok: true, kind: 'text', text, at };
}

function figureAnswer(lab: LabCore, { name, region }: Action & { type: 'figure' }): string {
  const ask = { region: region ?? mapRegions(lab.world)[0]?.id ?? 1, show: [], highlight: [] };
  return figureText(name, lab.figureRun(), ask, false).join('\n');
}

async function inside(lab: LabCore, action: Action & { type: 'inside' }): Promise<RunAnswer> {
  const { world } = lab;
  const held = mapRegions(world).find(({ id }) => world.replicas[action.store]?.[id]);
  const look = { ...action, region: action.region ?? held?.id ?? 1 };
  const text = insideText(insideOf(world, await lookInside(lab, look)));
  return { ok: true, kind: 'text', text, look, at: lab.now() };
}

async function compare(lab: LabCore, transfer: TransferToCompare): Promise<RunAnswer> {
  const comparison = await compareTransfer(lab.world.settings, transfer);
  if (typeof comparison === 'string') return lab.refuse('cannot-compare', comparison);
  const look = { type: 'comparison', comparison } as const;
  return { ok: true, kind: 'text', text: comparisonText(comparison), look, at: lab.now() };
}

async function whatIf(lab: LabCore, change: Change | null): Promise<RunAnswer> {
  const of = lab.conductor.now;
  const answer = await withProgress(lab.watcher(), (report) =>
    answerWhatIf(lab.conductor.recording(), change, (share) =>
      report({ done: share * of, of, comparing: true }),
    ),
  );
  if (answer === null) return lab.refuse('canceled', t('You stopped waiting for the comparison.'));
  return asText(lab, answer);
}

function asText(lab: LabCore, done: Read<{ readonly text: string }>): RunAnswer {
  const at = lab.now();
  return done.ok ? { ok: true, kind: 'text', text: done.text, at } : lineRefused(done, at);
}

/** Gives the commands that undo the newest fault, one after the other. */
async function undo(lab: LabCore): Promise<RunAnswer> {
  const step = newestUndo(lab.world);
  if (step === null) return lineRefused(nothingToUndo(), lab.now());
  if (step.why !== null) return lab.refuse('cannot-undo', irreversibleWords(step.why, lab.world));
  const back = step.back.slice(step.done);
  for (const command of back) {
    const given = await lab.give(command);
    if (!given.ok) return given;
  }
  const undone = t('Undone: {line}', { line: printCommand(step.command) });
  const text = `${undone}\n${back.map(printCommand).join('\n')}`;
  return { ok: true, kind: 'text', text, at: lab.now() };
}
