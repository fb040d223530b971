// What the viewer of Versions has chosen: the timestamp of the read, the timestamps in sight, hidden keys.

import { create } from 'zustand';
import type { Bytes } from '../../../base/bytes.ts';
import { setViewer } from './viewer-store.ts';
import { closeSheet } from './panels.ts';

/** Timestamps by their places: the n-th that PD has issued. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** What was asked for: the place of a timestamp with a key, or a timestamp to read at. */
export type Sought =
  | { readonly at: number; readonly key: Bytes | null }
  | { readonly timestamp: number };

export type Zoom = 'in' | 'out' | 'earlier' | 'later';

interface VersionsStore {
  /** The place of the timestamp that is read at; null: always the newest. */
  readonly read: number | null;
  /** Null: the newest timestamps, as many as have room. */
  readonly range: Range | null;
  readonly hidden: readonly Bytes[];
  /** The line was pulled against the safe point. */
  readonly stopped: boolean;
  /** The picture moves there. */
  readonly sought: Sought | null;
  /** The picture changes its range in this way. */
  readonly zoom: Zoom | null;
}

const FIRST: VersionsStore = {
  read: null,
  range: null,
  hidden: [],
  stopped: false,
  sought: null,
  zoom: null,
};

export const useVersions = create<VersionsStore>()(() => FIRST);

export const setVersions = useVersions.setState;

/** Opens Versions with the line at this timestamp. */
export function showSnapshot(timestamp: number): void {
  setVersions({ sought: { timestamp } });
  setViewer({ view: 'chronicle', selection: null });
  closeSheet();
}

/** For another history: nothing of the old one is there. */
export const resetVersions = (): void => setVersions(FIRST);
