// Whether the palette is open, and what its line begins with.

import { create } from 'zustand';

interface PaletteState {
  /** Null while the palette is closed. */
  readonly opened: { readonly text: string } | null;
}

export const usePalette = create<PaletteState>()(() => ({ opened: null }));

export const openPalette = (text = ''): void => usePalette.setState({ opened: { text } });

export const closePalette = (): void => usePalette.setState({ opened: null });
