// Sends commands to the session on behalf of buttons, keys and touches. The narration panel already reports every
// accepted command, so this file shows only rejections and other responses.

import type { Session } from '../../browser/protocol/session-types.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { QueryResult, Pace } from '../../lab/verbs/verb.ts';
import { paragraph, t } from '../../language/translate.ts';
import { asSentence } from '../../projections/topics/wording/line.ts';
import { clock, shortClock } from '../../projections/state/format.ts';
import { isCaseOpen, useScene } from '../state/lesson/scene-store.ts';
import { secondWords } from '../state/selection/speed-words.ts';
import { showRead } from './show-read.ts';
import { showComparison } from '../state/selection/compare-store.ts';
import { openTrace } from './open-trace.ts';
import { lookAtRows, lookInside } from './open-inside.ts';
import { selectionCloser } from './close-selection.ts';
import { logLine } from './command-log.ts';
import { setViewer, showAnswer, type ConsoleResult } from '../state/selection/viewer-store.ts';
import { lengthInLetters } from '../../language/text-width.ts';
import { routeNow } from '../navigation/navigate.ts';
import { isOnBench } from '../navigation/route.ts';
import { addressOf } from '../platform/public-address.ts';

export { act, actAll, issueLogged } from './act.ts';

export interface LineOptions {
  readonly keepsSelection?: boolean;
  /** Suppresses the notice, because the caller displays the response itself. */
  readonly showsAnswer?: boolean;
}

/** Runs a line as if it had been typed into the console, and shows the result. */
export async function runLine(
  session: Session,
  line: string,
  { keepsSelection = false, showsAnswer = false }: LineOptions = {},
): Promise<{ readonly consoleResult: ConsoleResult; readonly answer: RunAnswer }> {
  const closeSelection = selectionCloser();
  const completeLogEntry = logLine(session, line);
  const answer = await withoutSecret(line, (await session.run(line)) as RunAnswer);
  const consoleResult = { ...consoleResultOf(line, answer), ...(await recheckOf(line, answer)) };
  completeLogEntry(answer, consoleResult.answer);
  if (answer.ok && answer.kind === 'command' && !keepsSelection) closeSelection(answer.command);
  if (answer.ok && answer.kind === 'text' && answer.look !== undefined) illustrate(answer.look);
  setViewer({ consoleResult });
  if (!showsAnswer && needsNotice(answer, consoleResult))
    showAnswer(consoleResult.answer, consoleResult.refused, consoleResult.holds);
  return { consoleResult, answer };
}

/** Lets a refusal stay for exactly as long as its reason applies. */
async function recheckOf(line: string, answer: RunAnswer): Promise<Pick<ConsoleResult, 'holds'>> {
  if (answer.ok) return {};
  const { isStillRefused } = await import('./still-refused.ts');
  return { holds: (world) => isStillRefused(world, line, answer.reason) };
}

/** The maximum length of a console answer that is shown as a notice. Longer ones appear only in the command palette. */
const NOTICE_LENGTH_MAX = 200;

function needsNotice(answer: RunAnswer, consoleResult: ConsoleResult): boolean {
  if (!answer.ok) return true;
  // The command has opened a figure whose caption already gives the answer, so a notice would be redundant.
  if (answer.kind === 'text' && answer.look?.type === 'figure' && isOnBench(routeNow()))
    return false;
  return (
    (answer.kind === 'text' || answer.kind === 'link') &&
    lengthInLetters(consoleResult.answer) <= NOTICE_LENGTH_MAX &&
    !consoleResult.answer.includes('\n')
  );
}

async function withoutSecret(line: string, answer: RunAnswer): Promise<RunAnswer> {
  const scene = useScene.getState();
  if (scene.live === null || !isCaseOpen(scene)) return answer;
  const { hideSecretRule } = await import('./hide-secret-rule.ts');
  return hideSecretRule(line, answer, scene.live.source.world);
}

/** Opens the view that illustrates a console answer, as described by the answer's `look` field. */
function illustrate(result: QueryResult): void {
  if (result.type === 'versions' && isOnBench(routeNow()))
    lookAtRows({ type: 'key', key: result.key });
  if (result.type === 'inside') lookInside({ store: result.store, region: result.region });
  if (result.type === 'figure' && isOnBench(routeNow()))
    setViewer({ view: result.name, ...(result.region !== null && { region: result.region }) });
  if (result.type === 'snapshot') showRead({ timestamp: result.timestamp });
  if (result.type === 'trace' && isOnBench(routeNow())) openTrace(result.subject);
  if (result.type === 'comparison') showComparison(result.comparison);
}

const consoleResultOf = (line: string, answer: RunAnswer): ConsoleResult => ({
  line: answer.ok && answer.kind === 'command' ? answer.line : line,
  answer: answerWords(answer),
  refused: !answer.ok,
});

function answerWords(answer: RunAnswer): string {
  if (!answer.ok && answer.kind === 'cannot-try') {
    // Include the time, because the console keeps the answer after the reason no longer applies.
    const when = t('Not possible at {time}\u00a0s.', { time: shortClock(answer.at * 1000) });
    return paragraph([when, answer.reason]);
  }
  if (!answer.ok) return answer.reason;
  switch (answer.kind) {
    case 'command':
      return paragraph([
        answer.op === null
          ? t('Done at {time}\u00a0s.', { time: clock(answer.at * 1000) })
          : t('Started at {time}\u00a0s.', { time: clock(answer.at * 1000) }),
        answer.note ?? null,
      ]);
    case 'time':
      return t('The time is {time}\u00a0s.', { time: clock(answer.at * 1000) });
    case 'text':
      return answer.look === undefined ? answer.text : shortAnswer(answer);
    case 'pace':
      return paceWords(answer.pace);
    case 'link':
      return t('This link opens the cluster at {time}\u00a0s: {address}', {
        time: clock(answer.moment * 1000),
        address: addressOf(answer.fragment),
      });
    case 'nothing':
      return '';
  }
}

function paceWords(pace: Pace): string {
  if (pace.type === 'run') return t('Time is running.');
  if (pace.type === 'stop') return t('Time is stopped.');
  return asSentence(secondWords(pace.speed));
}

/** Shortens an answer to its first line, because a view shows the details. Help text is kept whole. */
const shortAnswer = ({ text, look }: Extract<RunAnswer, { kind: 'text' }>): string =>
  look?.type === 'help' ? text : (text.split('\n')[0] ?? '').replace(/:$/, '.');

/** Runs console lines in order, and stops at the first that is refused. If all succeed, it lets time run. */
export async function runLinesAndPlay(session: Session, lines: readonly string[]): Promise<void> {
  for (const line of lines) if (!(await runLine(session, line)).answer.ok) return;
  session.play();
}
