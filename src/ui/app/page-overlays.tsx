// What every screen has, even one without a cluster: a row for notices, and the copy dialog.

import { PageStatus } from '../panels/status-line/status-row.tsx';
import { soon } from '../components/soon.ts';
import { Loading } from '../components/loading.tsx';

const CopyDialog = soon(() => import('./copy-dialog.tsx'), 'CopyDialog');

export const PageOverlays = () => (
  <>
    <Loading isSmall>
      <PageStatus />
    </Loading>
    <CopyDialog />
  </>
);
