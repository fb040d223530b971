// Which panels the workbench shows around the picture: one job at the side, and the parts of the drawer below.

import { create } from 'zustand';
import { isPhoneNow } from '../../components/use-size.ts';
import { select, useViewer, type Selection, type ViewerState } from './viewer-store.ts';

export type SideJob = 'now' | 'events' | 'messages' | 'legend' | 'rules' | 'why';

export const DRAWER_PARTS = ['logs', 'links'] as const;
export type DrawerPart = (typeof DRAWER_PARTS)[number];

export interface Panels {
  readonly side: SideJob;
  /** The side panel is hidden, so that the picture has the whole width. */
  readonly isSideHidden: boolean;
  /** Events has a column for each node, and a wider panel. */
  readonly hasColumns: boolean;
  /** A phone shows the side panel as a sheet, and only its headline while that is closed. */
  readonly isSheetOpen: boolean;
  /** In the order in which they were opened. */
  readonly drawer: readonly DrawerPart[];
  /** In pixels at the usual size of type. It is null until the drawer's edge is dragged. */
  readonly drawerHeight: number | null;
}

export const CALM: Panels = {
  side: 'now',
  isSideHidden: false,
  hasColumns: false,
  isSheetOpen: false,
  drawer: [],
  drawerHeight: null,
};

export const usePanels = create<Panels>()(() => CALM);

/** An event has no facts: the headline says it. */
function covering({ selection, tool }: ViewerState, side: SideJob): Selection | null {
  if (selection === null || selection.type === 'event' || tool !== null) return null;
  return selection.isInList && (side === 'events' || side === 'messages') ? null : selection;
}

/** The selection that covers the side panel's job, and opens the panel if that is closed. */
export function useCoveringSelection(): Selection | null {
  const side = usePanels((panels) => panels.side);
  return useViewer((viewer) => covering(viewer, side));
}

/** Returns whether a selection covered the job. */
function uncover(): boolean {
  const isCovered = covering(useViewer.getState(), usePanels.getState().side) !== null;
  if (isCovered) select(null);
  return isCovered;
}

/** Lets a thing that was chosen in a list take over the side panel. */
export function showSelection(): void {
  const { selection } = useViewer.getState();
  if (selection !== null) select({ ...selection, isInList: false });
}

export function showSide(side: SideJob): void {
  usePanels.setState({ side, isSideHidden: false, isSheetOpen: true });
  uncover();
}

/** Returns the side panel to Now, if it still has this job. */
export function closeSide(job: SideJob): void {
  if (usePanels.getState().side !== job) return;
  if (useViewer.getState().selection?.isInList) select(null);
  usePanels.setState({ side: 'now', isSheetOpen: false });
}

export function toggleSide(job: SideJob): void {
  const { side, isSideHidden } = usePanels.getState();
  if (!uncover() && side === job && !isSideHidden) closeSide(job);
  else showSide(job);
}

export function toggleEventColumns(): void {
  const { side, isSideHidden, hasColumns } = usePanels.getState();
  usePanels.setState({ hasColumns: side !== 'events' || isSideHidden || !hasColumns });
  showSide('events');
}

export function toggleSideHidden(): void {
  usePanels.setState({ isSideHidden: uncover() || !usePanels.getState().isSideHidden });
}

/** On a phone, gives the sheet's room back to the picture. */
export function closeSheet(): void {
  if (isPhoneNow()) uncover();
  usePanels.setState({ isSheetOpen: false });
}

export function toggleDrawer(part: DrawerPart): void {
  usePanels.setState(({ drawer }) => ({
    drawer: drawer.includes(part) ? drawer.filter((each) => each !== part) : [...drawer, part],
  }));
  closeSheet();
}

export function closeAllPanels(): void {
  usePanels.setState({ side: 'now', isSheetOpen: false, drawer: [] });
  uncover();
}
