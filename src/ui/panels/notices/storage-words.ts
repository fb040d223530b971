// The text of the notices shown when the browser's storage is full, unavailable or cleared.

import { WHOLE_STORAGE } from '../../../browser/protocol/database-requests.ts';
import type { Notice, SessionState } from '../../../browser/protocol/session-types.ts';
import { freeSpaceAdvice } from '../../../browser/protocol/storage-advice.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { longName } from '../../../projections/state/format.ts';

export interface NoticeText {
  readonly head: string;
  readonly text: string;
}

const KINDS = ['storage-full', 'nothing-stored', 'recording-not-stored', 'storage-lost'] as const;

export type StorageNotice = Extract<Notice, { kind: (typeof KINDS)[number] }>;

export const isAboutStorage = (notice: Notice): notice is StorageNotice =>
  KINDS.some((kind) => kind === notice.kind);

export const saveFirstWords = (): string =>
  t('Save the recording before you reload or close this tab.');

export const waitingWords = (name: string): string =>
  name === WHOLE_STORAGE
    ? t('Loom is waiting for the browser’s storage.')
    : t('Loom is waiting for its database {name}.', { name });

function lossWords({ cluster }: Extract<Notice, { kind: 'storage-lost' }>): NoticeText {
  if (cluster === 'memory')
    return {
      head: t('Loom lost its databases, so your cluster is now only in memory.'),
      text: saveFirstWords(),
    };
  const head = t('The browser closed or cleared Loom’s storage.');
  switch (cluster) {
    case 'storing':
      return { head, text: t('Loom is storing your cluster again. Keep this tab open.') };
    case 'stored':
      return {
        head,
        text: t('Your open cluster is stored again. Other clusters and histories may be gone.'),
      };
    case 'none':
      return { head, text: t('Your clusters may be gone.') };
  }
}

export function storageWords(notice: StorageNotice, state: SessionState): NoticeText {
  switch (notice.kind) {
    case 'storage-full':
      return {
        head: t('The browser’s storage is full.'),
        text: paragraph([
          t('{node} reports a full disk, as a real one would.', { node: longName(notice.node) }),
          freeSpaceAdvice(state),
        ]),
      };
    case 'nothing-stored': {
      const head = notice.full
        ? t('The browser’s storage is full, so the cluster is waiting.')
        : t('The browser does not save any data, so the cluster is waiting.');
      return { head, text: notice.full ? freeSpaceAdvice(state) : saveFirstWords() };
    }
    case 'recording-not-stored':
      return {
        head: t('The browser refused to store the newest events.'),
        text: paragraph([saveFirstWords(), notice.reason]),
      };
    case 'storage-lost':
      return lossWords(notice);
  }
}
