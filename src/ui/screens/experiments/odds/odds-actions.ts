// Handles the Odds screen's buttons: watch the run, watch a run with the opposite outcome, ask “What if,” and share.

import { experimentThreads } from '../../../../browser/page/experiment-threads.ts';
import { timeWords } from '../../../../experiments/odds/draw-words.ts';
import type { Odds } from '../../../../experiments/odds/odds.ts';
import type { Continuation } from '../../../../experiments/odds/work/continuations.ts';
import { readRecording, writeRecording } from '../../../../lab/recording/recording-format.ts';
import { t } from '../../../../language/translate.ts';
import type { Actor } from '../../../../projections/topics/wording/perspective.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { OddsRun } from '../../../actions/open-odds.ts';
import { openWhatIf } from '../../../actions/open-what-if.ts';
import { download } from '../../../actions/report-and-save.ts';
import { print } from '../../../navigation/address.ts';
import { isCurrent, useNavigation } from '../../../navigation/navigate.ts';
import type { RouteTo } from '../../../navigation/route.ts';
import { copy, offerFileInstead } from '../../../platform/copy.ts';
import { showFileProblem } from '../../../platform/notices.ts';
import { RECORDING_FILE } from '../../../actions/lesson/share.ts';
import { watchRun } from '../../../actions/lesson/watch-run.ts';
import { useScene } from '../../../state/lesson/scene-store.ts';
import { addressOf } from '../../../platform/public-address.ts';

export const watchFrom = (
  { survey }: Odds,
  actor: Actor,
  at: Micros,
  about: string,
): Promise<void> =>
  watchRun({ recording: survey.question.recording, name: t('This run'), about, actor, at });

export async function watchAlternative(other: Continuation, actor: Actor): Promise<void> {
  const { visit } = useNavigation.getState();
  const read = readRecording(await experimentThreads().work('continuation', other));
  if (!isCurrent(visit)) return;
  if (!read.ok) return showFileProblem(read.reason);
  const { at } = other.moment;
  const about = t(
    'This run is the same until {at}. Then it draws other numbers, and ends differently.',
    { at: timeWords(at) },
  );
  await watchRun({ recording: read.recording, name: t('The other way'), about, actor, at });
}

export async function askWhatIf(odds: Odds, actor: Actor): Promise<void> {
  const { at } = odds.survey.end;
  await watchFrom(odds, actor, at, t('This is the run whose odds you measured.'));
  const { live, watched } = useScene.getState();
  if (live !== null && watched !== null) openWhatIf(live.session, { at, world: live.source.live });
}

export function shareOdds({ outcome, link }: RouteTo<'odds'>, { recording, hash }: OddsRun): void {
  const save = (): void => download(writeRecording(recording, hash), RECORDING_FILE);
  if (link === undefined) return offerFileInstead(t('This run is too long for a link.'), save);
  void copy({
    text: addressOf(print({ screen: 'odds', outcome, link })),
    title: t('Link to these odds'),
    about: t('This link holds the run, and measures its odds again.'),
    link: { save },
  });
}
