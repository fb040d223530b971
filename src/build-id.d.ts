/** The version in package.json; set by vite.config.ts. */
declare const __VERSION__: string;
/** A hash of the sources that this build was made from; set by vite.config.ts. */
declare const __BUILD_ID__: string;
/**
 * A hash of the simulation's source files. Each checkpoint is stamped with it, so that a build never restores state
 * that different code has saved.
 */
declare const __ENGINE_ID__: string;

/** The languages besides English, from the files in `translations`; made by scripts/languages.mjs. */
declare module 'virtual:languages' {
  /** Maps the code of each available language to its native name. */
  export const names: Readonly<Record<string, string>>;
  // oxlint-disable-next-line typescript/consistent-type-imports -- An ambient module cannot import by a relative path.
  type Language = import('./language/translate.ts').Language;
  export const loaders: Readonly<Record<string, () => Promise<{ readonly language: Language }>>>;
}

/** The source text of every rule, by its id; made by scripts/rule-code.mjs. */
declare module 'virtual:rule-code' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- An ambient module cannot import by a relative path.
  type RuleCode = import('./projections/topics/rules/rule-code.ts').RuleCode;
  export const RULE_CODE: Readonly<Record<string, RuleCode>>;
}
