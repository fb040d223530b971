// The Odds screen (“When was it decided?”): the answer on the left, the outcome's probability over time on the right.

import { useEffect, type ReactNode } from 'react';
import { oddsAnswerOf, methodWords, oddsVerdictOf } from '../../../../experiments/odds/answer.ts';
import { drawSentence, timeWords } from '../../../../experiments/odds/draw-words.ts';
import { oppositeRun, type Odds } from '../../../../experiments/odds/odds.ts';
import { outcomeWords } from '../../../../experiments/odds/outcome-words.ts';
import { t } from '../../../../language/translate.ts';
import type { Actor } from '../../../../projections/topics/wording/perspective.ts';
import { BigButton } from '../../../components/big-button.tsx';
import { navigate, revisit, useNavigation } from '../../../navigation/navigate.ts';
import type { RouteTo } from '../../../navigation/route.ts';
import { reportFailure } from '../../../state/selection/viewer-store.ts';
import { ChartFrame, FootNote, Paragraphs, RunProgress } from '../frame/chart-frame.tsx';
import { askWhatIf, shareOdds, watchFrom, watchAlternative } from './odds-actions.ts';
import { OddsArea } from './odds-area.tsx';
import { startOdds, cancelOdds, measureOdds, useOdds, type OddsState } from './odds-store.ts';

function wordsOf(
  { stage, odds, problem }: OddsState,
  actor: Actor,
): { headline: string; words: ReactNode } {
  if (stage === 'done' && odds !== null) {
    const { headline, paragraphs } = oddsAnswerOf(odds, actor);
    return { headline, words: <Paragraphs of={paragraphs} /> };
  }
  if (stage === 'refused')
    return { headline: t('Loom cannot measure these odds.'), words: <p role="alert">{problem}</p> };
  if (stage === 'canceled')
    return {
      headline: t('The search has stopped.'),
      words: <p>{t('The chart shows the moments that were measured so far.')}</p>,
    };
  return {
    headline: t('When was it decided?'),
    words: (
      <p>
        {t(
          'Loom goes back to many moments of the run, and continues each with new random numbers. Where the odds jump, one random draw made the difference.',
        )}
      </p>
    ),
  };
}

export function OddsScreen({ route }: { readonly route: RouteTo<'odds'> }): ReactNode {
  const visit = useNavigation((navigation) => navigation.visit);
  const state = useOdds(visit);
  const { stage, run, odds, done, planned } = state;
  const { actor = 'you', from = null } = run ?? {};
  const finished = stage === 'done' ? odds : null;
  useEffect(() => startOdds(visit), [visit]);
  const back =
    from === null
      ? { words: t('Workbench'), go: () => navigate({ screen: 'bench' }) }
      : { words: t('Your run'), go: () => revisit(from) };
  const progress =
    planned === 0
      ? t('Starting the runs')
      : t('{done, number} of {planned, number} runs', { done, planned });
  return (
    <ChartFrame
      back={back}
      title={t('When was it decided?')}
      onShare={run === null ? undefined : () => shareOdds(route, run)}
      stage={stage}
      {...wordsOf(state, actor)}
      actions={
        <>
          {stage === 'running' && (
            <RunProgress
              done={done}
              total={Math.max(1, planned)}
              words={progress}
              onCancel={cancelOdds}
            />
          )}
          {stage === 'canceled' && (
            <BigButton isPrimary onClick={() => measureOdds(visit, route.outcome, odds)}>
              {t('Continue')}
            </BigButton>
          )}
          {finished !== null && <WatchButtons odds={finished} actor={actor} />}
          {from !== null && <BigButton onClick={back.go}>{t('Back to your run')}</BigButton>}
        </>
      }
      note={
        finished !== null && (
          <FootNote title={t('How Loom knows')}>
            <p>{methodWords(finished)}</p>
            {finished.survey.question.hash !== run?.hash && (
              <p>
                {t(
                  'This link does not replay exactly, so the run may differ from the one that was shared.',
                )}
              </p>
            )}
          </FootNote>
        )
      }
    >
      {run !== null && <OddsArea visit={visit} requested={route.outcome ?? ''} actor={actor} />}
    </ChartFrame>
  );
}

function WatchButtons({ odds, actor }: { readonly odds: Odds; readonly actor: Actor }): ReactNode {
  const { survey } = odds;
  const { outcome, recording } = survey.question;
  const verdict = oddsVerdictOf(odds);
  const other = oppositeRun(odds);
  return (
    <>
      {verdict.kind === 'step' && (
        <BigButton
          isPrimary
          icon="play"
          onClick={() =>
            void watchFrom(odds, actor, verdict.step.at, drawSentence(survey, verdict.step))
          }
        >
          {t('Watch from {at}', { at: timeWords(verdict.step.at) })}
        </BigButton>
      )}
      {other !== null && (
        <BigButton
          isPrimary={verdict.kind !== 'step'}
          onClick={() => void watchAlternative(other, actor).catch(reportFailure)}
        >
          {survey.happened ? outcomeWords(outcome).watchWithout : t('Watch a run where it happens')}
        </BigButton>
      )}
      {verdict.kind !== 'step' && recording.commands.length > 0 && (
        <BigButton
          isPrimary={other === null}
          icon="branch"
          onClick={() => void askWhatIf(odds, actor)}
        >
          {t('Ask “What if”')}
        </BigButton>
      )}
    </>
  );
}
