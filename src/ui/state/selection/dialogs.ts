// Tracks which of the cluster's dialogs is open. Each can be opened from a menu, the palette or a shortcut.

import { create } from 'zustand';

export type DialogName = 'new-cluster' | 'clusters' | 'settings' | 'export' | 'histories';

export const useDialog = create<{ readonly open: DialogName | null }>()(() => ({ open: null }));

export const openDialog = (open: DialogName): void => useDialog.setState({ open });

export const closeDialog = (): void => useDialog.setState({ open: null });
