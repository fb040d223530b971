// Defines a phrase: a translatable message and its values, as plain data. The layers below `language` produce phrases, so
// that the page can display them in the user's language. (architecture.md#what-stays-english)

export interface Phrase {
  /** An ICU message. It may use only simple placeholders, because `englishOf` supports nothing else. */
  readonly message: string;
  readonly values: Readonly<Record<string, string | number | Phrase>>;
}

/** Matches the hidden suffix that distinguishes messages with the same English text, as in `Split (context: noun)`. */
export const CONTEXT = / \(context: [^()]+\)$/;

/** Creates a phrase. `message` must be a string literal, so that the message extractor can find it. */
export const phrase = (message: string, values: Phrase['values'] = {}): Phrase => ({
  message,
  values,
});

/** Formats a phrase in English, for machine-readable output. For users, call `worded` from `language/translate.ts`. */
export const englishOf = ({ message, values }: Phrase): string =>
  message.replace(CONTEXT, '').replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = values[name];
    return typeof value === 'object' ? englishOf(value) : String(value);
  });
