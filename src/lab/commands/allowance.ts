// Decides which commands the user may still issue in a challenge. The allowance is plain data, so that the goal checker
// and the thread that parses console lines reach the same decision.

import { equalPlain } from '../../base/plain.ts';
import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { allowsVerb, type Permit } from '../../projections/topics/wording/advice.ts';
import type { Command } from '../../sim/command.ts';
import { printCommand } from './print-command.ts';

export interface Allowance extends Permit {
  /** The safety rule that the user has switched off, if any. */
  readonly rule: string | null;
  readonly actionsLeft: number;
  /** Why the attempt is over, or null while it continues. */
  readonly over: string | null;
}

/** Why a challenge does not allow a command. */
export type AllowanceViolation =
  | { readonly kind: 'rule-not-offered' | 'second-rule' | 'no-actions-left' }
  | { readonly kind: 'verb-not-allowed'; readonly verb: string };

/** The console verb that issues this command. */
export function verbOf(command: Command): string {
  // Print the command as client c1, because other clients' lines start with a prefix such as `c2:` instead of the verb.
  const line = printCommand('client' in command ? { ...command, client: 'c1' } : command);
  return line.split(' ')[0] ?? '';
}

/** Returns why the challenge always forbids this command, regardless of the attempt's state, or null if it does not. */
export function banOf(
  { allow, rules, also = [] }: Permit,
  command: Command,
): AllowanceViolation | null {
  if (command.type === 'mutate')
    return rules.includes(command.rule) ? null : { kind: 'rule-not-offered' };
  if (also.some((each) => equalPlain(each, command))) return null;
  const verb = verbOf(command);
  return allowsVerb(allow, verb) ? null : { kind: 'verb-not-allowed', verb };
}

export function allowanceViolation(
  allowance: Allowance,
  command: Command,
): AllowanceViolation | null {
  const { rule, actionsLeft } = allowance;
  const ban = banOf(allowance, command);
  if (ban !== null) return ban;
  if (command.type === 'mutate')
    return command.on && rule !== null && rule !== command.rule ? { kind: 'second-rule' } : null;
  return actionsLeft > 0 ? null : { kind: 'no-actions-left' };
}

export function allowanceWords(
  violation: AllowanceViolation,
  { allow }: Pick<Permit, 'allow'>,
): string {
  switch (violation.kind) {
    case 'rule-not-offered':
      return t('You cannot break this rule here.');
    case 'second-rule':
      return t('You may break only one rule.');
    case 'no-actions-left':
      return t('No actions left.');
    case 'verb-not-allowed':
      return t('This `{verb}` command is not allowed here. Use: {allowed}.', {
        verb: violation.verb,
        allowed: series(allow),
      });
  }
}

/** Explains why the user cannot issue all these commands. Returns null if they can, or if there is no challenge. */
export function allowanceRefusal(
  allowance: Allowance | undefined,
  commands: readonly Command[],
): string | null {
  if (allowance === undefined || commands.length === 0) return null;
  if (allowance.over !== null) return allowance.over;
  const [violation] = commands.flatMap((command) => allowanceViolation(allowance, command) ?? []);
  if (violation !== undefined) return allowanceWords(violation, allowance);
  return commands.filter(({ type }) => type !== 'mutate').length > allowance.actionsLeft
    ? t('This takes more actions than you have left.')
    : null;
}
