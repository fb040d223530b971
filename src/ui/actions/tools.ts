// The verbs behind buttons, keys and touches: each is a command, given to the session, and its line is said under the
// stage.

import type { Given, Session } from '../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { Look, Pace } from '../../lab/verbs/verb.ts';
import type { Command } from '../../sim/command.ts';
import { commandText } from '../../projections/commands/all.ts';
import { givenAlone } from '../../projections/commands/given.ts';
import { asSentence } from '../../projections/wording/line.ts';
import { givesAway, type Voice } from '../../projections/wording/voice.ts';
import { clock, type WithPds } from '../../projections/state/format.ts';
import { isCaseOpen, useScene } from '../world/scene-store.ts';
import { speedWords } from '../viewer/speed.ts';
import { showSnapshot } from '../viewer/chronicle-store.ts';
import { showComparison } from '../viewer/compare-store.ts';
import { logGiven, logLine } from './command-log.ts';
import { addressOf } from './page-link.ts';
import { select, setViewer, showStatus, type SaidLine } from '../viewer/viewer-store.ts';

/** The visitor's own voice, which must still keep a true story's secret. */
const ownVoice = (): Voice => ({ actor: 'you', isRuleSecret: isCaseOpen(useScene.getState()) });

async function lineOf(command: Command): Promise<string> {
  if (givesAway(command, ownVoice())) return command.type;
  const { printCommand } = await import('../../lab/commands/print-command.ts');
  return printCommand(command);
}

/** Gives a command, and lists it among the visitor's last commands. */
export async function giveLogged(session: Session, command: Command): Promise<Given> {
  const given = await session.give(command);
  await logGiven(session, lineOf(command), given);
  return given;
}

/** Gives a command and says its line, with what came of it. */
export async function act(session: Session, command: Command): Promise<void> {
  const given = await giveLogged(session, command);
  const line = await lineOf(command);
  setViewer({
    said: given.ok
      ? {
          line,
          answer: doneWords(command, session.state().cluster ?? undefined),
          refused: false,
          op: given.op,
        }
      : { line, answer: given.reason, refused: true, op: null },
  });
}

/** Gives commands in order, and says all their lines; the first that is refused ends it. */
export async function actAll(session: Session, commands: readonly Command[]): Promise<void> {
  const [only] = commands;
  if (commands.length === 1 && only !== undefined) return act(session, only);
  const lines: string[] = [];
  for (const command of commands) {
    const given = await giveLogged(session, command);
    lines.push(await lineOf(command));
    if (!given.ok) return showStatus(lines.join(' · '), given.reason, true);
  }
  if (commands.length === 0) return undefined;
  return showStatus(
    lines.join(' · '),
    `${commands.length} commands at ${clock(session.shownAt())}.`,
  );
}

/** `You killed S1.`, as the list of events begins; empty where only its consequences are told. */
export function doneWords(command: Command, cluster?: WithPds): string {
  const text = commandText(givenAlone(command, cluster), ownVoice());
  return text === null ? '' : asSentence(text);
}

/** Runs a console line as it was typed, and says what came of it. */
export async function runLine(
  session: Session,
  line: string,
): Promise<{ readonly said: SaidLine; readonly answer: RunAnswer }> {
  const answered = logLine(session, line);
  const answer = await withoutSecret(line, (await session.run(line)) as RunAnswer);
  const said = saidOf(line, answer);
  answered(answer, said.answer);
  if (answer.ok && answer.kind === 'text' && answer.look !== undefined) showLook(answer.look);
  setViewer({ said });
  return { said, answer };
}

async function withoutSecret(line: string, answer: RunAnswer): Promise<RunAnswer> {
  const scene = useScene.getState();
  if (scene.live === null || !isCaseOpen(scene)) return answer;
  const { keepSecret } = await import('./keep-secret.ts');
  return keepSecret(line, answer, scene.live.source.world);
}

/** What the page can show better than as text. */
function showLook(look: Look): void {
  if (look.type === 'versions') select({ type: 'key', key: look.key });
  if (look.type === 'snapshot') showSnapshot(look.timestamp);
  if (look.type === 'comparison') showComparison(look.comparison);
}

function saidOf(line: string, answer: RunAnswer): SaidLine {
  const plain = { line, refused: false, op: null };
  if (!answer.ok) return { ...plain, answer: answer.reason, refused: true };
  switch (answer.kind) {
    case 'command':
      return {
        line: answer.line,
        refused: false,
        op: answer.op,
        answer:
          `${answer.op === null ? 'Done' : 'Started'} at ${clock(answer.at * 1000)}. ${answer.note ?? ''}`.trim(),
      };
    case 'time':
      return { ...plain, answer: `The time is ${clock(answer.at * 1000)}\u00a0s.` };
    case 'text':
      return { ...plain, answer: answer.look === undefined ? answer.text : lookWords(answer) };
    case 'pace':
      return { ...plain, answer: paceWords(answer.pace) };
    case 'link':
      return {
        ...plain,
        answer: `This link opens the cluster at ${clock(answer.moment * 1000)}\u00a0s: ${addressOf(answer.fragment)}`,
      };
    case 'nothing':
      return { ...plain, answer: '' };
  }
}

function paceWords(pace: Pace): string {
  if (pace.type === 'run') return 'Time is running.';
  if (pace.type === 'stop') return 'Time is stopped.';
  return `Time runs at ${speedWords(pace.speed)}.`;
}

/** Versions have an inspector, and a snapshot has the Chronicle; the rest is said as it is. */
const lookWords = ({ text, look }: Extract<RunAnswer, { kind: 'text' }>): string =>
  look?.type === 'help' ? text : (text.split('\n')[0] ?? '').replace(/:$/, '.');
