// Why a survivor leads by force, and why a key lost its value.

import type { Bytes } from '../../base/bytes.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { storeNode } from '../../tikv/ids.ts';
import { nodeName, nodeNames, shown } from '../state/format.ts';
import { stageWords } from '../words/recovery-words.ts';
import { fact, type Cause } from './cause.ts';
import { commandBehind, outages } from './obstacles.ts';
import type { Asked, RecordOf } from './reason.ts';
import { last } from './search.ts';

/** Null for an event that is no step of an unsafe recovery. */
export function whyRecoveryStep(asked: Asked, record: JournalRecord): Cause[] | null {
  const { event } = record;
  switch (event.type) {
    case 'pd/recovery-stage':
    case 'pd/regions-forgotten':
    case 'raftstore/leader-forced':
    case 'raftstore/force-ended':
    case 'raftstore/region-recreated':
    case 'raftstore/region-salvaged':
    case 'raftstore/members-edited':
      return whyRecovering(asked, record);
    case 'raftstore/peer-destroyed':
      return event.reason === 'outdated' ? whyRecovering(asked, record) : null;
    case 'raftstore/hash-verified':
      return event.hash === event.leaderHash ? null : whyEdited(asked, event.region, record);
    default:
      return null;
  }
}

/** The stage that was under way, the command that began the recovery, and what became of the failed stores. */
function whyRecovering(asked: Asked, before: JournalRecord): Cause[] {
  const stage = last(asked, 'pd/recovery-stage', before.at, ({ n }) => n <= before.n);
  const first = last(
    asked,
    'pd/recovery-stage',
    before.at,
    ({ n, event }) => n <= before.n && event.stage === 'CollectReport',
  );
  if (stage === null || first === null) return [];
  const began = (): Cause[] => [
    ...commandBehind(asked, first),
    ...first.event.failed.flatMap((id) =>
      outages(asked, storeNode(id), { from: first.at, to: first.at }),
    ),
  ];
  return stage === before ? began() : [fact(stage, stageWords(stage.event), began)];
}

function whyEdited(asked: Asked, region: number, before: JournalRecord): Cause[] | null {
  const edited = last(
    asked,
    'raftstore/members-edited',
    before,
    ({ event }) => event.region === region,
  );
  if (edited === null) return null;
  const sentence = `${nodeName(edited.id.node)} edited its own list of members, without a log entry`;
  return [fact(edited, sentence, () => whyRecovering(asked, edited))];
}

export function forcedLeadership(asked: Asked, forced: RecordOf<'raftstore/leader-forced'>): Cause {
  const { region, failed } = forced.event;
  const sentence = `${nodeName(forced.id.node)} forced its leadership of Region ${region} without ${nodeNames(failed.map(storeNode))}`;
  return fact(forced, sentence, () => whyRecovering(asked, forced));
}

/** Empty unless the newest recovery lost the last write of this key. */
export function whyLost(asked: Asked, key: Bytes): Cause[] {
  const { run, applied } = asked.world.recovery;
  const writes = ({ before, content }: (typeof applied)[number]): boolean =>
    before.some(([each]) => each === key) ||
    (content.type === 'txn' && content.does === 'commit' && content.keys.includes(key));
  const lost = run?.lost.findLast(writes);
  if (lost === undefined || applied.some((entry) => entry.at > lost.at && writes(entry))) return [];
  const stage = last(asked, 'pd/recovery-stage', asked.world.at, () => true);
  if (stage === null) return [];
  const sentence = `An unsafe recovery lost entry ${lost.index} of Region ${lost.region.id}, which wrote ${shown(key)}, because no survivor had it`;
  return [fact(stage, sentence, () => whyRecovering(asked, stage))];
}
