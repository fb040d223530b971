// Renders the overlays that every screen has, even one without a cluster: the notices, the copy dialog and the
// choice of a file's encoding.

import type { ReactNode } from 'react';
import type { Session } from '../../browser/protocol/session-types.ts';
import { PageNotices } from '../panels/notices/notice-bar.tsx';
import { deferred } from '../components/deferred.ts';
import { lazily } from '../components/lazy-component.ts';
import { Loading } from '../components/loading.tsx';
import { useEncodingQuestions } from '../platform/encoding-questions.ts';

const StorageNotices = deferred(
  () => import('../panels/notices/storage-notices.tsx'),
  'StorageNotices',
);
const CopyDialog = deferred(() => import('./copy-dialog.tsx'), 'CopyDialog');
const EncodingDialog = lazily(() => import('./encoding-dialog.tsx'), 'EncodingDialog');

function EncodingChoice(): ReactNode {
  const question = useEncodingQuestions(({ waiting }) => waiting[0]);
  return (
    question && (
      <Loading key={question.name} onClose={() => question.answer(null)}>
        <EncodingDialog {...question} />
      </Loading>
    )
  );
}

export const PageOverlays = ({ session }: { readonly session?: Session }) => (
  <>
    <Loading isSmall>
      <PageNotices />
    </Loading>
    {session && <StorageNotices session={session} />}
    <CopyDialog />
    <EncodingChoice />
  </>
);
