// Chooses the title of a lesson that is made from a run. It names the subject, and does not give away the outcome.

import { t } from '../../language/translate.ts';
import { nodeName } from '../../projections/state/format.ts';
import { faultOf } from '../../sim/commands/all.ts';
import { soleTargetOf, type CommandFault } from '../../sim/commands/fault.ts';
import type { RunSegment } from './segments.ts';

export function titleOf(segments: readonly RunSegment[], isAboutSteps: boolean): string {
  if (isAboutSteps) return t('Transactions, step by step');
  const commands = segments.flatMap((segment) => segment.commands).map(({ command }) => command);
  const faults = commands
    .flatMap((command) => faultOf(command) ?? [])
    .filter(({ does }) => does === 'break');
  if (faults.length > 0) return faultTitle(faults);
  return commands.every(({ type }) => type === 'request')
    ? t('How does the cluster handle a request?')
    : t('A cluster at work');
}

function faultTitle(faults: readonly CommandFault[]): string {
  const [node = null, ...others] = new Set(faults.map(soleTargetOf));
  const name = node === null || others.length > 0 ? null : nodeName(node);
  if (faults.every(({ kind }) => kind === 'power-cut')) return t('What survives a power cut?');
  if (name !== null && faults.every(({ kind }) => kind === 'power'))
    return t('What happens when {name} fails?', { name });
  return faults.every(({ links }) => links.length > 0)
    ? t('What happens when the network fails?')
    : t('What happens when something goes wrong?');
}
