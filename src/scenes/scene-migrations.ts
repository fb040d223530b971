// The old shapes of a scene (a lesson or challenge) that stored files and links still have, and how each becomes today's.

import { isRecord } from '../base/plain.ts';
import type { FileData, Migration } from './file-format.ts';

export const SCENE_MIGRATIONS: readonly Migration[] = [renameHiToHighlight];

/** A step's `highlight` was once called `hi`. If a step has both, `highlight` wins. */
function renameHiToHighlight(scene: FileData): FileData {
  return withSteps(scene, (step) => {
    const { hi, ...rest } = step;
    return hi === undefined ? step : { highlight: hi, ...rest };
  });
}

/** Migrates every step, including those of the alternative runs (`world`) of a question's options. */
function withSteps(scene: FileData, migrateStep: Migration): FileData {
  const inWorlds = within('ask', within('options', within('world', within('script', migrateStep))));
  return within('script', (step) => migrateStep(inWorlds(step)))(scene);
}

/** Applies a migration to the object in `field`, or to each object of a list there. */
function within(field: string, migrate: Migration): Migration {
  const one = (value: unknown): unknown => (isRecord(value) ? migrate(value) : value);
  return (data) => {
    const value = data[field];
    if (value === undefined) return data;
    return { ...data, [field]: Array.isArray(value) ? value.map(one) : one(value) };
  };
}
