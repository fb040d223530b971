// Types for the part of Papa Parse that Loom uses. Its published types would pull Node's types into the
// platform-independent layers.

declare module 'papaparse' {
  const papa: {
    parse(
      text: string,
      options: { delimiter: string; newline: string; preview?: number },
    ): { data: string[][]; errors: { type: string }[] };
    unparse(
      rows: readonly (readonly string[])[],
      options: { delimiter: string; newline: string; escapeFormulae: false },
    ): string;
  };
  export default papa;
}
