// Things that should be learnt once: they stand over the stage until they are closed.

import { Button } from '../kit/button.tsx';
import { ORIGINAL, type NewHistory, type Notice } from '../../browser/protocol/session-types.ts';
import { divergenceWords } from '../../lab/recording/divergence-words.ts';
import { editionWords } from '../../projections/cluster/edition-words.ts';
import { listed, longName, nodeName, plural } from '../../projections/state/format.ts';
import { later } from '../kit/later.ts';
import { reloadPage } from '../navigation/navigate.ts';
import { copy } from '../platform/copy.ts';
import { saveHistory } from '../actions/say-done.ts';
import { useModel, useSession, useSessionState } from '../world/live.ts';
import { act } from '../actions/tools.ts';
import { useOffline } from '../platform/offline.ts';
import { useUpdates } from '../platform/updates.ts';
import { setViewer, useViewer } from '../viewer/viewer-store.ts';
import type { World } from '../../projections/state/world.ts';
import { Suspense, useState } from 'react';
import { storeNode } from '../../tikv/ids.ts';
import { isRecovering } from '../../projections/state/recovery.ts';
import { useInScene } from '../world/scene-store.ts';
import { recoveryWithout } from '../actions/lost-majority.ts';
import { Box } from './notice-box.tsx';

const PlaygroundNotices = later(() => import('./playground-notices.tsx'), 'PlaygroundNotices');

const SKIPPED =
  'The cluster goes on from its disks. You can replay the history later, under All clusters.';

export function Notices() {
  const session = useSession();
  const { notices, storage, phase, linking, violations, edition, cluster, playground } =
    useSessionState();
  const refused = useViewer((viewer) => viewer.refusedFile);
  const offline = useOffline();
  const { updated } = useUpdates();
  return (
    <div className="notices" role="status">
      {phase.name === 'rerunning' && (
        <Box head="Replaying the history:" progress={phase} label="Replayed">
          <Button
            look="small"
            title={phase.whose === 'own' ? SKIPPED : undefined}
            onClick={() => session.skipRerun()}
          >
            {phase.whose === 'own' ? 'Skip the history' : 'Cancel'}
          </Button>
        </Box>
      )}
      {/* A link to a past moment says the hash there: on a long history that takes a while. */}
      {linking !== null && (
        <Box
          head={`${linking.comparing ? 'Comparing two histories' : 'Making a link'}. Replayed:`}
          progress={linking}
          label={`Progress of the ${linking.comparing ? 'comparison' : 'link'}`}
        >
          <Button look="small" onClick={() => session.cancel()}>
            Cancel
          </Button>
        </Box>
      )}
      {refused !== null && (
        <Box
          head={`Loom could not open ${refused.name}.`}
          text={refused.reason}
          onClose={() => setViewer({ refusedFile: null })}
        />
      )}
      {updated && (
        <Box head="Loom was updated." text="Some parts will not open until you reload the page.">
          <Button look="small" onClick={reloadPage}>
            Reload the page
          </Button>
        </Box>
      )}
      {offline.gone && offline.works !== 'always' && (
        <Box
          head="There is no network."
          text="Loom goes on without it, but do not load this page again until the network is back."
        />
      )}
      {violations.length > 0 && <EarlierEdition key={cluster?.id} edition={edition} />}
      <LostMajority />
      <Recovering />
      <Suspense>{playground !== null && <PlaygroundNotices playground={playground} />}</Suspense>
      {storage.kind === 'memory' && playground === null && <MemoryOnly reason={storage.reason} />}
      {notices.map((notice) => (
        <NoticeRow key={notice.id} notice={notice} onClose={() => session.dismiss(notice.id)} />
      ))}
    </div>
  );
}

const lostOf = (world: World) =>
  isRecovering(world.recovery) ? null : recoveryWithout(world, ['destroyed']);

/** Nothing else brings such a Region back. A lesson speaks for itself. */
function LostMajority() {
  const recovery = useModel(lostOf);
  const isInScene = useInScene();
  const [closedFor, setClosedFor] = useState<unknown>(null);
  if (recovery === null || isInScene || closedFor === recovery) return null;
  return (
    <Box
      head="A Region has lost its majority for good."
      text={`It cannot elect a leader without ${listed(recovery.stores.map((id) => nodeName(storeNode(id))))}.`}
      onClose={() => setClosedFor(recovery)}
    >
      <Button look="small" onClick={() => setViewer({ recovery })}>
        Recover…
      </Button>
    </Box>
  );
}

const isRecoveringIn = (world: World): boolean => isRecovering(world.recovery);

/** It stays until the end, because PD schedules nothing meanwhile. */
function Recovering() {
  const isRunning = useModel(isRecoveringIn);
  const isInScene = useInScene();
  if (!isRunning || isInScene) return null;
  return (
    <Box head="PD is recovering the cluster." text="Meanwhile it moves and splits no Region.">
      <Button look="small" onClick={() => setViewer({ recoveryStagesOpen: true })}>
        Show the recovery
      </Button>
    </Box>
  );
}

function MemoryOnly({ reason }: { reason: string }) {
  const [closed, setClosed] = useState(false);
  if (closed) return null;
  return (
    <Box
      head="This cluster is only in memory."
      text="Everything works, but a reload starts over."
      title={reason}
      onClose={() => setClosed(true)}
    />
  );
}

/** A broken invariant in an old history may be a mistake that Loom no longer makes. */
function EarlierEdition({ edition }: { edition: number }) {
  const [closed, setClosed] = useState(false);
  const lacks = editionWords(edition);
  if (closed || lacks === null) return null;
  return (
    <Box
      head={`This history began with edition ${edition} of the engine, which may be why a rule broke.`}
      text={lacks}
      onClose={() => setClosed(true)}
    />
  );
}

function NoticeRow({ notice, onClose }: { notice: Notice; onClose: () => void }) {
  const session = useSession();
  const reports = notice.kind === 'node-died' || notice.kind === 'history-begins-anew';
  const dropped = 'divergence' in notice ? notice.divergence.dropped : [];
  const report = reports ? notice.reason : null;
  return (
    <Box {...noticeWords(notice)} list={dropped} onClose={onClose}>
      {'divergence' in notice && (
        <Button look="small" onClick={() => void saveHistory(session, notice.cluster, ORIGINAL)}>
          Save the original
        </Button>
      )}
      {notice.kind === 'node-died' && (
        <Button
          look="small"
          onClick={() => {
            void act(session, { type: 'restart', node: notice.node });
            onClose();
          }}
        >
          Restart {longName(notice.node)}
        </Button>
      )}
      {report !== null && (
        <Button look="small" onClick={() => void copy({ text: report, title: 'Bug report' })}>
          Copy report
        </Button>
      )}
    </Box>
  );
}

const NEW_HISTORY: Record<NewHistory, string> = {
  'other-build':
    'Another version of Loom recorded the old history, and this one replays it differently.',
  'disks-differ': 'Replaying the old history did not give the data that is on the disks.',
  unreadable: 'The recording of this cluster is damaged.',
  skipped: 'You skipped the replay.',
};

function lostWords({ nodes, data }: Extract<Notice, { kind: 'disks-lost' }>) {
  const who = listed(nodes.map(longName));
  if (data === 'none')
    return {
      head: 'All disks of this cluster are gone.',
      text: 'Nothing was left to recover, so the cluster started over, empty.',
    };
  const head = `${who} lost ${nodes.length === 1 ? 'its disk' : 'their disks'}.`;
  if (data === 'all')
    return {
      head,
      text: 'The database was gone or damaged, so the store counts as destroyed. The other stores still have all data.',
    };
  return {
    head,
    text: 'Some data is out of reach: too few of its replicas are left to elect a leader.',
  };
}

function noticeWords(notice: Notice): { head: string; text: string } {
  switch (notice.kind) {
    case 'node-died':
      return {
        head: `${longName(notice.node)} stopped because of a bug in Loom.`,
        text: 'Its disk is intact, so you can restart it.',
      };
    case 'storage-full':
      return {
        head: 'The browser’s storage is full.',
        text: `${longName(notice.node)} reports a full disk, as a real one would. Delete clusters to free space.`,
      };
    case 'nothing-stored':
      return notice.full
        ? {
            head: 'The browser’s storage is full, so the cluster is waiting.',
            text: 'Nothing is lost. The cluster continues when you delete other clusters to free space.',
          }
        : {
            head: 'The browser does not save any data, so the cluster is waiting.',
            text: 'Nothing is lost. If the cluster does not continue soon, reload the page.',
          };
    case 'history-begins-anew':
      return {
        head: 'Your data is intact. The event history starts over.',
        text: `${NEW_HISTORY[notice.why]} The old history is kept under All clusters.`,
      };
    case 'disks-lost':
      return lostWords(notice);
    case 'disks-restored':
      return {
        head: `${listed(notice.nodes.map(longName))}: disk repaired.`,
        text: 'It was gone or damaged. Loom wrote it again, and nothing is lost.',
      };
    case 'clusters-found':
      return {
        head: `Loom found ${plural(notice.count, 'cluster')} missing from the list.`,
        text: 'The data was still in this browser. The names were lost, so there are new ones.',
      };
    case 'tab-was-hidden':
      return { head: 'Time was stopped while this tab was hidden.', text: '' };
    case 'thread-replaced':
      return {
        head: 'The cluster crashed and started again.',
        text: notice.inMemory
          ? 'It was only in memory, so it started over.'
          : 'It restarted from its disks, as after a power cut. Every acknowledged write is still there.',
      };
    case 'link-refused':
      return {
        head: 'Loom could not open this link.',
        text: `${notice.reason} Your own clusters have not changed.`,
      };
    case 'link-differs':
    case 'recording-differs':
      return {
        head: `This ${notice.kind === 'link-differs' ? 'link' : 'recording'} may show a different history here.`,
        text: divergenceWords(notice.divergence),
      };
    case 'recording-not-stored':
      return {
        head: 'Loom cannot save the recording.',
        text: `A reload may lose the newest events. ${notice.reason}`,
      };
  }
}
