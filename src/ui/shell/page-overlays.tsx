// What can appear over every screen, even one without a cluster: the copy dialog.

import { CopyDialog } from './copy-dialog.tsx';

export const PageOverlays = () => <CopyDialog />;
