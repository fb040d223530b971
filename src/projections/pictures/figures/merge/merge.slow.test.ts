// Tests that the Merge figure matches a journal-based oracle in every position of its draggable controls, and never shows
// a key in two Regions during randomized fault runs.

import { expect, test } from 'vitest';
import { isDrawnFrom } from '../kit/run.ts';
import type { MergeFacts } from './merge-facts.ts';
import { MERGE } from './merge-figure.ts';
import { foldRecord } from '../../../fold/fold.ts';
import { newWorld } from '../../../state/world.ts';
import { textOfParts } from '../../../topics/wording/line.ts';
import { memoryHosts } from '../../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { replay } from '../../../../sim/replay.ts';
import { runSwarmOnce } from '../../../../storm/mixed/mixed-storm.ts';
import { atEachMove, scenesWith } from '../../../../testing/harness/drivers/figure-runs.ts';
import { sampled } from '../../../../testing/harness/whole-matrix.ts';

/**
 * Derives the expected facts from the journal. Each run has at most one merge, and ends with the operation that the
 * figure summarizes.
 */
function oracle(journal: readonly JournalRecord[]) {
  const first = (type: string) => journal.find(({ event }) => event.type === type)?.at ?? null;
  const began = journal.findLastIndex(({ event }) => event.type === 'client/op-started');
  const client = journal[began]?.id.node;
  const since = journal.slice(began).map(({ event }) => event);
  const merged = journal.find(({ event }) => event.type === 'raftstore/region-merged')?.event;
  const gone = merged?.type === 'raftstore/region-merged' ? merged.source.id : null;
  return {
    frozenAt: first('raftstore/merge-prepared'),
    mergedAt: first('raftstore/region-merged'),
    thawedAt: first('raftstore/merge-rolled-back'),
    rejections: since.filter((e) => e.type === 'raftstore/request-refused' && e.client === client)
      .length,
    isDone: since.some((e) => e.type === 'client/op-ended' && e.outcome.status === 'ok'),
    isStale: since.some((e) => e.type === 'raftstore/read-served' && e.region === gone),
  };
}

function claimsOf({ boxes, operations, breach }: MergeFacts): ReturnType<typeof oracle> {
  const start = (origin: string) => boxes.find((box) => box.origin === origin)?.from ?? null;
  const errand = operations.at(-1);
  return {
    frozenAt: start('frozen'),
    mergedAt: start('merged'),
    thawedAt: start('thawed'),
    rejections: errand?.attempts.filter(({ answer }) => answer !== 'accepted').length ?? 0,
    isDone: errand?.outcome?.status === 'ok',
    isStale: breach !== null,
  };
}

const hasOverlap = ({ boxes }: MergeFacts): boolean =>
  boxes.some((a, i) =>
    boxes
      .slice(i + 1)
      .some((b) => a.first <= b.last && b.first <= a.last && b.from < (a.to ?? Infinity)),
  );

test.each(scenesWith('merge').map((scene) => [scene.id, scene] as const))(
  'each position of the handle in %s agrees with the journal',
  async (_, scene) => {
    const verdicts = new Set<string>();
    await atEachMove(scene, 'merge', ({ where, run, ask, journal, refused }) => {
      const facts = MERGE.facts(run, ask);
      const truth = oracle(journal);
      const verdict = textOfParts(MERGE.verdict(facts).parts);
      expect(refused, where).toBeNull();
      expect(claimsOf(facts), where).toEqual(truth);
      expect(verdict.includes('rolled back'), where).toBe(truth.thawedAt !== null);
      expect(verdict.includes('no longer exists'), where).toBe(truth.isStale);
      expect(hasOverlap(facts), where).toBe(false);
      verdicts.add(verdict);
    });
    // Moving the control must change the outcome, or it would teach nothing.
    expect(verdicts.size).toBeGreaterThan(1);
  },
);

test.each(sampled([2], [1, 2, 3]))(
  'the figure has valid text throughout storm %i',
  async (seed) => {
    const journal: JournalRecord[] = [];
    const { recording } = await runSwarmOnce(seed, []);
    await replay(recording, {
      hosts: memoryHosts(),
      onRecords: (more) => void journal.push(...more),
    });
    const world = newWorld();
    const records: JournalRecord[] = [];
    const stride = Math.ceil(journal.length / 150);
    for (const [i, record] of journal.entries()) {
      foldRecord(world, record);
      if (isDrawnFrom(record)) records.push(record);
      if (i % stride !== 0) continue;
      const ask = { region: 1, show: Object.keys(MERGE.parts), highlight: [] };
      const facts = MERGE.facts({ world, records, now: world.at }, ask);
      const words = [textOfParts(MERGE.verdict(facts).parts), ...MERGE.text(facts, false)];
      expect(words.join(' ')).not.toMatch(/NaN|undefined|Infinity/);
      expect(facts.rows.length).toBeLessThanOrEqual(7);
      expect(hasOverlap(facts), `at ${world.at}`).toBe(false);
    }
  },
);
