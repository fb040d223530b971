// What the viewer does: chosen things, open panels, the tool in hand. Nothing that the journal says lives here.

import { create } from 'zustand';
import type { Bytes } from '../../../base/bytes.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { PdCommand } from '../../../tikv/pd/command.ts';
import { named, type DemoView, type ViewName } from '../../../projections/pictures/views/names.ts';
import { readText, recall, remember } from '../../platform/memory.ts';
import { showNotice } from '../../platform/notices.ts';
import { blankWhenDetached } from './detached.ts';

/** `via` is the line of the event list through which the thing was selected. "Why?" is then about that event. */
export type Selection = Selectable & {
  readonly via?: { readonly n: number; readonly text: string };
  /** It was chosen in a list of the side panel, which stays. */
  readonly isInList?: boolean;
};

/** A raw key and a transactional key of the same name are two things. */
export interface KeyThing {
  readonly type: 'key';
  readonly key: Bytes;
  /** Without it, the key is transactional. */
  readonly space?: 'raw' | undefined;
}

type Selectable =
  | { readonly type: 'node'; readonly node: NodeId }
  | { readonly type: 'message'; readonly id: string }
  | { readonly type: 'entry'; readonly index: number }
  | KeyThing
  /** By its start timestamp. */
  | { readonly type: 'transaction'; readonly startTs: number }
  /** A client that may die at any step of a transfer. */
  | { readonly type: 'dying'; readonly client: NodeId }
  | { readonly type: 'event'; readonly key: string }
  | { readonly type: 'operation'; readonly op: number }
  | { readonly type: 'region'; readonly region: RegionId }
  /** It is one direction, unless `both` is set. */
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId; readonly both?: boolean };

/** A tool that waits for a target. */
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

/** A thing that has actions. */
export type Target =
  | { readonly type: 'region'; readonly region: RegionId }
  | { readonly type: 'transaction'; readonly startTs: number }
  /** `region`: its replica of this Region is meant; else the Region in focus. */
  | { readonly type: 'node'; readonly node: NodeId; readonly region?: RegionId }
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId; readonly both: boolean }
  | { readonly type: 'message'; readonly id: string }
  | KeyThing;

/** A menu or the settings of a link, opened at a point of the window. */
export interface Opened {
  readonly what: 'menu' | 'link';
  readonly target: Target;
  /** Without a point, it opens beside its thing. */
  readonly at?: { readonly x: number; readonly y: number };
}

/** What the view `inside` should look at. */
export interface InsideWanted {
  readonly store?: NodeId;
  /** The view opens the first row of this encoded key. */
  readonly key?: Bytes | undefined;
}

/** The read that Rows on disk should show. By default it keeps its key, and reads at the newest timestamp. */
export interface ReadWanted {
  readonly key?: Bytes | undefined;
  readonly timestamp?: number;
}

/** The last console line, and what came of it. */
export interface SaidLine {
  readonly line: string;
  readonly answer: string;
  readonly refused: boolean;
}

export const REFUSED = { icon: 'alert', tone: 'fault' } as const;

export interface ViewerState {
  readonly theme: 'light' | 'dark';
  readonly selection: Selection | null;
  /** The Region that all views look at; null: the first one. */
  readonly region: RegionId | null;
  /** With null, the stage shows a program's calls, the only Region, or else the whole cluster. */
  readonly view: ViewName | null;
  readonly inside: InsideWanted | null;
  /** Rows on disk clears this once its read line is there. */
  readonly read: ReadWanted | null;
  /** The name by which a demo asked for the view. It counts until another view is chosen. */
  readonly demoView: DemoView | null;
  /** Transactional keys that stay in the picture, and are added up as accounts. */
  readonly pinned: readonly Bytes[];
  /** A transfer that somebody has begun to put together: the form takes it over. */
  readonly draft: {
    readonly from: Bytes;
    readonly to: Bytes;
    /** The form asks for the amount. */
    readonly asks: boolean;
  } | null;
  readonly tool: Tool | null;
  /** It stays in hand after a touch. */
  readonly toolKept: boolean;
  /** One end of the link that the tool is meant for. The next node is the other. */
  readonly toolEnd: NodeId | null;
  readonly opened: Opened | null;
  /** Beside a lesson, or the plain cluster. */
  readonly timelineOpen: boolean;
  /** The panel beside a lesson or the first screen. The workbench has its panels in `panels.ts`. */
  readonly panelOpen: boolean;
  /** The unsafe recovery that the page asks about. Null while that screen is closed. */
  readonly recovery: Extract<PdCommand, { type: 'remove-failed-stores' }> | null;
  readonly recoveryStagesOpen: boolean;
  readonly said: SaidLine | null;
  /** An error of ours outside of React: the page says so instead of standing still. */
  readonly failure: string | null;
}

function firstTheme(): ViewerState['theme'] {
  // The first release stored the bare word under `theme`.
  const kept = recall('localStorage', 'look')?.['theme'] ?? readText('localStorage', 'theme');
  if (kept === 'light' || kept === 'dark') return kept;
  // Tests in Node have no media queries.
  const isDark = 'matchMedia' in globalThis && matchMedia('(prefers-color-scheme: dark)').matches;
  return isDark ? 'dark' : 'light';
}

const viewerStore = create<ViewerState>()(() => ({
  timelineOpen: false,
  theme: firstTheme(),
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
  said: null,
  failure: null,
}));

export const useViewer = blankWhenDetached(viewerStore, {
  selection: null,
  region: null,
  tool: null,
});

export const demoViewOf = ({ view, demoView }: ViewerState): DemoView | null =>
  named(demoView).view === view ? demoView : null;

/** Changes some of it. */
export const setViewer = useViewer.setState;

export function select(selection: Selection | null): void {
  setViewer({ selection, panelOpen: selection !== null });
}

export const failureText = (error: unknown): string =>
  error instanceof Error ? (error.stack ?? error.message) : String(error);

/** Something of ours threw: the first report stands. */
export function reportFailure(error: unknown): void {
  if (useViewer.getState().failure !== null) return;
  setViewer({ failure: failureText(error) });
}

export function setTheme(theme: ViewerState['theme']): void {
  remember('localStorage', 'look', { theme });
  setViewer({ theme });
}

/** Says in a notice what came of a line, or why something is refused. */
export function showStatus(line: string, answer: string, refused = false): void {
  setViewer({ said: { line, answer, refused } });
  showAnswer(answer, refused);
}

export function showAnswer(text: string, refused: boolean): void {
  if (text !== '') showNotice({ text, ...(refused && REFUSED) });
}
