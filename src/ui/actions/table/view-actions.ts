// The actions that choose a view.

import { t } from '../../../language/translate.ts';
import { FIGURE_NAMES, type FigureName } from '../../../projections/figures/names.ts';
import { isKeyPicture } from '../../../scenes/scene-format.ts';
import type { IconName } from '../../components/icon.tsx';
import { setViewer, type StageView } from '../../state/selection/viewer-store.ts';
import { mapViewNow } from '../../state/view/use-view.ts';
import type { Action } from './action.ts';

interface ViewEntry {
  readonly view: StageView;
  readonly label: string;
  readonly title: string;
  readonly icon: IconName;
  /** Each view keeps the number that it had under its former name, so they are not in the order of the tabs. */
  readonly digit: number;
  readonly formerName: string;
}

const entries = (): ViewEntry[] => [
  {
    view: 'ring',
    label: t('One Region'),
    title: t('One Region: its replicas and their leader'),
    icon: 'stage',
    digit: 1,
    // Untranslated: only the English page had this name.
    formerName: 'Ring',
  },
  {
    view: 'weave',
    label: t('All Regions'),
    title: t('All Regions: which store holds which'),
    icon: 'panels',
    digit: 2,
    // Untranslated: only the English page had this name.
    formerName: 'Weave',
  },
  {
    view: 'map',
    label: t('Keys'),
    title: t('Keys: all of them in order, with their Regions'),
    icon: 'map',
    digit: 4,
    // Untranslated: only the English page had this name.
    formerName: 'Map',
  },
  {
    view: 'chronicle',
    label: t('Versions'),
    title: t('Versions: what each key held, and when'),
    icon: 'versions',
    digit: 3,
    // Untranslated: only the English page had this name.
    formerName: 'Chronicle',
  },
  {
    view: 'spacetime',
    label: t('Messages'),
    title: t('Messages: who sent what, and what came first'),
    icon: 'zigzag',
    digit: 5,
    // Untranslated: only the English page had this name.
    formerName: 'Space-time',
  },
];

const callsAction = (isOn: boolean): Action => ({
  id: 'view-calls',
  label: t('Calls'),
  title: t('Calls: what your program asked, and the requests behind it'),
  icon: 'console',
  place: 'views',
  section: 'views',
  shortcut: 'Alt 6',
  isOn,
  run: () => setViewer({ view: 'calls' }),
});

const FIGURE_WORDS: Readonly<Record<FigureName, () => readonly [label: string, title: string]>> = {
  logs: () => [t('Logs'), t('Figure: each replica’s log, and what is committed')],
  election: () => [t('Election'), t('Figure: the timers and votes of an election')],
  majority: () => [t('Majority'), t('Figure: who saved the last write, and who voted')],
  timestamps: () => [t('Timestamps'), t('Figure: the timestamps that PD gave out')],
  race: () => [t('Race'), t('Figure: transactions that want the same key')],
  merge: () => [t('Merge'), t('Figure: who serves each key in a merge or a split')],
};

function figureAction(name: FigureName, shown: StageView): Action {
  const [label, title] = FIGURE_WORDS[name]();
  return {
    id: `figure-${name}`,
    label,
    title,
    icon: 'book',
    place: 'panels',
    section: 'figures',
    heading: t('A figure from the lessons'),
    // Untranslated: it is a console line.
    line: `figure ${name}`,
    isOn: name === shown,
    run: () => setViewer({ view: name === shown ? null : name }),
  };
}

export const figureActions = (shown: StageView): Action[] =>
  FIGURE_NAMES.map((name) => figureAction(name, shown));

export const viewActions = (shown: StageView, hasCalls: boolean): Action[] => [
  ...entries().map(({ view, digit, formerName, ...words }): Action => ({
    ...words,
    id: `view-${view}`,
    place: 'views',
    section: 'views',
    shortcut: `Alt ${digit}`,
    keywords: [formerName],
    isOn: view === (isKeyPicture(shown) ? 'map' : shown),
    run: () => setViewer({ view: view === 'map' ? mapViewNow() : view }),
  })),
  ...(hasCalls ? [callsAction(shown === 'calls')] : []),
];
