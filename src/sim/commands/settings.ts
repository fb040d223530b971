// The commands that change settings, rules, the seed and the edition (engine version). The simulation remembers each
// change, so that it also applies to nodes that start later.

import { assert } from '../../base/assert.ts';
import { changeSetting } from '../../tikv/changeable-settings.ts';
import { settingsFrom, type SettingName } from '../../tikv/config.ts';
import { isPdNode } from '../../tikv/ids.ts';
import type { NodeCommand } from '../../tikv/node/command.ts';
import { compileWritten, WRITABLE_RULES } from '../../tikv/node/writable-rules.ts';
import { withWrittenRule } from '../../tikv/rules/written-rules.ts';
import { isTunable, tunedSettings, tuneRange, type Tuning } from '../../tikv/tuning.ts';
import { commandNodes } from '../ask-node.ts';
import { ruleIdOf } from '../broken-rules.ts';
import type { Reseed } from '../host.ts';
import type { MissedNodes } from '../node-lifecycle.ts';
import type { Simulation } from '../simulation.ts';
import type { CommandRefusal } from './refusal.ts';
import { pdProblem, type ValidationContext } from './validation.ts';
import { neverRefused, type CommandTable } from './table.ts';
import { onNodes } from './fault.ts';

export type SettingsCommand =
  /** Switches a rule off on every node or, if `on` is false, restores it. */
  | {
      readonly type: 'mutate';
      readonly rule: string;
      readonly on: boolean;
      readonly missed?: MissedNodes;
    }
  /** Replaces one of TiKV's rules with the expression `text` on every node. If `text` is null, restores the rule. */
  | {
      readonly type: 'write-rule';
      readonly rule: string;
      readonly text: string | null;
      readonly missed?: MissedNodes;
    }
  /** Changes a setting on every node. */
  | {
      readonly type: 'config-set';
      readonly name: SettingName;
      readonly value: number | boolean;
      readonly missed?: MissedNodes;
    }
  /** Sets one of Tune's controls, and with it every setting that has to follow. */
  | ({ readonly type: 'tune'; readonly missed?: MissedNodes } & Tuning)
  /** Reseeds every random stream. Values that were already drawn, such as a timeout or a delay, do not change. */
  | { readonly type: 'reseed'; readonly seed: number; readonly missed?: MissedNodes }
  /** Switches every node to a newer edition (version) of the engine's rules. Loom issues this command automatically. */
  | { readonly type: 'upgrade'; readonly edition: number; readonly missed?: MissedNodes };

/** Matches the names of the settings that are stored in PD. */
const PD_SETTING = /^(replication|schedule)\./;

export const settingsCommands: CommandTable<SettingsCommand> = {
  mutate: {
    nodes: () => [],
    lasts: true,
    fault: ({ on }) => onNodes(on ? 'break' : 'repair', 'rule'),
    refusal: ({ rule, on }, { broken }) => {
      if (ruleIdOf(rule) !== rule) return { kind: 'no-such-rule', rule };
      return broken.includes(rule) === on
        ? { kind: on ? 'already-broken' : 'already-in-force', rule }
        : null;
    },
    async carryOut(sim, command) {
      const others = sim.broken.filter((rule) => rule !== command.rule);
      sim.broken = command.on ? [...others, command.rule] : others;
      return broadcastRules(sim, command);
    },
  },
  'write-rule': {
    nodes: () => [],
    lasts: true,
    fault: ({ text }) => onNodes(text === null ? 'repair' : 'break', 'rule'),
    refusal: ({ rule, text }, { written }) => {
      if (!WRITABLE_RULES.has(rule)) return { kind: 'not-writable', rule };
      if (text === null) return rule in written ? null : { kind: 'not-written', rule };
      const compiled = compileWritten(rule, text);
      return compiled.ok ? null : { kind: 'bad-expression', mistake: compiled.problem.mistake };
    },
    carryOut(sim, command) {
      sim.written = withWrittenRule(sim.written, command);
      return broadcastRules(sim, command);
    },
  },
  reseed: {
    nodes: () => [],
    lasts: false,
    fault: null,
    refusal: neverRefused,
    async carryOut(sim, command) {
      const { seed } = command;
      sim.seed = seed;
      sim.network.reseed(seed);
      return broadcast(sim, command, { type: 'reseed', seed });
    },
  },
  upgrade: {
    nodes: () => [],
    lasts: false,
    fault: null,
    refusal: (command, { edition }) =>
      command.edition > edition ? null : { kind: 'already-upgraded', edition },
    carryOut(sim, command) {
      sim.edition = command.edition;
      return broadcastRules(sim, command);
    },
  },
  'config-set': {
    nodes: () => [],
    lasts: false,
    fault: null,
    refusal: ({ name, value }, world) => {
      const problem = PD_SETTING.test(name) ? pdProblem(world, 'change-settings') : null;
      const changed = changeSetting(world.settings, name, value);
      return (
        problem ?? (typeof changed === 'string' ? { kind: 'bad-setting', problem: changed } : null)
      );
    },
    async carryOut(sim, command) {
      const { name, value } = command;
      const changed = changeSetting(sim.settings, name, value);
      assert(typeof changed !== 'string', 'the setting was checked');
      sim.settings = changed;
      return broadcast(sim, command, { type: 'configure', changes: { [name]: value } });
    },
  },
  tune: {
    nodes: () => [],
    lasts: true,
    fault: null,
    refusal: tuningRefusal,
    carryOut(sim, command) {
      const changes = tunedSettings({ first: sim.firstSettings, current: sim.settings }, command);
      sim.settings = settingsFrom({ ...sim.settings, ...changes });
      const nodes = [...sim.nodes.keys()].filter(
        (node) => command.control !== 'timeout' || !isPdNode(node),
      );
      const inputs = nodes.map((node) => [node, { type: 'configure', changes }] as const);
      return commandNodes(sim, command, inputs);
    },
  },
};

export function tuningRefusal(
  { control, value }: Tuning,
  world: Pick<ValidationContext, 'firstSettings' | 'statuses' | 'pdLeader'>,
): CommandRefusal | null {
  const tuning = { control, value };
  if (!isTunable(world.firstSettings, tuning))
    return { kind: 'bad-tuning', tuning, range: tuneRange(world.firstSettings, control) };
  return control === 'replicas' ? pdProblem(world, 'change-settings') : null;
}

function broadcast(sim: Simulation, command: SettingsCommand, input: NodeCommand | Reseed) {
  const inputs = [...sim.nodes.keys()].map((node) => [node, input] as const);
  return commandNodes(sim, command, inputs);
}

const broadcastRules = (sim: Simulation, command: SettingsCommand) =>
  broadcast(sim, command, { type: 'break-rules', rules: sim.rulesOff() });
