// The text for the session's notices, such as those about a crashed node or lost disks.

import type { NewHistoryReason, Notice } from '../../../browser/protocol/session-types.ts';
import { divergenceWords } from '../../../lab/recording/divergence-words.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { listed, longName } from '../../../projections/state/format.ts';
import type { StorageNotice, NoticeText } from './storage-words.ts';
import { advice } from '../../../projections/topics/wording/advice.ts';

const NEW_HISTORY: Record<NewHistoryReason, () => string> = {
  'other-build': () =>
    t('Another version of Loom recorded the old history, and this one replays it differently.'),
  'disks-differ': () => t('Replaying the old history did not give the data that is on the disks.'),
  unreadable: () => t('The recording of this cluster is damaged.'),
  skipped: () => t('You skipped the replay.'),
};

function lostWords({ nodes, data }: Extract<Notice, { kind: 'disks-lost' }>): NoticeText {
  if (data === 'none')
    return {
      head: t('All disks of this cluster are gone.'),
      text: t('Nothing was left to recover, so the cluster started over, empty.'),
    };
  return {
    head: t('{nodes} lost {count, plural, one {its disk} other {their disks}}.', {
      nodes: listed(nodes.map(longName)),
      count: nodes.length,
    }),
    text:
      data === 'all'
        ? t(
            'The database was gone or damaged, so the store counts as destroyed. The other stores still have all data.',
          )
        : t('Some data is out of reach: too few of its replicas are left to elect a leader.'),
  };
}

export function sessionWords(notice: Exclude<Notice, StorageNotice>): NoticeText {
  switch (notice.kind) {
    case 'node-died':
      return {
        head: t('{node} stopped because of a bug in Loom.', { node: longName(notice.node) }),
        text: advice('restart', t('You can restart it from its disk.')) ?? '',
      };
    case 'history-begins-anew':
      return {
        head: t('Your data is intact. The event history starts over.'),
        text: paragraph([
          NEW_HISTORY[notice.why](),
          t('The old history is kept under All clusters.'),
        ]),
      };
    case 'disks-lost':
      return lostWords(notice);
    case 'disks-restored':
      return {
        head: t('{nodes}: disk repaired.', { nodes: listed(notice.nodes.map(longName)) }),
        text: t('It was gone or damaged, so Loom rebuilt it from the rest of the stored data.'),
      };
    case 'clusters-found':
      return {
        head: t(
          'Loom found {count, plural, one {# cluster} other {# clusters}} missing from the list.',
          { count: notice.count },
        ),
        text: t(
          'Some or all of the data was still in this browser. The names were lost, so there are new ones.',
        ),
      };
    case 'tab-was-hidden':
      return { head: t('Time was stopped while this tab was hidden.'), text: '' };
    case 'thread-replaced':
      return {
        head: t('The cluster crashed and started again.'),
        text: notice.inMemory
          ? t('It was only in memory, so it started over.')
          : t('It restarted from what the browser had stored, as after a power cut.'),
      };
    case 'link-refused':
      return {
        head: t('Loom could not open this link.'),
        text: paragraph([notice.reason, t('Your own clusters have not changed.')]),
      };
    case 'link-differs':
      return {
        head: t('This link may show a different history here.'),
        text: divergenceWords(notice.divergence),
      };
    case 'recording-differs':
      return {
        head: t('This recording may show a different history here.'),
        text: divergenceWords(notice.divergence),
      };
  }
}
