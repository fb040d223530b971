// A message with its values, as plain data. The floors below `language` say things this way, so that the page can word
// them in its reader's language. (messages.md#what-stays-english)

export interface Phrase {
  /** An ICU message with only simple placeholders, because `englishOf` knows no others. */
  readonly message: string;
  readonly values: Readonly<Record<string, string | number | Phrase>>;
}

/** Tells apart two messages with the same English, as in `Split (context: noun)`. It is never shown. */
export const CONTEXT = / \(context: [^()]+\)$/;

/** The scan for messages collects the first argument, so it must be a string literal. */
export const phrase = (message: string, values: Phrase['values'] = {}): Phrase => ({
  message,
  values,
});

/** What programs get. People get `worded` from `language/translate.ts`. */
export const englishOf = ({ message, values }: Phrase): string =>
  message.replace(CONTEXT, '').replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = values[name];
    return typeof value === 'object' ? englishOf(value) : String(value);
  });
