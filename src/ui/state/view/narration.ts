// Several parts of the page follow the narrator, which speaks only once for each moment.

import { equalPlain } from '../../../base/plain.ts';
import { languageNow } from '../../../language/translate.ts';
import type { BrokenInvariant } from '../../../projections/explanations/events/activity-words.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import type { Told } from '../../../projections/explanations/narrator/told.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';

const kept = new WeakMap<World, { asked: unknown; language: unknown; told: Told }>();

export function narration(world: World, at: Micros, broken: readonly BrokenInvariant[] = []): Told {
  const asked = [world.records, at, broken];
  const language = languageNow();
  const last = kept.get(world);
  if (last?.language === language && equalPlain(last.asked, asked)) return last.told;
  const told = narrate(world, at, broken);
  kept.set(world, { asked, language, told });
  return told;
}
