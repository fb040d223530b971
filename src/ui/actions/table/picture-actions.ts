// The controls that belong to one view. Each view draws its own from here, and the palette lists those of the open view.

import { t } from '../../../language/translate.ts';
import type { TransferToCompare } from '../../../lab/compare/compare.ts';
import { wordOf } from '../../../projections/topics/wording/line-word.ts';
import { shown } from '../../../projections/state/format.ts';
import type { IconName } from '../../components/icon.tsx';
import { setVersions, useVersions, type Zoom } from '../../state/selection/versions-store.ts';
import { closeComparison, playAgain, useCompare } from '../../state/selection/compare-store.ts';
import { useMessagesView, type MessagesRequest } from '../../state/selection/messages-store.ts';
import { select, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { viewNow } from '../../state/view/use-view.ts';
import { runLine } from '../tools.ts';
import { inMore, type Action } from './action.ts';
import { keysSwitch } from './keys-switch.ts';
import { raceSwitch } from './view-actions.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { timestampAt } from '../../../projections/state/mvcc.ts';
import type { World } from '../../../projections/state/world.ts';
import { versionsOfKey } from '../../../projections/topics/transactions/key-home.ts';
import { settledRead } from '../../../projections/topics/transactions/read-at.ts';
import { txnName } from '../../../projections/topics/transactions/txn-words.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { ViewName } from '../../../projections/pictures/views/names.ts';

const own = (action: Omit<Action, 'place' | 'section'>): Action => ({
  ...action,
  place: 'own',
  section: 'picture',
});

export const unfocusAction = (region: RegionId): Action =>
  own({
    id: 'regions-unfocus',
    label: t('R{region} in focus', { region }),
    title: t('Take Region {region} out of focus', { region }),
    icon: 'close',
    run: () => setViewer({ region: null, selection: null }),
  });

const ZOOM_ICONS: Readonly<Record<Zoom, IconName>> = {
  earlier: 'left',
  later: 'right',
  out: 'zoom-out',
  in: 'zoom-in',
};

function zoomActions(view: string, name: string, run: (zoom: Zoom) => void): Record<Zoom, Action> {
  const action = (zoom: Zoom, label: string, title: string): Action =>
    own({ id: `${view}-${zoom}`, label, title, icon: ZOOM_ICONS[zoom], run: () => run(zoom) });
  return {
    earlier: action('earlier', t('Earlier'), t('Look earlier in {name}', { name })),
    later: action('later', t('Later'), t('Look later in {name}', { name })),
    out: action('out', t('Zoom out'), t('Zoom out of {name}', { name })),
    in: action('in', t('Zoom in'), t('Zoom in on {name}', { name })),
  };
}

export const versionsZoom = (): Record<Zoom, Action> =>
  zoomActions('versions', t('Versions'), (zoom) => setVersions({ zoom }));

export const hiddenRowsAction = (count: number): Action =>
  own({
    id: 'versions-show-hidden',
    label: t('Show {count} hidden', { count }),
    title: t('Show the hidden rows of Versions'),
    icon: 'eye',
    run: () => setVersions({ hidden: [] }),
  });

/** The transaction whose version the read line finds in this key. */
function writerOf(world: World, key: Bytes): number | null {
  const { transactions } = world;
  const versions = versionsOfKey(world, key);
  const place = useVersions.getState().read ?? transactions.given.at(-1)?.n ?? 0;
  if (versions === null) return null;
  const { commitTs } = settledRead(world, versions, timestampAt(transactions, place) ?? 0);
  const write = versions.writes.find((each) => each.commitTs === commitTs);
  return write === undefined ? null : Number(write.startTs);
}

/** What a key has under More only in Versions. */
export function rowActions(live: Live, key: Bytes): Action[] {
  if (viewNow(live) !== 'chronicle') return [];
  const { world } = live.source;
  const row = { ...inMore(t('Show')), thing: { type: 'key', key } } as const;
  const hide: Action = {
    ...row,
    id: `key/${key}/hide-row`,
    label: t('Hide this row'),
    title: t('Hide the row of {key}', { key: shown(key) }),
    icon: 'close',
    run: () => {
      setVersions(({ hidden }) => ({ hidden: [...hidden, key] }));
      select(null);
    },
  };
  const startTs = writerOf(world, key);
  if (startTs === null) return [hide];
  const writer: Action = {
    ...row,
    id: `key/${key}/writer`,
    label: t('Select {txn}, which wrote this version', { txn: txnName(world, startTs) }),
    icon: 'check',
    run: () => select({ type: 'transaction', startTs }),
  };
  return [writer, hide];
}

const ask = (request: MessagesRequest): void => useMessagesView.setState({ request });

export const messagesZoom = (): Record<Zoom, Action> => zoomActions('messages', t('Messages'), ask);

export const followAction = (): Action =>
  own({
    id: 'messages-follow',
    label: t('Follow'),
    title: t('Let Messages follow the playhead, or hold still'),
    icon: 'play',
    run: () => ask('follow'),
  });

export const heartbeatsAction = (isOn: boolean): Action =>
  own({
    id: 'messages-heartbeats',
    label: t('Heartbeats'),
    title: isOn ? t('Hide the heartbeats in Messages') : t('Draw the heartbeats in Messages'),
    icon: 'zigzag',
    isOn,
    run: () => useMessagesView.setState({ heartbeats: !isOn }),
  });

const subjectAction = (): Action =>
  own({
    id: 'messages-subject',
    label: t('Narrow Messages to one operation, transaction or Region…'),
    icon: 'filter',
    run: () => ask('subject'),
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
    kill: own({
      id: 'compare-kill',
      label: kill ? t('Let c1 live') : t('Kill c1 in all three'),
      icon: kill ? 'heal' : 'kill',
      line,
      run: ({ session }) => void runLine(session, line),
    }),
    again: own({
      id: 'compare-again',
      label: t('Play again'),
      title: t('Play the comparison again'),
      icon: 'restart',
      run: playAgain,
    }),
    close: own({
      id: 'compare-close',
      label: t('Back to the cluster'),
      icon: 'close',
      run: closeComparison,
    }),
  };
}

export const leaveBankAction = (): Action =>
  own({
    id: 'leave-bank',
    label: t('Leave the bank'),
    icon: 'close',
    run: () => setViewer({ pinned: [], view: null }),
  });

function actionsOfView(view: ViewName): Action[] {
  const { hidden } = useVersions.getState();
  const { comparison } = useCompare.getState();
  const { region } = useViewer.getState();
  if (view === 'weave') return region === null ? [] : [unfocusAction(region)];
  if (view === 'chronicle')
    return [
      ...Object.values(versionsZoom()),
      ...(hidden.length > 0 ? [hiddenRowsAction(hidden.length)] : []),
    ];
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
