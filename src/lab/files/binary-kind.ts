// Recognizes the binary files that people choose by mistake, so that a refusal can say what the file is.

import { t } from '../../language/translate.ts';

export type BinaryKind = 'pdf' | 'picture' | 'zip' | 'other-archive' | 'old-office';

const BINARY_NAMES: Readonly<Record<BinaryKind, () => string>> = {
  pdf: () => t('a PDF file'),
  picture: () => t('a picture'),
  zip: () => t('a zip archive or an office document'),
  'other-archive': () => t('an archive other than zip'),
  'old-office': () => t('a file in an old format of Office or Outlook'),
};

export const binaryName = (kind: BinaryKind): string => BINARY_NAMES[kind]();

/** Each character of a pattern matches the byte with the same number. */
const SIGNATURES: readonly (readonly [begins: RegExp, kind: BinaryKind])[] = [
  [/^%PDF-/, 'pdf'],
  [/^(?:\x89PNG|\xFF\xD8\xFF|GIF8[79]a|RIFF.{4}WEBP|.{4}ftyp(?:heic|avif))/s, 'picture'],
  [/^PK[^ -~\s\x80-\xFF]{2}/, 'zip'],
  [/^(?:Rar![^ -~]|7z\xBC\xAF|[^ -~\x80-\xFF]\x8B[\b]|.{256}\0ustar)/s, 'other-archive'],
  [/^\xD0\xCF.\xE0\xA1\xB1/s, 'old-office'],
];

export function binaryKind(bytes: Uint8Array): BinaryKind | null {
  const start = String.fromCharCode(...bytes.subarray(0, 512));
  return SIGNATURES.find(([begins]) => begins.test(start))?.[1] ?? null;
}
