// Starts a playground in this process, on free ports, with the invariant checkers watching each segment of its recording.

import { must } from '../../base/assert.ts';
import { RunChecker } from '../../cli/run-checker.ts';
import { PLAYGROUND_SETTINGS } from '../../cli/playground/limits.ts';
import { Playground } from '../../cli/playground/playground.ts';
import { runSummaryOf } from '../../cli/run-summary.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { readRecording } from '../../lab/recording/recording-format.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import type { Micros } from '../../tikv/ids.ts';
import { GrpcTestClient } from './grpc-test-client.ts';

export interface TestPlayground {
  readonly playground: Playground;
  readonly client: GrpcTestClient;
  /** The lines printed to the terminal. */
  readonly said: string[];
  /** The finished recording segments, each with its file and any problem that the invariant checkers found. */
  readonly segments: { readonly file: string; readonly problem: string | null }[];
  /** Stops the playground and finishes the last segment of its recording. */
  readonly close: () => Promise<void>;
}

/** The test client does not retry after a leader change, so leaders must stay where they are. */
const NO_LEADER_BALANCING = {
  'schedule.leader-schedule-limit': 0,
  'schedule.hot-region-schedule-limit': 0,
};

export async function testPlayground(
  options: {
    settings?: SettingChanges;
    gcLifeTime?: Micros;
    segmentSize?: number;
    seed?: number;
    edition?: number;
  } = {},
): Promise<TestPlayground> {
  const { settings, ...rest } = options;
  const said: string[] = [];
  const segments: TestPlayground['segments'] = [];
  let judged = new RunChecker();
  const onSegmentEnd = (lab: ClusterLab): void => {
    const { verdict, isFine } = runSummaryOf(lab, judged);
    segments.push({ file: lab.export(), problem: isFine ? null : verdict.join('\n') });
    judged = new RunChecker();
  };
  const started = await Playground.start({
    seed: 1,
    host: '127.0.0.1',
    port: 0,
    gcLifeTime: 600_000_000,
    ...rest,
    cluster: {
      stores: 3,
      clients: 2,
      settings: { ...PLAYGROUND_SETTINGS, ...NO_LEADER_BALANCING, ...settings },
    },
    say: (text) => said.push(text),
    onRecords: (records) => judged.take(records),
    onSegmentEnd,
  });
  const playground = must(started, 'a playground');
  const client = new GrpcTestClient(playground.status());
  const close = async (): Promise<void> => {
    client.close();
    await playground.close();
    onSegmentEnd(playground.lab);
  };
  return { playground, client, said, segments, close };
}

/** Checks that a saved recording segment can be read and replays to its hash. Returns the problem, or null. */
export async function replayProblem(file: string): Promise<string | null> {
  const read = readRecording(file);
  if (!read.ok) return read.reason;
  const hosts = memoryHosts({ images: read.recording.base ?? [] });
  const hash = (await replay(read.recording, { hosts })).hash();
  return hash === read.hash ? null : `It replays to ${hash}, not ${read.hash}.`;
}
