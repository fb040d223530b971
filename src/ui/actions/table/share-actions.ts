// Defines the Share menu's actions, which copy, save or export the current run.

import { t } from '../../../language/translate.ts';
import { offersTeaching } from '../../navigation/page-meta.ts';
import type { Live } from '../../state/cluster/live.ts';
import { hasActions } from '../../state/cluster/world-queries.ts';
import { openDialog } from '../../state/selection/dialogs.ts';
import { saveRecording } from '../cluster-files.ts';
import { replayRun } from '../lesson/replay-run.ts';
import { share, unchangedLesson } from '../lesson/share.ts';
import { placed, type Action, type ActionDef } from './action.ts';

const loadSaveRun = () => import('../lesson/save-run.ts');

export const shareActions = (live: Live): Action[] => [
  ...placed('share', 'copy', {
    share: {
      label: t('Copy link'),
      icon: 'link',
      shortcut: 'C',
      hint: t('Copies a link to the moment on the screen.'),
      keywords: [t('Share this moment')],
      run: (current) => void share(current),
    },
    embed: {
      label: t('Copy embed code'),
      icon: 'stage',
      hint: t('Copies the HTML for a live figure in an article or a slide.'),
      keywords: [t('Share'), 'iframe', 'slides', 'article'],
      run: (current) => void share(current, 'embed'),
    },
    replay: {
      label: t('Replay'),
      title: t('Replay from the first action'),
      icon: 'previous',
      hint: t('Plays this run from its first action, as the readers of a link or an embed can.'),
      run: replayRun,
    },
  }),
  ...placed('share', 'save', {
    // Omit “Save as a lesson” from builds packaged for a class, which have no lesson editor or list of custom lessons.
    'save-lesson': offersTeaching() ? lessonEntry(live) : null,
    'save-demo': {
      label: t('Save as a Playwright demo'),
      icon: 'console',
      hint: t('Saves a test that repeats this run in a browser, up to the present.'),
      keywords: [t('Share'), t('Export')],
      run: (current) => void loadSaveRun().then(({ saveAsDemo }) => saveAsDemo(current)),
    },
  }),
  ...placed('share', 'files', {
    'save-recording': {
      label: t('Save the recording'),
      icon: 'download',
      hint: t('Saves this run as a file that Loom can open again.'),
      run: ({ session }) => void saveRecording(session),
    },
    export: {
      label: t('Export…'),
      icon: 'upload',
      hint: t('Saves a picture, a diagram or a trace for other programs.'),
      // Untranslated: these are file format names.
      keywords: ['SVG', 'Mermaid', 'Perfetto'],
      run: () => openDialog('export'),
    },
  }),
];

const lessonEntry = (live: Live): ActionDef => ({
  label: t('Save as a lesson'),
  icon: 'book',
  hint: t('Turns what you did, up to the moment on the screen, into the steps of a lesson.'),
  keywords: [t('Share'), t('Save what I did')],
  unavailable: whyNoLesson(live),
  run: (current) => void loadSaveRun().then(({ saveAsLesson }) => saveAsLesson(current)),
});

function whyNoLesson({ source }: Live): string | undefined {
  if (unchangedLesson() !== null)
    return t('This is already a lesson. To change it, copy or edit it under For teachers.');
  if (!hasActions(source.live))
    return t('A lesson is made of your actions. First do something, such as killing the leader.');
  return hasActions(source.world)
    ? undefined
    : t('This moment is before your first action. Choose a later one, or go back to now.');
}
