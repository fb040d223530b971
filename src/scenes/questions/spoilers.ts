// Keeps earlier steps from giving away the answer to a suggested question. Generated explanations such as “older
// snapshots do not see it” are replaced with a neutral sentence. The author's own text is never changed.

import { t } from '../../language/translate.ts';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import { listed } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { unitsOf, type WorkUnit } from '../../projections/topics/attempts/units.ts';
import { isBuffering, operationOfCommand } from '../../projections/topics/clients/step-requests.ts';
import { txnOf } from '../../projections/topics/transactions/transaction.ts';
import type { Micros } from '../../tikv/ids.ts';
import { hasEndedWait, plainWrite } from '../from-run/table-words.ts';
import { literalText } from '../literal-text.ts';
import type { SceneStep } from '../scene-format.ts';

/** A step's title and text. */
export interface StepWording {
  readonly title?: string;
  readonly say?: string;
}

/** Replacement text for the step at `index`. */
export interface Rewording {
  readonly index: number;
  readonly wording: StepWording;
}

/** Two generated wordings of a step's result: one that explains it, and a neutral one that gives nothing away. */
export interface StepRemarks {
  readonly explained: Required<StepWording>;
  readonly neutral: Required<StepWording>;
  /** Whether the explanation says which writes are visible to whom. */
  readonly isAboutVisibility: boolean;
  /** The journal's length at the end of the step. */
  readonly records: number;
}

/**
 * Returns both wordings of the current step. Returns null if there is no explanation, or if the explanation must be kept
 * because it reports the end of a lock wait that began before `since`.
 */
export function remarksAt(world: World, now: Micros, since: Micros): StepRemarks | null {
  if (world.transactions.list.length === 0) return null;
  const { what, then } = narrate(world, now);
  if (!then || hasEndedWait(world, since)) return null;
  const open = unitsOf(world).flatMap(({ status, name, isSetup }) =>
    status === 'open' && name !== '' && !isSetup ? name : [],
  );
  const say = t(
    '{count, plural, =0 {No transaction is open now} one {{names} is still open} other {{names} are still open}}.',
    { count: open.length, names: listed(open) },
  );
  return {
    explained: { title: what, say: then },
    neutral: { title: plainWrite(world, what)?.title ?? what, say },
    isAboutVisibility: isAboutVisibility(world),
    records: world.records,
  };
}

/** Whether the newest action is a begin, a write or a commit, and has neither failed nor had to wait. */
function isAboutVisibility(world: World): boolean {
  const command = world.deeds.list.at(-1);
  const newest = command && operationOfCommand(world, command);
  if (!newest) return false;
  const { request, outcome, txnTs = -1 } = newest;
  const goesWell = outcome ? outcome.status === 'ok' : Boolean(txnOf(world, txnTs)?.heldAt);
  return goesWell && (isBuffering(request) || ['begin', 'commit', 'move'].includes(request.type));
}

/** Returns the step's title and text with wording `from` replaced by `to`, omitting fields that do not change. */
function reworded(
  step: SceneStep,
  from: Required<StepWording>,
  to: Required<StepWording>,
): StepWording {
  const { title, say } = step;
  const hasSay = typeof say === 'string' && say.includes(from.say);
  return {
    ...(title === from.title && title !== to.title && { title: literalText(to.title) }),
    ...(hasSay && { say: say.replace(from.say, () => literalText(to.say)) }),
  };
}

/**
 * Rewords earlier steps that could spoil a question about the transaction `unit`: the previous step (unless it answers
 * its own question), and any step that has explained visibility since `unit` or an overlapping transaction began.
 */
export function neutralWordings(
  earlier: readonly SceneStep[],
  allRemarks: readonly (StepRemarks | null)[],
  world: World,
  unit: WorkUnit,
): Rewording[] {
  const overlapping = unitsOf(world).filter(({ isSetup, endN }) => !isSetup && endN > unit.n);
  const since = Math.min(unit.n, ...overlapping.map(({ n }) => n));
  return earlier.flatMap((step, index) => {
    const remarks = allRemarks[index];
    if (!remarks) return [];
    const isPrevious = index === earlier.length - 1;
    const maySpoil = remarks.isAboutVisibility
      ? isPrevious || remarks.records > since
      : isPrevious && step.ask === null;
    const wording = maySpoil ? reworded(step, remarks.explained, remarks.neutral) : {};
    return Object.keys(wording).length > 0 ? { index, wording } : [];
  });
}

/** Restores a step's explanation when the step gets its own question, unless that would spoil a later question. */
export const explainedWording = (step: SceneStep, remarks: StepRemarks | null): StepWording =>
  remarks === null || remarks.isAboutVisibility
    ? {}
    : reworded(step, remarks.neutral, remarks.explained);
