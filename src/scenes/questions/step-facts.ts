// Plays a lesson and records each step's commands and the cluster's state before and after it, for suggesting questions.
// The state is read with the same expression language as a question's `answer`, so the two always agree.

import { must } from '../../base/assert.ts';
import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import type { Value } from '../../base/expression.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { hasLoad } from '../../projections/topics/cluster/selectors.ts';
import { keysEnded } from '../../projections/topics/transactions/transaction.ts';
import type { TrackedTxn } from '../../projections/state/mvcc.ts';
import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import { isUnseen } from '../../sim/mark.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { playScene } from '../play-scene.ts';
import type { Scene, SceneStep } from '../scene-format.ts';
import type { SceneStepResult } from '../scene-run.ts';
import { remarksAt, type StepRemarks } from './spoilers.ts';

export interface RegionFacts {
  readonly id: RegionId;
  readonly leader: NodeId | null;
  readonly candidates: readonly NodeId[];
  readonly voters: readonly NodeId[];
}

export interface ClusterFacts {
  readonly at: Micros;
  /** The number of records in the journal. */
  readonly records: number;
  /** The start timestamps of the transactions whose outcome is decided. */
  readonly decided: readonly number[];
  readonly regions: readonly RegionFacts[];
  readonly pdLeader: NodeId | null;
  /** The Regions with a running PD operator. Students can see an operator's goal, which may give an answer away. */
  readonly operated: readonly RegionId[];
  readonly openOps: readonly number[];
  /** The values of the keys that were most recently requested. */
  readonly values: ReadonlyMap<Bytes, string | null>;
  readonly locks: number;
  /** Whether any node is not running or any link is cut. */
  readonly hasFault: boolean;
  /** Whether a load is running. Its keys and values are random, so they cannot be predicted. */
  readonly hasLoad: boolean;
}

export interface StepFacts {
  readonly step: SceneStep;
  readonly index: number;
  /** The commands from the step's `do` field. */
  readonly commands: readonly Command[];
  readonly before: ClusterFacts;
  readonly after: ClusterFacts;
  /** The generated remarks for each step up to this one. */
  readonly remarks: readonly (StepRemarks | null)[];
  /** For each key, every value that it has had or that a request has tried to write, oldest first. */
  readonly written: ReadonlyMap<Bytes, ReadonlySet<string>>;
  /** The cluster's state at the end of the step. It is mutable, so it is valid only until the listener returns. */
  readonly world: World;
  readonly evaluate: (expression: string) => Value;
}

/** Quotes text as a string literal for use in a condition. */
export const literal = (text: string): string =>
  `'${text.replace(/['\\]/g, '\\$&').replaceAll('\n', '\\n')}'`;

export const valueOfKey = (key: Bytes): string => `key(${literal(textOf(key))}).value`;

const KEYS_WATCHED = 40;

function evaluateIn(lab: ClusterLab, expression: string): Value {
  const found = lab.evaluate(expression);
  return found.ok ? found.value : null;
}

const isDecided = (txn: TrackedTxn): boolean =>
  txn.committedAt !== null ||
  ['committed', 'failed'].includes(txn.phase) ||
  keysEnded(txn, 'rolled-back').length > 0;

function clusterFactsOf(lab: ClusterLab, written: StepFacts['written']): ClusterFacts {
  const keys = [...written.keys()].slice(-KEYS_WATCHED);
  const { nodes, links, clients, pd, transactions } = lab.world;
  return {
    at: lab.conductor.now,
    records: lab.world.records,
    decided: transactions.list.filter(isDecided).map(({ startTs }) => startTs),
    regions: (evaluateIn(lab, 'regions()') ?? []) as unknown as RegionFacts[],
    pdLeader: evaluateIn(lab, 'pdLeader()') as NodeId | null,
    operated: Object.values(pd.operators).map(({ plan }) => plan.regionId),
    openOps: Object.values(clients).flatMap(({ open }) => open.map(({ op }) => op)),
    values: new Map(keys.map((key) => [key, evaluateIn(lab, valueOfKey(key)) as string | null])),
    locks: Number(evaluateIn(lab, 'locks().length')),
    hasLoad: hasLoad(lab.world),
    hasFault:
      Object.values(nodes).some(({ status }) => status !== 'up') ||
      Object.values(links).some(({ cut }) => cut),
  };
}

/** Lists the keys that a command names, each with the value that it writes, if known. */
export function keyValuesOf(command: Command): readonly (readonly [key: Bytes, value?: Bytes])[] {
  if (command.type !== 'request') return [];
  const { request } = command;
  if (request.type === 'move') return [[request.from], [request.to]];
  if ('pairs' in request) return request.pairs;
  if ('value' in request) return [[request.key, request.value]];
  return 'key' in request ? [[request.key]] : [];
}

class OutOfTime extends Error {}

/**
 * Calls `listener` at the end of each step except the first, which cannot have a question. Returns the steps played
 * before a failure or timeout.
 */
export async function watchSteps(
  scene: Scene,
  listener: (facts: StepFacts) => void,
  isOutOfTime: () => boolean,
): Promise<SceneStepResult[]> {
  const steps: SceneStepResult[] = [];
  const written = new Map<Bytes, Set<string>>();
  let commands: Command[] = [];
  let before: ClusterFacts | null = null;
  let remarks: StepFacts['remarks'] = [];

  const onRecord = (lab: ClusterLab, record: JournalRecord): void => {
    const { event } = record;
    if (isOutOfTime()) throw new OutOfTime();
    if (event.type !== 'command/given') return;
    // Record the state at the step's first visible command, because students cannot predict the effects of hidden setup.
    if (commands.length === 0) before = isUnseen(record) ? null : clusterFactsOf(lab, written);
    if (!isUnseen(record)) commands.push(event.command);
    for (const [key, value] of keyValuesOf(event.command)) {
      // Skip keys that are not valid UTF-8, because an expression cannot refer to them.
      if (bytesOf(textOf(key)) !== key) continue;
      const values = written.get(key) ?? new Set();
      written.delete(key);
      written.set(key, value === undefined ? values : values.add(textOf(value)));
    }
  };

  const onStep = (done: SceneStepResult, lab: ClusterLab): void => {
    const index = steps.push(done) - 1;
    if (!done.ok) return;
    const after = clusterFactsOf(lab, written);
    for (const [key, value] of after.values) if (value !== null) written.get(key)?.add(value);
    const step = must(scene.script[index], 'a step');
    const evaluate = (expression: string): Value => evaluateIn(lab, expression);
    const { world } = lab;
    remarks = [...remarks, remarksAt(world, after.at, before?.at ?? 0)];
    if (before !== null && index > 0)
      listener({ step, index, commands, before, after, remarks, written, world, evaluate });
    before = after;
    commands = [];
  };

  try {
    await playScene(scene, { onRecord, onStep });
  } catch (error) {
    if (!(error instanceof OutOfTime)) throw error;
  }
  return steps;
}
