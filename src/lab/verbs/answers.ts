// Defines the results that the lab returns for console lines and its other calls, in the page and in Node.

import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { LineRefused, RefusalKind } from './refusals.ts';
import type { QueryResult, Pace } from './verb.ts';

export interface LabVersion {
  readonly loom: string;
  /** The fingerprint of the sources that this build was made from. */
  readonly build: string;
  /** The format of the recordings that it writes and reads. */
  readonly recording: string;
}

export type RunAnswer =
  /** The command was accepted and recorded as `line`. */
  | {
      readonly ok: true;
      readonly kind: 'command';
      readonly line: string;
      readonly command: Command;
      /** The number of the command's record in the journal, from which its effects can be traced. */
      readonly record: number;
      readonly op: number | null;
      /** Whether the line ended in `&`, so that the caller should not wait for the operation to end. */
      readonly background?: boolean;
      /** How the command differs from what the line seems to ask for. */
      readonly note?: string;
      /** The cluster runs an earlier edition, and later ones refuse this line or read it differently. */
      readonly warning?: string;
      readonly at: number;
    }
  /** Time now runs, is stopped, or has another speed. */
  | { readonly ok: true; readonly kind: 'pace'; readonly pace: Pace; readonly at: number }
  /** `fragment` is `#m=…`: behind the address of the page it leads to the moment, milliseconds. */
  | {
      readonly ok: true;
      readonly kind: 'link';
      readonly fragment: string;
      readonly moment: number;
      readonly at: number;
    }
  /** Time went on. */
  | { readonly ok: true; readonly kind: 'time'; readonly at: number }
  /** Something was looked up; nothing was recorded. */
  /** `look`: what was looked at, for callers that can show it better than as text. */
  | {
      readonly ok: true;
      readonly kind: 'text';
      readonly text: string;
      readonly look?: QueryResult;
      readonly warning?: string;
      readonly at: number;
    }
  /** An empty line or a remark. */
  | { readonly ok: true; readonly kind: 'nothing'; readonly at: number }
  /** Nothing was done. */
  | LineRefused;

/** The reason that a condition was not met. */
export type UnmetKind = Extract<
  RefusalKind,
  'timed-out' | 'canceled' | 'bad-expression' | 'no-cluster'
>;

export interface UntilOptions {
  /** Virtual time from now, as milliseconds or a duration such as `5s`. The default is 30 s. */
  readonly within?: number | string;
}

/** `moved` is false if no input will ever come. */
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
      /** The part of `why` that names fields or events that do not exist. */
      readonly typos?: string;
    };

export interface EventsAnswer {
  readonly first: number;
  readonly next: number;
  readonly records: readonly JournalRecord[];
}

export type IdleAnswer = { readonly idle: true } | { readonly idle: false; readonly why: string };
