// Defines the actions that have no fixed target: tools that ask for one, and shortcuts that select an entity.

import { t } from '../../../language/translate.ts';
import { storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { MODE_WORDS } from '../../../projections/pictures/steps/step-words.ts';
import { MODES } from '../../../sim/mark.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { showSide } from '../../state/selection/panels.ts';
import { barEntity } from '../../state/selection/entities.ts';
import { select, setViewer, showStatus, useViewer } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { pinsNow, regionNow } from '../../state/view/use-view.ts';
import { openTransactions } from '../open-transactions.ts';
import { askWhy } from '../open-why.ts';
import { moveMoney, moveTogether } from '../move-money.ts';
import { stopOrStart } from '../stop-start.ts';
import { toolKind, TOOLS, toolVerb } from '../tool-commands.ts';
import { act } from '../tools.ts';
import { cancel, clickEntity, toggleTool, openForm } from '../apply-tool.ts';
import { placed, type Action, type ActionDef } from './action.ts';
import { tryEntry } from './try-actions.ts';

/** Placement for actions that have a dedicated control instead of a menu entry. */
const OWN = { place: 'own', section: 'hand' } as const;
/** Placement for client actions, which also appear under “More” in every client's form. */
const CLIENTS = { place: 'own', section: 'clients' } as const;

export const untargetedActions = (live: Live): Action[] => [
  ...toolActions(),
  ...selectActions(live),
  ...requestActions(live),
];

export function toolActions(): Action[] {
  const { tool: activeTool, toolKept } = useViewer.getState();
  const toolChoices = TOOLS.map((tool): Action => {
    const { word, icon, key, means } = toolKind(tool);
    return {
      ...OWN,
      id: `tool-${tool}`,
      label: word,
      title: t('{word}: choose a target', { word }),
      icon,
      shortcut: key,
      hint: means,
      tool,
      verbs: [toolVerb(tool)],
      isOn: activeTool === tool,
      run: ({ session }) => {
        toggleTool(tool);
        if (useViewer.getState().tool !== 'drop') return;
        // Pause and open the message list, because a moving message is hard to click.
        session.stop();
        showSide('messages');
      },
    };
  });
  return [
    ...toolChoices,
    ...placed('own', 'hand', {
      'stop-start': {
        label: t('Kill the leader, or restart the store that is down'),
        icon: 'restart',
        shortcut: 'R',
        verbs: ['kill', 'restart'],
        run: stopStart,
      },
      'keep-tool': {
        label: t('Keep the tool'),
        icon: 'lock',
        shortcut: 'Q',
        hint: t('Uses the tool on several targets. Shift-click does the same.'),
        isOn: toolKept,
        unavailable:
          activeTool === null ? t('Choose a tool first, such as Kill with K.') : undefined,
        run: () => setViewer({ toolKept: !toolKept }),
      },
      cancel: {
        label: t('Cancel'),
        title: t('Put the tool down, or clear the selection'),
        icon: 'close',
        shortcut: 'Esc',
        run: cancel,
      },
    }),
  ];
}

function stopStart(live: Live): void {
  const entity = barEntity();
  const chosen = entity?.type === 'node' ? entity.node : null;
  const command = stopOrStart(live.source.world, regionNow(live), chosen);
  if (command !== null) return void act(live.session, command);
  const reason = t('There is no leader to kill and no store to restart. Select a store first.');
  return showStatus('', reason, true);
}

function selectActions({ source }: Live): Action[] {
  const stores = storesOf(source.world).map((node): Action => {
    const number = node.slice(1);
    return {
      ...OWN,
      id: `select-${node}`,
      label: t('Select {store}', { store: nodeName(node) }),
      icon: 'target',
      shortcut: number.length === 1 ? number : undefined,
      run: (live) => clickEntity(live, { type: 'node', node }),
    };
  });
  const hasOneRegion = mapRegions(source.world).length < 2;
  const unavailable = hasOneRegion ? t('There is only one Region.') : undefined;
  return [
    ...stores,
    ...placed('own', 'hand', {
      'previous-region': {
        label: t('Previous Region'),
        icon: 'left',
        shortcut: '[',
        unavailable,
        run: (live) => cycleRegion(live, -1),
      },
      'next-region': {
        label: t('Next Region'),
        icon: 'right',
        shortcut: ']',
        unavailable,
        run: (live) => cycleRegion(live, 1),
      },
      why: {
        label: t('Ask why about the selection or the headline'),
        icon: 'help',
        shortcut: 'Y',
        run: (live) => askWhy(live),
      },
    }),
  ];
}

/** Goes to the previous or next Region in key order. If a Region is selected, the selection moves too. */
function cycleRegion({ source }: Live, by: 1 | -1): void {
  const ids = mapRegions(source.world).map(({ id }) => id);
  const { region: current, selection } = useViewer.getState();
  const at = current === null ? (by > 0 ? -1 : 0) : ids.indexOf(current);
  const region = ids[(at + by + ids.length) % ids.length] ?? null;
  setViewer({ region });
  if (selection?.type === 'region' && region !== null) select({ type: 'region', region });
}

/** The action that opens manual transactions. Palette searches also match its heading. */
const manualTxnEntry = (): ActionDef => ({
  label: t('Begin a transaction, lock keys and commit by hand'),
  heading: t('Transactions, locks and deadlocks'),
  icon: 'lock',
  keywords: MODES.map((mode) => MODE_WORDS[mode]()[0]),
  verbs: ['begin'],
  run: openTransactions,
});

function requestActions({ source }: Live): Action[] {
  const clients = Object.keys(source.world.clients);
  const entity = barEntity();
  const nearest =
    clients.find((each) => entity?.type === 'node' && entity.node === each) ?? clients[0];
  // If no accounts are pinned, let the `try` console command choose them. Outside the workbench, disable the action
  // instead, so that a lesson's keys stay unchanged.
  const unlessPinned = (type: 'move' | 'conflict'): Partial<Action> => {
    if (pinsNow().length >= 2) return {};
    return isOnBench(routeNow())
      ? tryEntry(source.world, { type })
      : { unavailable: t('Open the bank first.') };
  };
  const formClients = isOnBench(routeNow()) && !routeNow().present ? clients : [];
  const forms = formClients.map((client): Action => ({
    ...CLIENTS,
    id: `form-${client}`,
    label: t('Write or read with {client}', { client }),
    icon: 'send',
    shortcut: client === nearest ? 'W' : undefined,
    verbs: ['put'],
    run: () => openForm(client),
  }));
  return [
    ...forms,
    ...placed('own', 'hand', {
      'transactions-by-hand': formClients.length > 0 ? manualTxnEntry() : null,
      'move-money': {
        label: t('Move money with one client'),
        icon: 'twin',
        shortcut: 'M',
        verbs: ['move'],
        run: moveMoney,
        ...unlessPinned('move'),
      },
      'move-together': {
        label: t('Move money with all clients at once'),
        icon: 'twin',
        shortcut: 'Shift M',
        verbs: ['move'],
        run: (live) => void moveTogether(live),
        ...unlessPinned('conflict'),
      },
    }),
  ];
}
