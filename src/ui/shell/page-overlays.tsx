// What every screen has, even one without a cluster: a row for notices, and the copy dialog.

import { PageStatus } from '../controls/status/status-row.tsx';
import { CopyDialog } from './copy-dialog.tsx';

export const PageOverlays = () => (
  <>
    <PageStatus />
    <CopyDialog />
  </>
);
