// Which panels the workbench shows around the picture: one job at the side, and the parts of the drawer below.

import { create } from 'zustand';

export type SideJob = 'now' | 'details' | 'events' | 'messages' | 'pd' | 'legend' | 'rules' | 'why';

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

export const showSide = (side: SideJob): void =>
  usePanels.setState({ side, isSideHidden: false, isSheetOpen: true });

/** Returns the side panel to Now, if it still has this job. */
export function closeSide(job: SideJob): void {
  if (usePanels.getState().side === job) usePanels.setState({ side: 'now', isSheetOpen: false });
}

export function toggleSide(job: SideJob): void {
  const { side, isSideHidden } = usePanels.getState();
  if (side === job && !isSideHidden) closeSide(job);
  else showSide(job);
}

export function toggleEventColumns(): void {
  const { side, isSideHidden, hasColumns } = usePanels.getState();
  usePanels.setState({ hasColumns: side !== 'events' || isSideHidden || !hasColumns });
  showSide('events');
}

export const toggleSideHidden = (): void =>
  usePanels.setState(({ isSideHidden }) => ({ isSideHidden: !isSideHidden }));

/** On a phone, gives the sheet's room back to the picture. */
export const closeSheet = (): void => usePanels.setState({ isSheetOpen: false });

export const toggleDrawer = (part: DrawerPart): void =>
  usePanels.setState(({ drawer }) => ({
    drawer: drawer.includes(part) ? drawer.filter((each) => each !== part) : [...drawer, part],
    isSheetOpen: false,
  }));

export const closeAllPanels = (): void =>
  usePanels.setState({ side: 'now', isSheetOpen: false, drawer: [] });
