// An in-memory cluster with a narrator, used to generate a lesson from a run. It can be copied, so that the next action
// can be tried in several ways.

import { forkPoint } from '../../lab/fork.ts';
import { Lab } from '../../lab/lab.ts';
import type { Told } from '../../projections/explanations/narrator/told.ts';
import { narrateTraffic } from '../../projections/explanations/narrator/traffic.ts';
import { Conductor } from '../../sim/conductor.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import { memoryHosts, type MemoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Plan } from '../../sim/recording.ts';

declare function structuredClone<T>(value: T): T;

export class Rehearsal {
  lab: Lab = new Lab({ loom: 'scene', build: '' });
  readonly violations: Violation[] = [];
  #disks: MemoryHosts = memoryHosts();
  readonly #monitor = new InvariantMonitor();

  static async start(plan: Plan): Promise<Rehearsal> {
    const rehearsal = new Rehearsal();
    const onRecords = (records: readonly JournalRecord[]): void => {
      rehearsal.lab.take(records);
      rehearsal.#judge(records);
    };
    rehearsal.lab.attach(await Conductor.start({ ...plan, hosts: rehearsal.#disks, onRecords }));
    return rehearsal;
  }

  /** The workbench's headline at this moment. */
  told(): Told {
    return narrateTraffic(this.lab.world, this.lab.conductor.now, this.violations);
  }

  /** Returns a function that makes copies of this moment. The original must not run any further. */
  async freeze(): Promise<() => Promise<Rehearsal>> {
    const fork = await forkPoint(this.lab, this.#disks);
    const judged = this.#monitor.save();
    return async () => {
      const copy = new Rehearsal();
      copy.#monitor.load(structuredClone(judged));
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
