// The main UI store: the selection, the open view and panels, and the active tool. It holds no cluster state.

import { create } from 'zustand';
import type { Bytes } from '../../../base/bytes.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { RecoveryRequest } from '../../../projections/explanations/actions/lost-majority.ts';
import {
  resolveView,
  type DemoView,
  type ViewName,
} from '../../../projections/pictures/views/names.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';
import { showNotice, type PageNotice } from '../../platform/notices.ts';
import { blankWhenDetached } from './detached.ts';

/** The selected entity. `via` is the event list line it was selected from, which is what the “Why?” button explains. */
export type Selection = Selectable & {
  readonly via?: { readonly n: number; readonly text: string };
  /** Whether it was selected in a side panel list, in which case the list stays visible. */
  readonly isInList?: boolean;
};

/** A raw key and a transactional key with the same name are different entities. */
export interface KeyEntity {
  readonly type: 'key';
  readonly key: Bytes;
  /** If this is not set, the key is transactional. */
  readonly space?: 'raw' | undefined;
}

type Selectable =
  | { readonly type: 'node'; readonly node: NodeId }
  | { readonly type: 'message'; readonly id: string }
  | { readonly type: 'entry'; readonly index: number }
  | KeyEntity
  /** A transaction, identified by its start timestamp. */
  | { readonly type: 'transaction'; readonly startTs: number }
  /** A client that the user can set to crash at any step of a transfer. */
  | { readonly type: 'dying'; readonly client: NodeId }
  | { readonly type: 'event'; readonly key: string }
  | { readonly type: 'operation'; readonly op: number }
  | { readonly type: 'region'; readonly region: RegionId }
  /** A link in one direction, or in both if `both` is set. */
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId; readonly both?: boolean };

/** A tool that the user selects and then applies to a target. */
export type Tool =
  | 'kill'
  | 'pause'
  | 'restart'
  | 'cut'
  | 'drop'
  | 'slow'
  | 'lossy'
  | 'disk-slow'
  | 'disk-full'
  | 'disk-stuck'
  | 'disk-lying'
  | 'skew'
  | 'campaign'
  | 'retire';

/** An entity that has actions. */
export type Entity =
  | Extract<Selectable, { type: 'region' | 'transaction' | 'message' | 'key' }>
  /** `region` picks one of the node's replicas. It defaults to the Region in focus. */
  | { readonly type: 'node'; readonly node: NodeId; readonly region?: RegionId }
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId; readonly both: boolean };

/** A menu or a link's settings, opened at a point in the window. */
export interface OpenPopup {
  readonly what: 'menu' | 'link';
  readonly target: Entity;
  /** Without a point, the popup opens beside its entity. */
  readonly at?: { readonly x: number; readonly y: number };
}

/** The store and key that the `inside` view should show. */
export interface InsideRequest {
  readonly store?: NodeId;
  /** The view opens the first row of this encoded key. */
  readonly key?: Bytes | undefined;
}

/** The read that the “Rows on disk” view should show. By default it keeps its key and reads at the newest timestamp. */
export interface ReadRequest {
  readonly key?: Bytes | undefined;
  readonly timestamp?: number;
}

/** The last console line and its result. */
export interface ConsoleResult extends Pick<PageNotice, 'holds'> {
  readonly line: string;
  readonly answer: string;
  readonly refused: boolean;
}

export const REFUSED = { icon: 'alert', tone: 'fault' } as const;

export interface ViewerState {
  readonly theme: 'light' | 'dark';
  readonly selection: Selection | null;
  /** The Region that all views focus on, or null for the first one. */
  readonly region: RegionId | null;
  /** The chosen view. Null shows a program's calls if there are any, and otherwise the cluster. */
  readonly view: ViewName | null;
  readonly inside: InsideRequest | null;
  /** A pending request for the “Rows on disk” view, which clears it once it has shown the read. */
  readonly read: ReadRequest | null;
  /** The view name that a demo requested. It applies until another view is chosen. */
  readonly demoView: DemoView | null;
  /** Transactional keys that are always shown in the picture. Their values are summed like account balances. */
  readonly pinned: readonly Bytes[];
  /** A partially entered money transfer, used to prefill the form. */
  readonly draft: {
    readonly from: Bytes;
    readonly to: Bytes;
    /** Whether the form should ask for the amount. */
    readonly asks: boolean;
  } | null;
  readonly tool: Tool | null;
  /** Whether the tool stays active after it is used. */
  readonly toolKept: boolean;
  /** The first end of the link that the tool will act on. The next node clicked is the other end. */
  readonly toolEnd: NodeId | null;
  readonly opened: OpenPopup | null;
  /** Whether the timeline is open beside a lesson or the first screen. */
  readonly timelineOpen: boolean;
  /** Whether the panel beside a lesson or the first screen is open. The workbench's panels are in `panels.ts`. */
  readonly panelOpen: boolean;
  /** The unsafe recovery awaiting confirmation, or null while that screen is closed. */
  readonly recovery: RecoveryRequest | null;
  readonly recoveryStagesOpen: boolean;
  readonly consoleResult: ConsoleResult | null;
  /** An internal error thrown outside React, which the page reports instead of freezing. */
  readonly failure: string | null;
}

function initialTheme(): ViewerState['theme'] {
  const stored = readLocal('localStorage', 'look')?.['theme'];
  if (stored === 'light' || stored === 'dark') return stored;
  // Tests in Node have no media queries.
  const isDark = 'matchMedia' in globalThis && matchMedia('(prefers-color-scheme: dark)').matches;
  return isDark ? 'dark' : 'light';
}

const viewerStore = create<ViewerState>()(() => ({
  timelineOpen: false,
  theme: initialTheme(),
  selection: null,
  region: null,
  view: null,
  inside: null,
  read: null,
  demoView: null,
  pinned: [],
  draft: null,
  tool: null,
  toolKept: false,
  toolEnd: null,
  opened: null,
  panelOpen: false,
  recovery: null,
  recoveryStagesOpen: false,
  consoleResult: null,
  failure: null,
}));

export const useViewer = blankWhenDetached(viewerStore, {
  selection: null,
  region: null,
  tool: null,
});

export const demoViewOf = ({ view, demoView }: ViewerState): DemoView | null =>
  resolveView(demoView).view === view ? demoView : null;

export const setViewer = useViewer.setState;

/** Closes the panel along with the selection, or it would turn into the event list. */
export const DESELECTED = { selection: null, panelOpen: false } as const;

export function select(selection: Selection | null): void {
  setViewer({ selection, panelOpen: selection !== null });
}

export const failureText = (error: unknown): string =>
  error instanceof Error ? (error.stack ?? error.message) : String(error);

/** Reports an internal error. Only the first one is shown. */
export function reportFailure(error: unknown): void {
  if (useViewer.getState().failure !== null) return;
  setViewer({ failure: failureText(error) });
}

export function setTheme(theme: ViewerState['theme']): void {
  writeLocal('localStorage', 'look', { theme });
  setViewer({ theme });
}

/** Shows a notice with a console line's result, or with the reason for a refusal. */
export function showStatus(line: string, answer: string, refused = false): void {
  setViewer({ consoleResult: { line, answer, refused } });
  showAnswer(answer, refused);
}

export function showAnswer(text: string, refused: boolean, holds?: PageNotice['holds']): void {
  if (text !== '') showNotice({ text, holds, ...(refused && REFUSED) });
}
