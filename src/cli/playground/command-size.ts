// Measures the size of a program's request once it has become a command.

export interface CommandSize {
  /** Its approximate size in memory, which is also a measure of the work that it causes. */
  readonly bytes: number;
  /** Its length in a recording, which writes a control byte as six characters. */
  readonly characters: number;
}

export const NO_SIZE: CommandSize = { bytes: 0, characters: 0 };

const ESCAPE_START = '\\u00';
const ESCAPE_LENGTH = 6;

export function sizeOf(command: object): CommandSize {
  const text = JSON.stringify(command);
  let bytes = text.length;
  for (let at = 0; (at = text.indexOf(ESCAPE_START, at)) >= 0; at += ESCAPE_LENGTH)
    bytes -= ESCAPE_LENGTH - 1;
  return { bytes, characters: text.length };
}

export const sumOfSizes = (a: CommandSize, b: CommandSize): CommandSize => ({
  bytes: a.bytes + b.bytes,
  characters: a.characters + b.characters,
});
