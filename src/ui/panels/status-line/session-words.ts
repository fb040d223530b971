// The sentences for the session's notices.

import type { NewHistory, Notice } from '../../../browser/protocol/session-types.ts';
import { divergenceWords } from '../../../lab/recording/divergence-words.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { listed, longName } from '../../../projections/state/format.ts';

interface Words {
  readonly head: string;
  readonly text: string;
}

const NEW_HISTORY: Record<NewHistory, () => string> = {
  'other-build': () =>
    t('Another version of Loom recorded the old history, and this one replays it differently.'),
  'disks-differ': () => t('Replaying the old history did not give the data that is on the disks.'),
  unreadable: () => t('The recording of this cluster is damaged.'),
  skipped: () => t('You skipped the replay.'),
};

function lostWords({ nodes, data }: Extract<Notice, { kind: 'disks-lost' }>): Words {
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

export function sessionWords(notice: Notice): Words {
  switch (notice.kind) {
    case 'node-died':
      return {
        head: t('{node} stopped because of a bug in Loom.', { node: longName(notice.node) }),
        text: t('Its disk is intact, so you can restart it.'),
      };
    case 'storage-full':
      return {
        head: t('The browser’s storage is full.'),
        text: t('{node} reports a full disk, as a real one would. Delete clusters to free space.', {
          node: longName(notice.node),
        }),
      };
    case 'nothing-stored':
      return notice.full
        ? {
            head: t('The browser’s storage is full, so the cluster is waiting.'),
            text: t(
              'Nothing is lost. The cluster continues when you delete other clusters to free space.',
            ),
          }
        : {
            head: t('The browser does not save any data, so the cluster is waiting.'),
            text: t('Nothing is lost. If the cluster does not continue soon, reload the page.'),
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
        text: t('It was gone or damaged. Loom wrote it again, and nothing is lost.'),
      };
    case 'clusters-found':
      return {
        head: t(
          'Loom found {count, plural, one {# cluster} other {# clusters}} missing from the list.',
          { count: notice.count },
        ),
        text: t('The data was still in this browser. The names were lost, so there are new ones.'),
      };
    case 'tab-was-hidden':
      return { head: t('Time was stopped while this tab was hidden.'), text: '' };
    case 'thread-replaced':
      return {
        head: t('The cluster crashed and started again.'),
        text: notice.inMemory
          ? t('It was only in memory, so it started over.')
          : t(
              'It restarted from its disks, as after a power cut. Every acknowledged write is still there.',
            ),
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
    case 'recording-not-stored':
      return {
        head: t('Loom cannot save the recording.'),
        text: paragraph([t('A reload may lose the newest events.'), notice.reason]),
      };
  }
}
