// Which of the cluster's dialogs is open. A menu, the palette or a key can open each of them.

import { create } from 'zustand';

export type DialogName = 'new-cluster' | 'clusters' | 'settings' | 'export' | 'histories';

export const useDialog = create<{ readonly open: DialogName | null }>()(() => ({ open: null }));

export const openDialog = (open: DialogName): void => useDialog.setState({ open });

export const closeDialog = (): void => useDialog.setState({ open: null });
