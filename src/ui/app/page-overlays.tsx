// What every screen has, even one without a cluster: a row for notices, and the copy dialog.

import type { Session } from '../../browser/protocol/session-types.ts';
import { PageStatus } from '../panels/status-line/status-row.tsx';
import { soon } from '../components/soon.ts';
import { Loading } from '../components/loading.tsx';

const StorageNotices = soon(
  () => import('../panels/status-line/storage-notices.tsx'),
  'StorageNotices',
);
const CopyDialog = soon(() => import('./copy-dialog.tsx'), 'CopyDialog');

export const PageOverlays = ({ session }: { readonly session?: Session }) => (
  <>
    <Loading isSmall>
      <PageStatus />
    </Loading>
    {session && <StorageNotices session={session} />}
    <CopyDialog />
  </>
);
