// Tracks which panels the workbench shows around the picture: the side panel's content, and the drawer.

import { create } from 'zustand';
import { isPhoneNow } from '../../components/use-size.ts';
import { select, useViewer, type Selection, type ViewerState } from './viewer-store.ts';

export type SideJob = 'now' | 'events' | 'messages' | 'legend' | 'rules' | 'why';

export interface Panels {
  /** What the side panel shows. `now` is its default page, which describes the current moment. */
  readonly side: SideJob;
  /** Whether the side panel is hidden, so that the picture has the full width. */
  readonly isSideHidden: boolean;
  /** Whether the Events panel is widened to show one column per node. */
  readonly hasColumns: boolean;
  /** On a phone, the side panel is a bottom sheet that shows only its headline while closed. */
  readonly isSheetOpen: boolean;
  /** Whether the drawer below the picture shows the links between the nodes. */
  readonly isDrawerOpen: boolean;
  /** In pixels at the default font size. Null until the user drags the drawer's edge. */
  readonly drawerHeight: number | null;
  /** Whether Tune's controls take the place of the timeline. */
  readonly isTuneOpen: boolean;
}

export const DEFAULT_PANELS: Panels = {
  side: 'now',
  isSideHidden: false,
  hasColumns: false,
  isSheetOpen: false,
  isDrawerOpen: false,
  drawerHeight: null,
  isTuneOpen: false,
};

export const usePanels = create<Panels>()(() => DEFAULT_PANELS);

/** Returns the selection if its details should cover the side panel. Events never do, as the headline describes them. */
function covering({ selection, tool }: ViewerState, side: SideJob): Selection | null {
  if (selection === null || selection.type === 'event' || tool !== null) return null;
  return selection.isInList && (side === 'events' || side === 'messages') ? null : selection;
}

/** The selection whose details replace the side panel's content. They open the panel if it is closed. */
export function useCoveringSelection(): Selection | null {
  const side = usePanels((panels) => panels.side);
  return useViewer((viewer) => covering(viewer, side));
}

/** Clears a selection that covers the side panel, and returns whether there was one. */
function uncover(): boolean {
  const isCovered = covering(useViewer.getState(), usePanels.getState().side) !== null;
  if (isCovered) select(null);
  return isCovered;
}

/** Switches the side panel from a list to the details of the entity selected in that list. */
export function showSelection(): void {
  const { selection } = useViewer.getState();
  if (selection !== null) select({ ...selection, isInList: false });
}

export function showSide(side: SideJob): void {
  usePanels.setState({ side, isSideHidden: false, isSheetOpen: true });
  uncover();
}

/** Switches the side panel back to its default content, if it is still showing `content`. */
export function closeSide(content: SideJob): void {
  if (usePanels.getState().side !== content) return;
  if (useViewer.getState().selection?.isInList) select(null);
  usePanels.setState({ side: 'now', isSheetOpen: false });
}

export function toggleSide(content: SideJob): void {
  const { side, isSideHidden } = usePanels.getState();
  if (!uncover() && side === content && !isSideHidden) closeSide(content);
  else showSide(content);
}

export function toggleEventColumns(): void {
  const { side, isSideHidden, hasColumns } = usePanels.getState();
  usePanels.setState({ hasColumns: side !== 'events' || isSideHidden || !hasColumns });
  showSide('events');
}

export function toggleSideHidden(): void {
  usePanels.setState({ isSideHidden: uncover() || !usePanels.getState().isSideHidden });
}

/** On a phone, closes the bottom sheet to give its space back to the picture. */
export function closeSheet(): void {
  if (isPhoneNow()) uncover();
  usePanels.setState({ isSheetOpen: false });
}

export function toggleDrawer(): void {
  usePanels.setState(({ isDrawerOpen }) => ({ isDrawerOpen: !isDrawerOpen }));
  closeSheet();
}

export function openTune(): void {
  usePanels.setState({ isTuneOpen: true });
  closeSheet();
}

export const closeTune = (): void => usePanels.setState({ isTuneOpen: false });

export function closeAllPanels(): void {
  usePanels.setState({ side: 'now', isSheetOpen: false, isDrawerOpen: false, isTuneOpen: false });
  uncover();
}
