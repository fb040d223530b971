// Tracks whether the command palette is open, and what it was opened with.

import { create } from 'zustand';

export interface PaletteOptions {
  /** The initial text of the input. */
  readonly text: string;
  /** A console line or action that was chosen on another screen, to be run on the workbench. */
  readonly chosen?: { readonly line: string } | { readonly run: () => void };
}

/** `opened` is null while the palette is closed. */
export const usePalette = create<{ readonly opened: PaletteOptions | null }>()(() => ({
  opened: null,
}));

export const openPalette = (text = ''): void => usePalette.setState({ opened: { text } });

export const closePalette = (): void => usePalette.setState({ opened: null });
