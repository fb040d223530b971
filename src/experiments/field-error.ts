// Ends the reading of an experiment at its first mistake. `readExperiment` turns the error into a refusal.

import type { Read } from '../lab/recording/recording-format.ts';
import type { FieldPath } from '../lab/syntax/field-path.ts';

export class FieldError extends Error {
  readonly path: FieldPath;

  constructor(path: FieldPath, message: string) {
    super(message);
    this.path = path;
  }
}

/** A check returns null if it finds nothing, and then nothing is refused. */
export function refuseField(path: FieldPath, problem: string | null): void {
  if (problem !== null) throw new FieldError(path, problem);
}

export function accepted<Found>(path: FieldPath, read: Read<Found>): Found {
  if (!read.ok) throw new FieldError(path, read.reason);
  return read;
}
