// What every screen has, even one without a cluster: a row for notices, and the copy dialog.

import { PageStatus } from '../panels/status-line/status-row.tsx';
import { soon } from '../components/soon.ts';

const CopyDialog = soon(() => import('./copy-dialog.tsx'), 'CopyDialog');

export const PageOverlays = () => (
  <>
    <PageStatus />
    <CopyDialog />
  </>
);
