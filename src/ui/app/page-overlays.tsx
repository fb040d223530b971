// Renders the overlays that every screen has, even one without a cluster: the notices and the copy dialog.

import type { Session } from '../../browser/protocol/session-types.ts';
import { PageNotices } from '../panels/notices/notice-bar.tsx';
import { deferred } from '../components/deferred.ts';
import { Loading } from '../components/loading.tsx';

const StorageNotices = deferred(
  () => import('../panels/notices/storage-notices.tsx'),
  'StorageNotices',
);
const CopyDialog = deferred(() => import('./copy-dialog.tsx'), 'CopyDialog');

export const PageOverlays = ({ session }: { readonly session?: Session }) => (
  <>
    <Loading isSmall>
      <PageNotices />
    </Loading>
    {session && <StorageNotices session={session} />}
    <CopyDialog />
  </>
);
