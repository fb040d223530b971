// The error that stops reading an experiment at its first mistake. `readExperiment` turns it into an error result.

import type { Read } from '../lab/recording/recording-format.ts';
import type { FieldPath } from '../lab/syntax/field-path.ts';

export class FieldError extends Error {
  readonly path: FieldPath;
  /** The message without the point of the experiment at which the mistake was found. */
  readonly problem: string;

  constructor(path: FieldPath, message: string, problem: string = message) {
    super(message);
    this.path = path;
    this.problem = problem;
  }
}

/** Throws if a check found a problem, and does nothing for null. */
export function refuseField(path: FieldPath, problem: string | null): void {
  if (problem !== null) throw new FieldError(path, problem);
}

export function accepted<Found>(path: FieldPath, read: Read<Found>): Found {
  if (!read.ok) throw new FieldError(path, read.reason);
  return read;
}
