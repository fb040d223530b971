// Defines the recorded form and console line of each command for network links and in-flight messages.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';
import type { Command } from '../../sim/command.ts';
import type { NetworkCommand } from '../../sim/commands/network.ts';
import type { RecordId } from '../../sim/record-id.ts';
import type { Micros } from '../../tikv/ids.ts';
import { decimal, printDuration } from '../syntax/print-duration.ts';
import { count, node, integer, labelValue } from './atoms.ts';
import { entry, type SpecTable } from './table.ts';

const perMillion = integer(0, 1_000_000);
const message = v.strictObject({ node, n: count });
const nodeOrNull = v.nullable(node);
const kind = v.nullable(
  v.pipe(
    v.string(),
    v.maxLength(60, () => t('can have at most 60 characters')),
  ),
);

export const distance = {
  a: labelValue,
  b: v.nullable(labelValue),
  timing: v.nullable(v.strictObject({ latency: count, jitter: count })),
};

const printShare = (share: number): string => `${decimal(share, 10_000)}%`;
const printId = (id: RecordId): string => `${id.node}#${id.n}`;
const printJitter = (jitter: Micros): string =>
  jitter === 0 ? '' : ` jitter ${printDuration(jitter)}`;

const oneWay = entry({ from: node, to: node }, ({ type, from, to }) => `${type} ${from} ${to}`);
const messageCommand = entry(
  { message },
  (command) => `${command.type} ${printId(command.message)}`,
);
const kindCommand = (word: 'discard' | 'hold' | 'release') =>
  entry({ kind, from: nodeOrNull, to: nodeOrNull }, (command) => {
    const from = command.from === null ? '' : ` from ${command.from}`;
    const to = command.to === null ? '' : ` to ${command.to}`;
    return `${word} ${command.kind ?? 'all'}${from}${to}`;
  });

export const network: SpecTable<Command, NetworkCommand['type']> = {
  partition: entry({ groups: v.array(v.array(node)), oneWay: v.boolean() }, (command) => {
    const sides = command.groups.map((group) => group.join(',')).join('|');
    return `partition ${sides}${command.oneWay ? ' --oneway' : ''}`;
  }),
  isolate: entry({ node }, (command) => `isolate ${command.node}`),
  heal: entry({ node: nodeOrNull }, (command) =>
    command.node === null ? 'heal' : `heal ${command.node}`,
  ),
  latency: entry(
    { a: node, b: node, latency: count, jitter: count },
    ({ a, b, latency, jitter }) =>
      `latency ${a} ${b} ${printDuration(latency)}${printJitter(jitter)}`,
  ),
  distance: entry(distance, ({ a, b, timing }) => {
    const time = timing && `${printDuration(timing.latency)}${printJitter(timing.jitter)}`;
    return `latency zone=${a} zone=${b ?? ''} ${time ?? 'default'}`;
  }),
  lag: entry(
    { node, latency: count },
    (command) => `lag ${command.node} ${printDuration(command.latency)}`,
  ),
  loss: entry(
    { a: node, b: node, perMillion },
    (command) => `loss ${command.a} ${command.b} ${printShare(command.perMillion)}`,
  ),
  cut: oneWay,
  mend: oneWay,
  link: entry(
    {
      from: node,
      to: node,
      latency: count,
      jitter: count,
      lossPerMillion: perMillion,
      duplicatePerMillion: perMillion,
      reorderPerMillion: perMillion,
    },
    ({ from, to, latency, jitter, ...shares }) => {
      const share = (word: string, value: number) =>
        value === 0 ? '' : ` ${word} ${printShare(value)}`;
      const qualities = [
        printJitter(jitter),
        share('loss', shares.lossPerMillion),
        share('duplicate', shares.duplicatePerMillion),
        share('reorder', shares.reorderPerMillion),
      ];
      return `link ${from} ${to} ${printDuration(latency)}${qualities.join('')}`;
    },
  ),
  drop: messageCommand,
  duplicate: messageCommand,
  delay: entry(
    { message, by: count },
    (command) => `delay ${printId(command.message)} ${printDuration(command.by)}`,
  ),
  deliver: messageCommand,
  hold: messageCommand,
  release: entry({ message: v.nullable(message) }, (command) =>
    command.message === null ? 'release all' : `release ${printId(command.message)}`,
  ),
  'drop-kind': kindCommand('discard'),
  'hold-kind': kindCommand('hold'),
  'release-kind': kindCommand('release'),
};
