// Writes the Odds screen's answer to “When was it decided?” The odds are estimated by rerunning the simulation from many
// points with new random numbers, so the text describes those samples and never claims certainty.

import { must } from '../../base/assert.ts';
import { paragraph, rich, t, type TextPart } from '../../language/translate.ts';
import { duration, nameIn, nodeName } from '../../projections/state/format.ts';
import { actorName, type Actor } from '../../projections/topics/wording/perspective.ts';
import { drawLabel, drawSentence, timeWords } from './draw-words.ts';
import {
  biggestStep,
  momentOf,
  oddsOf,
  samplesOf,
  settledPoint,
  type Odds,
  type OddsStep,
} from './odds.ts';
import { oddsWords, outcomeWords } from './outcome-words.ts';
import { firstToAsk, latenessOf, timeoutsAt, type Timeout } from './rivals.ts';
import type { RunScan } from './work/scan-run.ts';

export type OddsVerdict =
  | { readonly kind: 'step'; readonly step: OddsStep }
  /**
   * `gradual`: no single random draw clearly changed the odds. `no-chance`: every rerun had the original run's outcome.
   * `earlier`: like `no-chance`, but the search did not reach the start of the run, so chance may have mattered earlier.
   */
  | { readonly kind: 'no-chance' | 'earlier' | 'gradual' };

export function oddsVerdictOf(odds: Odds): OddsVerdict {
  const step = biggestStep(odds);
  if (step !== null) return { kind: 'step', step };
  if (settledPoint(odds) !== odds.points[0]) return { kind: 'gradual' };
  return { kind: odds.survey.question.first.records === 0 ? 'no-chance' : 'earlier' };
}

export interface OddsAnswer {
  readonly headline: string;
  readonly paragraphs: readonly (readonly TextPart[])[];
}

const plain = (text: string): TextPart[] => (text === '' ? [] : [{ text, tone: 'plain' }]);

const nounOf = ({ survey: scan }: Odds): string => outcomeWords(scan.question.outcome).noun;

function stepHeadline({ survey: scan }: Odds, step: OddsStep, actor: Actor): string {
  const { happened, question, shownAt, end } = scan;
  const at = timeWords(step.at);
  if (!happened) return t('It did not happen. The odds fell at {at}.', { at });
  const kill = question.recording.commands.findLast(
    (timed) =>
      timed.command.type === 'kill' && timed.at > step.at && timed.at <= (shownAt ?? end.at),
  );
  if (kill?.command.type === 'kill')
    return t('The odds jumped {time} before {actor} killed {node}.', {
      time: duration(kill.at - step.at),
      actor: actorName(actor),
      node: nameIn(scan, kill.command.node),
    });
  return shownAt !== null && shownAt > step.at
    ? t('The odds jumped {time} before it happened.', { time: duration(shownAt - step.at) })
    : t('The odds jumped at {at}.', { at });
}

/** Returns a sentence about the other draws of the same instant or, if there are none, a rival store's election timeout. */
function contextWords(scan: RunScan, step: OddsStep): string | null {
  const [, second, ...more] = step.draws;
  const [, rival] = timeoutsAt(scan, step);
  if (second !== undefined)
    return t(
      '{count, plural, one {Another draw of that instant may matter too} other {# other draws of that instant may matter too, such as this one}}: {label}.',
      { count: more.length + 1, label: drawLabel(scan, second) },
    );
  return rival === undefined
    ? null
    : t('{store} had drawn {ticks}.', { store: nodeName(rival.node), ticks: rival.ticks });
}

function raceWords(scan: RunScan, step: OddsStep): string | null {
  const lateness = latenessOf(scan, step);
  if (lateness !== null)
    return t('The receiver began to ask for votes {time} before the message arrived.', {
      time: duration(lateness),
    });
  const [drawn, rival] = timeoutsAt(scan, step);
  if (drawn === undefined) return null;
  return paragraph([
    t('A store keeps its timeout until the next election.'),
    scan.question.outcome.kind === 'split-vote'
      ? t('If several run out at almost the same time, the vote can split.')
      : t('The store whose timeout runs out first usually wins it.'),
    voteRequestWords(drawn, rival, firstToAsk(scan, step)),
  ]);
}

function voteRequestWords(drawn: Timeout, rival?: Timeout, first?: Timeout): string | null {
  const store = nodeName(drawn.node);
  if (drawn.askedAt === null)
    return first === undefined || first.askedAt === null || first.ticks >= drawn.ticks
      ? null
      : t(
          '{store}’s timeout was too long to get ahead of {first}, which asked for votes at {at}.',
          { store, first: nodeName(first.node), at: timeWords(first.askedAt) },
        );
  return rival === undefined || rival.askedAt === null
    ? t('{store} asked for votes at {at}.', { store, at: timeWords(drawn.askedAt) })
    : t('{store} and {rival} asked for votes {time} apart.', {
        store,
        rival: nodeName(rival.node),
        time: duration(Math.abs(drawn.askedAt - rival.askedAt)),
      });
}

function settledWords(odds: Odds): string | null {
  const settled = settledPoint(odds);
  if (settled === null) return null;
  return t(
    'From {at} on, {runs, plural, one {the one run} other {all # runs}} ended like this one.',
    { at: timeWords(momentOf(odds.survey, settled.index).at), runs: odds.runs },
  );
}

function stepAnswer(odds: Odds, step: OddsStep, actor: Actor): OddsAnswer {
  const { survey: scan } = odds;
  const change = rich(
    '{draws} The odds of {outcome} {happened, select, true {rose} other {fell}} from <strong>{before}</strong> to <strong>{after}</strong>.',
    {
      draws: paragraph([drawSentence(scan, step), contextWords(scan, step)]),
      outcome: nounOf(odds),
      happened: scan.happened,
      before: oddsWords(oddsOf(step.before)),
      after: oddsWords(oddsOf(step.after)),
    },
  );
  const rest = plain(paragraph([raceWords(scan, step), settledWords(odds)]));
  return { headline: stepHeadline(odds, step, actor), paragraphs: [change, rest] };
}

function gradualAnswer(odds: Odds): OddsAnswer {
  const first = must(odds.points[0], 'a point');
  return {
    headline: odds.survey.happened
      ? t('No single draw made a clear difference.')
      : t('It did not happen, and no single draw made a clear difference.'),
    paragraphs: [
      rich(
        'At {at}, the odds of {outcome} were <strong>{odds}</strong>. Loom found no draw that moved them far toward this run’s result. More runs can show smaller steps.',
        { at: timeWords(first.at), outcome: nounOf(odds), odds: oddsWords(oddsOf(first)) },
      ),
      plain(paragraph([settledWords(odds)])),
    ],
  };
}

const unanimousWords = ({ survey: scan, runs }: Odds): TextPart[] =>
  scan.happened
    ? rich(
        'From every moment that Loom tried, it happened in <strong>{runs, plural, one {the one run} other {all # runs}}</strong>.',
        { runs },
      )
    : rich(
        'From every moment that Loom tried, it happened in <strong>0 of {runs, plural, one {# run} other {# runs}}</strong>.',
        { runs },
      );

function noChanceAnswer(odds: Odds): OddsAnswer {
  const { happened, question } = odds.survey;
  const cause =
    question.recording.commands.length > 0
      ? t(
          'Look for the cause among the commands, which all runs share. “What if” replays the run without one of them.',
        )
      : t('Look for the cause in the cluster’s setup, which all runs share.');
  return {
    headline: happened
      ? t('Chance played no part in these runs.')
      : t('It did not happen in any run.'),
    paragraphs: [unanimousWords(odds), plain(cause)],
  };
}

const earlierAnswer = (odds: Odds): OddsAnswer => ({
  headline: t('Chance played no part after {at}.', {
    at: timeWords(odds.survey.question.first.at),
  }),
  paragraphs: [
    unanimousWords(odds),
    plain(
      t('An earlier draw or a command decided it. “What if” replays the run without a command.'),
    ),
  ],
});

export function oddsAnswerOf(odds: Odds, actor: Actor = 'you'): OddsAnswer {
  const verdict = oddsVerdictOf(odds);
  switch (verdict.kind) {
    case 'step':
      return stepAnswer(odds, verdict.step, actor);
    case 'gradual':
      return gradualAnswer(odds);
    case 'no-chance':
      return noChanceAnswer(odds);
    case 'earlier':
      return earlierAnswer(odds);
  }
}

/** Explains how the odds were measured, with caveats such as commands that some reruns had to skip. */
export function methodWords(odds: Odds): string {
  const { recording, first, outcome } = odds.survey.question;
  const samples = samplesOf(odds);
  const all = samples.flatMap(({ continued }) => continued);
  const skipped = all.filter(({ hasSkipped }) => hasSkipped).length;
  const unreadable = all.filter(({ holds }) => holds === null).length;
  const later = recording.commands.slice(first.commands).map(({ command }) => command.type);
  return paragraph([
    t(
      'Loom went back to {moments, plural, one {# moment} other {# moments}} of the run and continued each {runs, plural, one {once} other {# times}} with new random numbers.',
      { moments: samples.length, runs: odds.runs },
    ),
    odds.points.length > samples.length
      ? t('The other points repeat the one before, because nothing was drawn in between.')
      : null,
    first.records > 0
      ? t('The run is long, so the search began at {at}.', { at: timeWords(first.at) })
      : null,
    later.some((type) => type !== 'reseed')
      ? t('Later commands kept their times and targets.')
      : null,
    later.includes('reseed') ? t('A later reseed was left out.') : null,
    skipped > 0
      ? t(
          'In {skipped, number} of {all, number} runs, a command no longer applied and was skipped.',
          { skipped, all: all.length },
        )
      : null,
    unreadable > 0
      ? t(
          'In {unreadable, number} of {all, number} runs, the condition had an error and counted as false.',
          { unreadable, all: all.length },
        )
      : null,
    outcome.kind === 'failed-op' ? t('An unknown result counts as a failure.') : null,
  ]);
}
