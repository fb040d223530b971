// A saved lesson explains each step, as in “older snapshots do not see it”, and that may answer a question about the next
// step. So such a question puts a neutral sentence in place of Loom's. The author's own words are never changed.

import { t } from '../../language/translate.ts';
import { writeWords } from '../../projections/explanations/narrator/buffered-writes.ts';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import { listed, shown } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { unitsOf } from '../../projections/topics/attempts/units.ts';
import { touchedKeysWords } from '../../projections/topics/clients/request-words.ts';
import { operationOfDeed, stepAround } from '../../projections/topics/clients/step-requests.ts';
import { txnOf } from '../../projections/topics/transactions/transaction.ts';
import type { Micros } from '../../tikv/ids.ts';
import { hasEndedWait } from '../from-run/table-words.ts';
import { literalText } from '../literal-text.ts';
import type { Step } from '../scene-format.ts';

/** A step's title and text. */
export interface StepWording {
  readonly title?: string;
  readonly say?: string;
}

/** Two ways in which Loom can word the end of a step. */
export interface Remarks {
  readonly explained: Required<StepWording>;
  readonly neutral: Required<StepWording>;
}

/** Null if the narrator explains nothing, or tells the end of a wait that began before `since`, which the class must hear. */
export function remarksAt(world: World, now: Micros, since: Micros): Remarks | null {
  if (world.transactions.list.length === 0) return null;
  const { what, then } = narrate(world, now);
  if (!then || hasEndedWait(world, since)) return null;
  const open = unitsOf(world).flatMap(({ fate, name, isSetup }) =>
    fate === 'open' && name !== '' && !isSetup ? name : [],
  );
  const say = t(
    '{count, plural, =0 {No transaction is open now} one {{names} is still open} other {{names} are still open}}.',
    { count: open.length, names: listed(open) },
  );
  return {
    explained: { title: what, say: then },
    neutral: { title: plainWrite(world, what) ?? what, say },
  };
}

/** The headline of a write that takes no lock says who can see it. */
function plainWrite(world: World, headline: string): string | null {
  const deed = world.deeds.list.at(-1);
  const asked = deed && operationOfDeed(world, deed);
  if (!asked || writeWords(world, asked)?.what !== headline) return null;
  const writer = txnOf(world, asked.txnTs ?? -1);
  if (writer === null || (writer.pessimistic && !asked.isUnlocked)) return null;
  const { request } = stepAround(world, asked.op) ?? asked;
  const txn = writer.name;
  const key = touchedKeysWords(request);
  return 'value' in request
    ? t('{txn} wrote {key} = {value}.', { txn, key, value: shown(request.value) })
    : t('{txn} deleted {key}.', { txn, key });
}

/** The fields that change if one wording takes the other's place. */
function reworded(step: Step, from: Required<StepWording>, to: Required<StepWording>): StepWording {
  const { title, say } = step;
  const hasSay = typeof say === 'string' && say.includes(from.say);
  return {
    ...(title === from.title && title !== to.title && { title: literalText(to.title) }),
    ...(hasSay && { say: say.replace(from.say, () => literalText(to.say)) }),
  };
}

/** The answer to a question keeps its explanation. */
export const neutralWording = (step: Step, remarks: Remarks | null): StepWording =>
  remarks === null || step.ask !== null ? {} : reworded(step, remarks.explained, remarks.neutral);

/** A step that was made neutral gets its explanation back once it has a question itself. */
export const explainedWording = (step: Step, remarks: Remarks | null): StepWording =>
  remarks === null ? {} : reworded(step, remarks.neutral, remarks.explained);
