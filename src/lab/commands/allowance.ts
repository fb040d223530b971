// What the visitor of a challenge may still do. It is plain data, so that the referee and the thread that reads a console
// line judge a command in the same way.

import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { allowWord, type Permit } from '../../projections/topics/wording/advice.ts';
import type { Command } from '../../sim/command.ts';
import { printCommand } from './print-command.ts';

export interface Allowance extends Permit {
  /** The rule that is switched off. */
  readonly rule: string | null;
  readonly actionsLeft: number;
  /** Why nothing is allowed anymore. It is null while the attempt goes on. */
  readonly over: string | null;
}

/** A command that the challenge does not allow. */
export type Foul =
  | { readonly kind: 'rule-not-offered' | 'second-rule' | 'no-actions-left' }
  | { readonly kind: 'verb-not-allowed'; readonly verb: string };

/** The word by which a challenge allows this command. */
export function verbOf(command: Command): string {
  // Only the first client's lines start with their verb.
  const line = printCommand('client' in command ? { ...command, client: 'c1' } : command);
  return allowWord(line.split(' ')[0] ?? '');
}

/** Why the challenge never allows this command, however the attempt stands. */
export function banOf({ allow, rules }: Permit, command: Command): Foul | null {
  if (command.type === 'mutate')
    return rules.includes(command.rule) ? null : { kind: 'rule-not-offered' };
  const verb = verbOf(command);
  return allow.includes(verb) ? null : { kind: 'verb-not-allowed', verb };
}

export function foulOf(allowance: Allowance, command: Command): Foul | null {
  const { rule, actionsLeft } = allowance;
  const ban = banOf(allowance, command);
  if (ban !== null) return ban;
  if (command.type === 'mutate')
    return command.on && rule !== null && rule !== command.rule ? { kind: 'second-rule' } : null;
  return actionsLeft > 0 ? null : { kind: 'no-actions-left' };
}

export function foulWords(foul: Foul, { allow }: Pick<Permit, 'allow'>): string {
  switch (foul.kind) {
    case 'rule-not-offered':
      return t('You cannot break this rule here.');
    case 'second-rule':
      return t('You may break only one rule.');
    case 'no-actions-left':
      return t('No actions left.');
    case 'verb-not-allowed':
      return t('This `{verb}` command is not allowed here. Use: {allowed}.', {
        verb: foul.verb,
        allowed: series(allow),
      });
  }
}

/** Why the visitor cannot give all these commands. It is null if they can, or if there is no challenge. */
export function allowanceRefusal(
  allowance: Allowance | undefined,
  commands: readonly Command[],
): string | null {
  if (allowance === undefined || commands.length === 0) return null;
  if (allowance.over !== null) return allowance.over;
  const [foul] = commands.flatMap((command) => foulOf(allowance, command) ?? []);
  if (foul !== undefined) return foulWords(foul, allowance);
  return commands.filter(({ type }) => type !== 'mutate').length > allowance.actionsLeft
    ? t('This takes more actions than you have left.')
    : null;
}
