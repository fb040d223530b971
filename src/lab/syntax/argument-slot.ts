// Describes the arguments that may appear at a position in a console line. For completion, the normal parser runs over
// the words before the cursor and records what it would accept next, so completion needs no grammar of its own.

import type { NodeKind } from '../../tikv/ids.ts';
import type { ArgumentName } from './argument-words.ts';

export type ArgSlot =
  /** `means` describes each word that has a special meaning in this position. */
  | {
      readonly type: 'words';
      readonly words: readonly string[];
      readonly means?: (word: string) => string;
    }
  | { readonly type: 'option'; readonly name: string }
  /** `many` means that several nodes may be given, separated by `,` or `|`. */
  | { readonly type: 'node'; readonly kinds: readonly NodeKind[]; readonly many?: boolean }
  /** A membership change, such as `+s4` or `-s1`. */
  | { readonly type: 'change' }
  | { readonly type: 'region' }
  | { readonly type: 'key' }
  | { readonly type: 'duration' }
  | { readonly type: 'share' }
  | { readonly type: 'message' }
  | { readonly type: 'message-kind' }
  | { readonly type: 'transaction' }
  | { readonly type: 'rule' }
  | { readonly type: 'setting' }
  /** Anything that the `why` command can explain. */
  | { readonly type: 'subject' }
  | { readonly type: 'operation' }
  | { readonly type: 'expression' }
  /** A console command's name, as the argument of `help`. */
  | { readonly type: 'verb' }
  /** Completion has nothing to offer for this argument. */
  | { readonly type: 'free'; readonly what: ArgumentName };

/** Thrown to stop parsing during tab completion, once the candidates at the cursor have been collected. */
export class EndOfLine extends Error {
  override readonly name = 'EndOfLine';
}
