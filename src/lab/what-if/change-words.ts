// Describes a “What if” change to a run, such as leaving out a command or issuing it at another time.

import { t } from '../../language/translate.ts';
import { capital, counted, duration } from '../../projections/state/format.ts';
import { brokenName } from '../../projections/topics/rules/mutation-words.ts';
import { firstFew } from '../../projections/topics/clients/request-words.ts';
import { stepInCommands, txnStepWords } from '../../projections/topics/clients/step-requests.ts';
import type { WhatIfActor, WhatIfWords } from '../../projections/topics/commands/words-table.ts';
import { actorName, AS_USER } from '../../projections/topics/wording/perspective.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import type { WhatIfChange, CommandChange } from '../verbs/verb.ts';
import { type RecordedAction, changedCommand, killStepOf } from './change.ts';
import { whatIfWords } from '../../projections/topics/commands/command-words.ts';
import { askingWords } from '../../projections/topics/commands/clients.ts';
import { linePrinterOf, type LinePrinter } from './recorded-lines.ts';

export interface ChangeWords {
  /** The change as a question, such as `What if you had not killed S1?` */
  readonly question: string;
  /** The name of the alternative run that the change produces, such as `Without the kill`. */
  readonly name: string;
  /** The first event that differs between the two histories, such as `you kill S1`. */
  readonly firstDifference: string;
  /** A short name for what is changed, such as `the kill`. */
  readonly noun: string;
}

export function changeWords(
  recording: Recording,
  change: WhatIfChange,
  perspective = AS_USER,
): ChangeWords {
  if (change.type === 'rule-off') {
    const name = brokenName(change.rule);
    return {
      question: t('What if the rule {name} were off?', { name }),
      name: t('Without the rule'),
      firstDifference: t('the rule is switched off'),
      noun: t('the change'),
    };
  }
  const timed = changedCommand(recording, change);
  const { command } = timed;
  const actor = actorName(perspective.actor);
  const { noun, does, done } = actionWords(timed, linePrinterOf(recording), {
    ...perspective,
    isYou: perspective.actor === 'you',
  });
  const firstDifference = t('{actor} {does}', { actor, does });
  if (change.type === 'remove') {
    const breaksRule = command.type === 'mutate' && command.on;
    const name = breaksRule ? t('With the rule') : t('Without {command}', { command: noun });
    const question = t('What if {actor} had not {done}?', { actor, done });
    return { noun, firstDifference, question, name };
  }
  const when = whenWords(timed, change);
  const name =
    change.type === 'step' && change.step === killStepOf(command)
      ? t('{command} as it was', { command: noun })
      : t('{command} {when}', { command: noun, when });
  const question = t('What if {actor} had {done} {when}?', { actor, done, when });
  return { noun, firstDifference, question, name: capital(name) };
}

/** Describes how far a command was moved, such as `two steps earlier` or `at the same time`. */
function whenWords(
  { at, command }: TimedCommand,
  change: Exclude<CommandChange, { type: 'remove' }>,
): string {
  if (change.type === 'move') {
    if (change.at === at) return t('at the same time');
    const time = duration(Math.abs(change.at - at));
    return change.at < at
      ? t('{time} earlier', { time })
      : t('{time} later (context: postponed)', { time });
  }
  const offset =
    COMMIT_STEPS.indexOf(change.step) - COMMIT_STEPS.indexOf(killStepOf(command) ?? change.step);
  if (offset === 0) return t('at the same step');
  const count = Math.abs(offset);
  const number = counted(count);
  return offset < 0
    ? t('{number} {count, plural, one {step} other {steps}} earlier', { number, count })
    : t('{number} {count, plural, one {step} other {steps}} later', { number, count });
}

function actionWords(
  { command, mainCommands, mark }: RecordedAction,
  print: LinePrinter,
  perspective: WhatIfActor,
): WhatIfWords {
  const { isYou } = perspective;
  const step = stepInCommands(mainCommands, mark?.step);
  if (step !== null) return askingWords(step.client, txnStepWords(step), isYou);
  // The stores that an action adds for more replicas are not worth naming.
  const tuning = mainCommands.find(({ type }) => type === 'tune');
  if (tuning === undefined && mainCommands.length > 1)
    return quoted(firstFew(mainCommands, 2, print), isYou);
  return whatIfWords(tuning ?? command, perspective) ?? quoted(print(command), isYou);
}

const quoted = (line: string, isYou: boolean): WhatIfWords => ({
  noun: t('the command'),
  does: t('{isYou, select, true {run} other {runs}} “{line}”', { isYou, line }),
  done: t('run “{line}” (context: past participle)', { line }),
});
