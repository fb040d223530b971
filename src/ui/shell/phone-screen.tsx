// The phone: the ring above, the sentence, the timeline, and tabs whose sheets hold the rest.

import { isKeyPicture, type KeyPicture } from '../../scenes/scene-format.ts';
import { AccountsMenu } from '../views/bank/accounts-menu.tsx';
import { BankCaption } from '../views/bank/bank-caption.tsx';
import { usePinned } from '../world/pins.ts';
import { DyingPanel } from '../views/bank/transfer-panel.tsx';
import { Icon, type IconName } from '../kit/icon.tsx';
import { typeScale, useSize } from '../kit/use-size.ts';
import { ChroniclePanel } from '../views/chronicle/chronicle-panel.tsx';
import { ChronicleCaption } from '../views/chronicle/chronicle-view.tsx';
import { SpacetimeDetails } from '../views/spacetime/lazy.tsx';
import { ClientForm } from '../controls/console/client-form.tsx';
import { ConsoleLine } from '../controls/console/console-line.tsx';
import { ToolButtons } from '../controls/console/tools-bar.tsx';
import { BrokenStrip } from '../controls/faults/broken-strip.tsx';
import { LinkSquares } from '../controls/faults/link-squares.tsx';
import { MessageList } from '../controls/faults/message-list.tsx';
import { LogTableButton } from '../views/logs/log-table.tsx';
import { LogView } from '../views/logs/log-view.tsx';
import { EventsList } from '../panel/events-list.tsx';
import { Inspector } from '../panel/inspector.tsx';
import { EventLog } from '../panel/event-log.tsx';
import { Legend } from '../panel/legend.tsx';
import { RuleBanners } from '../controls/raft/rule-banners.tsx';
import { isApart, mapViewNow, useView } from '../world/use-view.ts';
import { setViewer, useViewer, type Sheet, type StageView } from '../viewer/viewer-store.ts';
import { PastBanner } from '../views/timeline/past-banner.tsx';
import { CloseTools } from '../lessons/learn/close-tools.tsx';
import { SceneColumn } from '../lessons/learn-screen.tsx';
import { useInScene, useVisitorActs } from '../world/scene-store.ts';
import { TimelineDeck } from '../views/timeline/timeline-deck.tsx';
import { TryNext, useNarration } from '../stage/guide.tsx';
import { ActivityList } from '../stage/activity-list.tsx';
import { ClusterButtons } from '../controls/faults/cluster-buttons.tsx';
import { CostSheet } from '../controls/faults/cost-panel.tsx';
import { Notices } from '../controls/notices.tsx';
import { Stage } from '../stage/stage.tsx';
import { TopBar } from './top-bar.tsx';
import { UndoToast } from '../controls/undo-toast.tsx';

interface Tab {
  readonly sheet: Sheet;
  readonly word: string;
  readonly icon: IconName;
}

const CHRONICLE: Tab = { sheet: 'stage', word: 'Chronicle', icon: 'versions' };

const MAP: Tab = { sheet: 'stage', word: 'Map', icon: 'map' };

const SPACETIME: Tab = { sheet: 'stage', word: 'Space-time', icon: 'zigzag' };

const TABS: readonly Tab[] = [
  { sheet: 'stage', word: 'Stage', icon: 'stage' },
  CHRONICLE,
  MAP,
  SPACETIME,
  { sheet: 'client', word: 'Client', icon: 'send' },
  { sheet: 'events', word: 'Events', icon: 'list' },
  { sheet: 'faults', word: 'Faults', icon: 'kill' },
];

const TAB_OF: Partial<Record<StageView, Tab>> = { chronicle: CHRONICLE, spacetime: SPACETIME };

export function PhoneScreen() {
  const scene = useInScene();
  const visitorActs = useVisitorActs();
  const sheet = useViewer((viewer) => viewer.sheet);
  const selection = useViewer((viewer) => viewer.selection);
  const inspects = sheet === 'stage' && selection !== null && selection.type !== 'event';
  return (
    <div className="phone">
      <div className="acting">
        <TopBar phone>{scene && <CloseTools inBar />}</TopBar>
        <PastBanner short />
      </div>
      <main className="phone-main" aria-label="Cluster">
        <RuleBanners />
        <Stage headline={false} phone />
        <Notices />
        {visitorActs && <UndoToast />}
        <BrokenStrip always={false} />
      </main>
      {scene ? <SceneColumn /> : <Caption />}
      <TimelineDeck phone />
      {(sheet !== 'stage' || inspects) && (
        <div className="sheet">
          {inspects ? <Inspector selection={selection} /> : <SheetContent sheet={sheet} />}
        </div>
      )}
      <CostSheet />
      <nav className="tabs" aria-label="Views">
        {TABS.map((tab) => (
          <TabButton key={tab.word} tab={tab} />
        ))}
      </nav>
    </div>
  );
}

/** The Chronicle, the Map and the space-time diagram are other pictures on the stage. */
function TabButton({ tab }: { tab: Tab }) {
  const sheet = useViewer((viewer) => viewer.sheet);
  const view = useView();
  const own = isKeyPicture(view) ? MAP : (TAB_OF[view] ?? TABS[0]);
  const { sheet: to, word, icon } = tab;
  const isOpen = to === sheet && (to !== 'stage' || tab === own);
  const open = () => {
    if (to !== 'stage') return setViewer({ sheet: to === sheet ? 'stage' : to });
    setViewer({ sheet: to, selection: null });
    if (tab === CHRONICLE) return setViewer({ view: 'chronicle' });
    if (tab === SPACETIME) return setViewer({ view: 'spacetime' });
    if (tab === MAP) return setViewer({ view: mapViewNow() });
    // In a lesson about keys, no choice would mean the Map again.
    return isApart(view) ? setViewer({ view: mapViewNow() === null ? 'ring' : null }) : undefined;
  };
  return (
    <button type="button" className="tab" aria-current={isOpen ? 'page' : undefined} onClick={open}>
      <Icon name={icon} size={18} />
      {word}
    </button>
  );
}

function Caption() {
  const pinned = usePinned();
  return pinned.length > 0 ? <BankCaption keys={pinned} /> : <ClusterCaption />;
}

const MAP_CAPTIONS: Partial<Record<KeyPicture, string>> = {
  map: 'Tap a row to seek it.',
  versions: 'Tap a row to seek it.',
  'client-map': 'Tap a key, then read it or split its Region there.',
};

function ClusterCaption() {
  const { what, then } = useNarration();
  const view = useView();
  if (view === 'chronicle') return <ChronicleCaption />;
  if (isKeyPicture(view)) return <p className="caption">{MAP_CAPTIONS[view]}</p>;
  if (view === 'spacetime') return <SpacetimeDetails />;
  if (view === 'compare')
    return <p className="caption">The same transfer, committed in three ways. Swipe to compare.</p>;
  return (
    <p className="caption">
      {what} {then}
    </p>
  );
}

function SheetContent({ sheet }: { sheet: Sheet }) {
  const messages = useViewer((viewer) => viewer.messagesOpen);
  const log = useViewer((viewer) => viewer.logOpen);
  const pinned = usePinned();
  const chronicle = useView() === 'chronicle';
  if (sheet === 'events' && log) return <EventLog phone />;
  if (sheet === 'events' && chronicle) return <ChroniclePanel />;
  if (sheet === 'events')
    return (
      <>
        {messages && <MessageList />}
        <EventsList title="Events" />
        <Legend />
      </>
    );
  if (sheet === 'client')
    return (
      <div className="sheet-part">
        {pinned.length > 0 && <AccountsMenu />}
        <ClientForm stacked />
        <ConsoleLine />
        <SheetLogs />
      </div>
    );
  return (
    <div className="sheet-part">
      {pinned.length > 0 && <DyingPanel client="c1" />}
      <h2 className="panel-heading">Choose a tool, then tap a store</h2>
      <ToolButtons />
      <ClusterButtons />
      <LinkSquares />
      <h2 className="panel-heading">Try next</h2>
      <TryNext />
      <ActivityList brief />
    </div>
  );
}

function SheetLogs() {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <div className="sheet-logs" ref={ref}>
      <LogTableButton />
      {size !== null && (
        <LogView width={size.width / typeScale()} height={size.height / typeScale()} />
      )}
    </div>
  );
}
