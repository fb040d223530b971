// A headless cluster for generating a lesson from a run. It can be forked, to try the next action in several ways.

import { forkPoint } from '../../lab/in-memory/fork.ts';
import { ClusterLab } from '../../lab/lab.ts';
import type { Narration } from '../../projections/explanations/narrator/narration.ts';
import { narrateTraffic } from '../../projections/explanations/narrator/traffic.ts';
import type { Dialect } from '../../projections/state/dialect.ts';
import { Conductor } from '../../sim/conductor.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import { memoryHosts, type MemoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ClusterStart } from '../../sim/recording.ts';

export class LessonDryRun {
  lab: ClusterLab = new ClusterLab({ loom: 'scene', build: '' });
  readonly violations: Violation[] = [];
  #disks: MemoryHosts = memoryHosts();
  readonly #monitor = new InvariantMonitor();

  static async start(plan: ClusterStart, dialect: Dialect): Promise<LessonDryRun> {
    const dryRun = new LessonDryRun();
    dryRun.lab.dialect = dialect;
    const onRecords = (records: readonly JournalRecord[]): void => {
      dryRun.lab.take(records);
      dryRun.#judge(records);
    };
    dryRun.lab.attach(await Conductor.start({ ...plan, hosts: dryRun.#disks, onRecords }));
    return dryRun;
  }

  /** Returns the status headline that the app would show for the cluster right now. */
  narration(): Narration {
    return narrateTraffic(this.lab.world, this.lab.conductor.now, this.violations);
  }

  /** Returns a function that creates copies of the cluster in its current state. Do not run the original afterward. */
  async freeze(): Promise<() => Promise<LessonDryRun>> {
    const fork = await forkPoint(this.lab, this.#disks);
    const monitorState = this.#monitor.save();
    return async () => {
      const copy = new LessonDryRun();
      copy.#monitor.loadCopy(monitorState);
      copy.violations.push(...this.violations);
      copy.lab = await fork(
        (records) => copy.#judge(records),
        (disks) => (copy.#disks = disks),
      );
      return copy;
    };
  }

  #judge(records: readonly JournalRecord[]): void {
    this.violations.push(...this.#monitor.observe(records));
  }
}
