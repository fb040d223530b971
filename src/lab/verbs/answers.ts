// Defines the results of console lines and of the other calls on a lab (the API to a simulated cluster), in the page and
// in Node.

import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { LineRefused, RefusalKind } from './refusals.ts';
import type { QueryResult, Pace } from './verb.ts';

export interface LabVersion {
  readonly loom: string;
  /** A fingerprint of this build's source files. */
  readonly build: string;
  /** The recording format that this build reads and writes. */
  readonly recording: string;
}

export type RunAnswer =
  /** The command was accepted and recorded as `line`. */
  | {
      readonly ok: true;
      readonly kind: 'command';
      readonly line: string;
      readonly command: Command;
      /** The command's journal record number, from which its effects can be traced. */
      readonly record: number;
      readonly op: number | null;
      /** Whether the line ended in `&`, so that the caller should not wait for the operation to end. */
      readonly background?: boolean;
      /** A note if the command does something other than what the line seems to ask for. */
      readonly note?: string;
      readonly at: number;
    }
  /** The line started or stopped the clock, or changed its speed. */
  | { readonly ok: true; readonly kind: 'pace'; readonly pace: Pace; readonly at: number }
  /** The line created a link. Appending `fragment` (`#m=…`) to the page's URL opens the run at `moment`, in milliseconds. */
  | {
      readonly ok: true;
      readonly kind: 'link';
      readonly fragment: string;
      readonly moment: number;
      readonly at: number;
    }
  /** The line advanced virtual time. */
  | { readonly ok: true; readonly kind: 'time'; readonly at: number }
  /** The line was a query, so nothing was recorded. `look` holds the result in structured form. */
  | {
      readonly ok: true;
      readonly kind: 'text';
      readonly text: string;
      readonly look?: QueryResult;
      readonly at: number;
    }
  /** The line was empty or a comment. */
  | { readonly ok: true; readonly kind: 'nothing'; readonly at: number }
  | LineRefused;

/** Why a condition was not met. */
export type UnmetKind = Extract<
  RefusalKind,
  'timed-out' | 'canceled' | 'bad-expression' | 'no-cluster'
>;

export interface UntilOptions {
  /** The timeout in virtual time, as milliseconds or a duration such as `5s`. The default is 30 s. */
  readonly within?: number | string;
}

/** The result of a single step. `moved` is false if the simulation has nothing left to run. */
export interface StepAnswer {
  readonly moved: boolean;
  readonly at: number;
}

export type UntilAnswer =
  | { readonly met: true; readonly at: number }
  | {
      readonly met: false;
      readonly kind: UnmetKind;
      readonly at: number;
      readonly why: string;
      /** The time limit in milliseconds. Set only if the wait timed out. */
      readonly timedOutAfter?: number;
      /** The part of the `why` message that reports nonexistent fields or events. */
      readonly typos?: string;
    };

export interface EventsAnswer {
  readonly first: number;
  readonly next: number;
  readonly records: readonly JournalRecord[];
}

export type IdleAnswer = { readonly idle: true } | { readonly idle: false; readonly why: string };
