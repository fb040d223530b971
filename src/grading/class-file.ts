// Bundles all of Loom, with a teacher's lessons or assignment, into one HTML file that opens without a server.

import { strFromU8, strToU8, zipSync } from 'fflate';
import { base64Of } from '../lab/recording/base64.ts';
import { LINK_LENGTH_MAX } from '../lab/recording/link-body.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import type { LocalizedText } from '../language/authored.ts';
import { t } from '../language/translate.ts';
import { forStudents } from '../scenes/for-students.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { sceneFragment } from '../scenes/scene-link.ts';
import { assignmentFragment } from './assignment-link.ts';
import type { Assignment } from './assignment.ts';
import { builtFiles, withMeta, type ReadBuilt } from './built-files.ts';
import { withNoScriptAdvice } from './no-scripts.ts';

/** The file's embedded content. It is stored as links, so answer hiding and backward compatibility work as they do for links. */
export interface ClassContent {
  /** The query and fragment that the file opens on startup, or empty for the start screen. */
  readonly opens: string;
  /** Links to the lessons listed in the course. */
  readonly lessons: readonly string[];
  /** The title to show when scripts cannot run. */
  readonly title?: LocalizedText | undefined;
}

export function classContent(
  assignment: Assignment | null,
  scenes: readonly Scene[],
): ClassContent {
  const hidesAnswersOf = ({ id }: Scene): boolean =>
    (assignment?.tasks ?? []).some(
      (task) => task.kind === 'lesson' && task.id === id && task.answers === 'hidden',
    );
  const lessons = scenes.map((scene) =>
    sceneFragment(hidesAnswersOf(scene) ? forStudents(scene, 'hidden') : scene),
  );
  if (assignment !== null)
    return { opens: assignmentFragment(assignment), lessons, title: assignment.title };
  if (lessons.length > 1) return { opens: '?course', lessons };
  return { opens: lessons[0] ?? '', lessons, title: scenes[0]?.title };
}

// Untranslated: Loom is a name.
const NAME = 'Loom';
const EMPTY_ARCHIVE = /(<script [^>]*id="loom-archive"[^>]*>)(<\/script>)/;
const EMBEDDED = /\.\/((?:assets\/)?[\w-]+\.(woff2|svg))/g;
const TYPES: Readonly<Record<string, string>> = { woff2: 'font/woff2', svg: 'image/svg+xml' };

export async function classFile(
  { opens, lessons, title = NAME }: ClassContent,
  read: ReadBuilt,
): Promise<Read<{ readonly html: Uint8Array }>> {
  const length = Math.max(...[opens, ...lessons].map((link) => link.length));
  if (length > LINK_LENGTH_MAX)
    return refuse(
      t(
        'This lesson or assignment packs into {length} characters, and Loom reads at most {most}. Divide it in two.',
        { length, most: LINK_LENGTH_MAX },
      ),
    );
  const files = await builtFiles(read);
  const shell = Object.keys(files).find((path) => path.startsWith('assets/single-file-'));
  const bytesAt = (path = ''): Uint8Array => files[path] ?? new Uint8Array();
  const page = strFromU8(bytesAt(shell))
    .replaceAll(
      EMBEDDED,
      (_, path: string, kind: string) => `data:${TYPES[kind]};base64,${base64Of(bytesAt(path))}`,
    )
    .replace(EMPTY_ARCHIVE, `$1${base64Of(zipSync(files))}$2`);
  const pairs = [
    ...(opens === '' ? [] : [['loom-opens', opens] as const]),
    ...lessons.map((link) => ['loom-lesson', link] as const),
  ];
  const html = withNoScriptAdvice(withMeta(page, pairs), 'file', title, files);
  return { ok: true, html: strToU8(html) };
}
