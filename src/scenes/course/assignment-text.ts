// An assignment as the YAML file that a teacher writes and keeps.

import { isNode, LineCounter, parseDocument, stringify } from 'yaml';
import { SCENE_BYTES_MAX, sizeProblem } from '../../lab/recording/limits.ts';
import { refuse } from '../../lab/recording/recording-format.ts';
import { withoutDefaults } from '../scene-text.ts';
import {
  assignmentData,
  readAssignment,
  type Assignment,
  type AssignmentRead,
  type Library,
  type OpenScene,
} from './assignment.ts';

/** Errors have a line and a column. Never throws for what is in the text. */
export function readAssignmentText(
  text: string,
  library: Library,
  open?: OpenScene,
): AssignmentRead {
  const tooLarge = sizeProblem(text.length, SCENE_BYTES_MAX);
  if (tooLarge !== null) return refuse(tooLarge);
  const lines = new LineCounter();
  const refuseAt = (offset: number, reason: string) => {
    const { line, col } = lines.linePos(offset);
    return refuse(`Line ${line}, column ${col}: ${reason}`);
  };
  try {
    const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
    const [error] = document.errors;
    if (error !== undefined)
      return refuseAt(
        error.pos[0],
        error.code === 'BLOCK_AS_IMPLICIT_KEY'
          ? 'Text with a colon must be in quotes, such as "Week 3: elections".'
          : `${error.message.slice(0, 200)}. An assignment must be valid YAML or JSON.`,
      );
    for (const field of ['title', 'about']) {
      const node = document.get(field, true) as {
        type?: string;
        comment?: string;
        range: number[];
      };
      if (isNode(node) && node.type === 'PLAIN' && /^\S/.test(node.comment ?? ''))
        return refuseAt(node.range[1] ?? 0, `# starts a comment. Put the ${field} in quotes.`);
    }
    const read = readAssignment(document.toJS({ maxAliasCount: 0 }), library, open);
    if (read.ok) return read;
    const place: unknown = read.path && document.getIn(read.path, true);
    return isNode(place) && place.range ? refuseAt(place.range[0], read.reason) : read;
  } catch (error) {
    if (!(error instanceof RangeError || error instanceof ReferenceError)) throw error;
    return refuse('An assignment cannot use YAML aliases or be nested this deeply.');
  }
}

export const writeAssignmentText = (assignment: Assignment): string =>
  stringify(withoutDefaults(assignmentData(assignment)), {
    lineWidth: 100,
    aliasDuplicateObjects: false,
  });
