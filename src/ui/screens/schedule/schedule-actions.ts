// Actions on the schedule screen: opening its run on the workbench, copying its link, and saving its recording.

import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { t } from '../../../language/translate.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { MODE_TITLES } from '../../../schedules/pictures/grid-words.ts';
import type { RunPictureArgs } from '../../../schedules/pictures/run-picture.ts';
import { isSetup } from '../../../sim/mark.ts';
import { RECORDING_FILE } from '../../actions/lesson/share.ts';
import { repeatedRecording, watchRun } from '../../actions/lesson/watch-run.ts';
import { askWhy } from '../../actions/open-why.ts';
import { download } from '../../actions/report-and-save.ts';
import type { ScheduleRoute } from '../../actions/schedule-address.ts';
import { showRule } from '../../actions/show-rule.ts';
import { answerAbout } from '../../actions/why-answer.ts';
import { print } from '../../navigation/address.ts';
import { copy } from '../../platform/copy.ts';
import { addressOf } from '../../platform/public-address.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';

const recordingOf = (args: RunPictureArgs): Promise<string> =>
  experimentThreads().work('scheduleRecording', args);

/** Opens the run on the workbench. With `about`, it also opens that operation's “Why?” explanation or its rule. */
export async function watchSchedule(
  args: RunPictureArgs,
  about?: { readonly op: number; readonly shows: 'why' | 'rule' },
): Promise<void> {
  const recording = await repeatedRecording(recordingOf(args));
  if (recording === null) return;
  const { schedule, mode } = args.plan;
  await watchRun({
    recording,
    name: t('This run'),
    title: MODE_TITLES[mode](),
    about: printSchedule(schedule),
    actor: 'experiment',
    at: about ? undefined : recording.commands.find((command) => !isSetup(command))?.at,
  });
  const { live, watched } = useScene.getState();
  if (live === null || watched === null) return;
  setViewer({ view: about ? 'steps' : null });
  if (about === undefined) return;
  const subject = { type: 'operation', op: about.op } as const;
  const main = about.shows === 'rule' ? answerAbout(live, subject).main : null;
  if (main) showRule(live, { decision: main.decision, sentence: main.heading }, document.body);
  else askWhy(live, subject);
}

export const scheduleLink = ({ source, typed, mode, crashes, crash }: ScheduleRoute): string =>
  addressOf(print({ screen: 'schedule', source, typed, mode, crashes, crash }));

export const copyScheduleLink = (route: ScheduleRoute, text: string): void =>
  void copy({
    text: scheduleLink(route),
    title: t('Link to this schedule'),
    about: t('This link opens the schedule in this order and mode.'),
    link: { save: () => download(`${text}\n`, 'schedule.txt', 'text/plain') },
  });

export const saveScheduleRun = async (args: RunPictureArgs): Promise<void> =>
  download(await recordingOf(args), RECORDING_FILE);
