// Defines the controls that are specific to one view. Each view renders its own, and the palette lists the open view's.

import { t } from '../../../language/translate.ts';
import type { TransferToCompare } from '../../../lab/compare/compare.ts';
import { wordOf } from '../../../projections/topics/wording/console-word.ts';
import type { IconName } from '../../components/icon.tsx';
import { closeComparison, playAgain, useCompare } from '../../state/selection/compare-store.ts';
import {
  useMessagesView,
  type MessagesRequest,
  type Zoom,
} from '../../state/selection/messages-store.ts';
import { DESELECTED, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { viewNow } from '../../state/view/use-view.ts';
import { runLine } from '../tools.ts';
import type { Action } from './action.ts';
import { keysSwitch } from './keys-switch.ts';
import { raceSwitch } from './view-actions.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { ViewName } from '../../../projections/pictures/views/names.ts';

const viewControl = (action: Omit<Action, 'place' | 'section'>): Action => ({
  ...action,
  place: 'own',
  section: 'picture',
});

export const unfocusAction = (region: RegionId): Action =>
  viewControl({
    id: 'regions-unfocus',
    label: t('R{region} in focus', { region }),
    title: t('Take Region {region} out of focus', { region }),
    icon: 'close',
    run: () => setViewer({ region: null, ...DESELECTED }),
  });

const ZOOM_ICONS: Readonly<Record<Zoom, IconName>> = {
  earlier: 'left',
  later: 'right',
  out: 'zoom-out',
  in: 'zoom-in',
};

const sendToMessagesView = (request: MessagesRequest): void =>
  useMessagesView.setState({ request });

export function messagesZoom(): Record<Zoom, Action> {
  const name = t('Messages');
  const action = (zoom: Zoom, label: string, title: string): Action =>
    viewControl({
      id: `messages-${zoom}`,
      label,
      title,
      icon: ZOOM_ICONS[zoom],
      run: () => sendToMessagesView(zoom),
    });
  return {
    earlier: action('earlier', t('Earlier'), t('Look earlier in {name}', { name })),
    later: action('later', t('Later'), t('Look later in {name}', { name })),
    out: action('out', t('Zoom out'), t('Zoom out of {name}', { name })),
    in: action('in', t('Zoom in'), t('Zoom in on {name}', { name })),
  };
}

export const followAction = (): Action =>
  viewControl({
    id: 'messages-follow',
    label: t('Follow'),
    title: t('Let Messages follow the playhead, or hold still'),
    icon: 'play',
    run: () => sendToMessagesView('follow'),
  });

export const heartbeatsAction = (isOn: boolean): Action =>
  viewControl({
    id: 'messages-heartbeats',
    label: t('Heartbeats'),
    title: isOn ? t('Hide the heartbeats in Messages') : t('Draw the heartbeats in Messages'),
    icon: 'zigzag',
    isOn,
    run: () => useMessagesView.setState({ heartbeats: !isOn }),
  });

const subjectAction = (): Action =>
  viewControl({
    id: 'messages-subject',
    label: t('Narrow Messages to one operation, transaction or Region…'),
    icon: 'filter',
    run: () => sendToMessagesView('subject'),
  });

// Untranslated: it is a console line.
export const comparisonLine = ({ amount, from, to, kill }: TransferToCompare): string =>
  `compare move ${amount} ${wordOf(from)} ${wordOf(to)}${kill ? ' --kill' : ''}`;

export function comparisonActions(
  transfer: TransferToCompare,
): Record<'kill' | 'again' | 'close', Action> {
  const { kill } = transfer;
  const line = comparisonLine({ ...transfer, kill: !kill });
  return {
    kill: viewControl({
      id: 'compare-kill',
      label: kill ? t('Let c1 live') : t('Kill c1 in all three'),
      icon: kill ? 'heal' : 'kill',
      line,
      run: ({ session }) => void runLine(session, line),
    }),
    again: viewControl({
      id: 'compare-again',
      label: t('Play again'),
      title: t('Play the comparison again'),
      icon: 'restart',
      run: playAgain,
    }),
    close: viewControl({
      id: 'compare-close',
      label: t('Back to the cluster'),
      icon: 'close',
      run: closeComparison,
    }),
  };
}

export const leaveBankAction = (): Action =>
  viewControl({
    id: 'leave-bank',
    label: t('Leave the bank'),
    icon: 'close',
    run: () => setViewer({ pinned: [], view: null }),
  });

function actionsOfView(view: ViewName): Action[] {
  const { comparison } = useCompare.getState();
  const { region } = useViewer.getState();
  if (view === 'weave') return region === null ? [] : [unfocusAction(region)];
  if (view === 'spacetime')
    return [
      subjectAction(),
      heartbeatsAction(useMessagesView.getState().heartbeats),
      ...Object.values(messagesZoom()),
      followAction(),
    ];
  if (view !== 'compare' || comparison === null) return [];
  return Object.values(comparisonActions(comparison.transfer));
}

export function pictureActions(live: Live): Action[] {
  const view = viewNow(live);
  const { pinned } = useViewer.getState();
  return [
    ...actionsOfView(view),
    raceSwitch(view),
    ...keysSwitch(view),
    ...(pinned.length > 0 ? [leaveBankAction()] : []),
  ];
}
