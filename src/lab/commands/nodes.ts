// Defines the recorded form and console line of each node, disk and clock command, and of host-reported failures.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';
import type { Command } from '../../sim/command.ts';
import type { NodesCommand } from '../../sim/commands/nodes.ts';
import type { DiskFault } from '../../sim/disk.ts';
import { COMMIT_STEPS } from '../../tikv/client/commit-step.ts';
import type { StoreLabel } from '../../tikv/pd/message.ts';
import { printDuration } from '../syntax/print-duration.ts';
import { count, inputKey, labels, missed, node, oneOf, integer } from './atoms.ts';
import { unionSpec, entry, type SpecTable } from './table.ts';

const nodeCommand = entry({ node }, (command) => `${command.type} ${command.node}`);

const fault = unionSpec<DiskFault>(
  {
    none: entry({}, () => 'ok'),
    slow: entry({ by: count }, ({ by }) => `slow ${printDuration(by)}`),
    stuck: entry({}, () => 'stuck'),
    lying: entry({}, () => 'lying'),
    'almost-full': entry({}, () => 'almost-full'),
    full: entry({}, () => 'full'),
  },
  () => t('is not a disk fault'),
);

export const printLabels = (list: readonly StoreLabel[]): string =>
  list.map(({ key, value }) => ` ${key}=${value}`).join('');

const signed = integer(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

export const nodes: SpecTable<Command, NodesCommand['type']> = {
  kill: nodeCommand,
  'kill-at': entry({ node, step: v.nullable(oneOf(COMMIT_STEPS)) }, (command) =>
    command.step === null ? `disarm ${command.node}` : `kill ${command.node} at ${command.step}`,
  ),
  restart: entry({ node, missed }, (command) => `restart ${command.node}`),
  pause: nodeCommand,
  resume: nodeCommand,
  destroy: nodeCommand,
  join: entry(
    { node, labels, missed },
    (command) => `join ${command.node}${printLabels(command.labels)}`,
  ),
  label: entry(
    { node, labels, missed },
    (command) => `store label ${command.node}${printLabels(command.labels) || ' none'}`,
  ),
  disk: entry(
    { node, fault: fault.schema },
    (command) => `disk ${command.node} ${fault.line(command.fault, null)}`,
  ),
  skew: entry({ node, offset: signed, ppm: integer(-1_000_000, 1_000_000) }, (command) => {
    const drift = command.ppm === 0 ? '' : ` drift ${command.ppm}`;
    return `skew ${command.node} ${printDuration(command.offset)}${drift}`;
  }),
  // Users cannot type `power-cut` or `crash`, so both are printed as console comments.
  'power-cut': entry(
    { kept: v.array(v.strictTuple([node, inputKey])), missed },
    () => '# power cut: the cluster was closed or lost its power',
  ),
  crash: entry(
    { node, kept: v.nullable(inputKey) },
    (command) => `# crash of ${command.node}: its thread died, or its disk failed`,
  ),
};
