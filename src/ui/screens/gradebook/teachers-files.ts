// Finds the teacher's own assignment and challenge files among the submissions, and stores them to grade the rest.

import type { Submission } from '../../../grading/files/collect.ts';
import { personOfPath } from '../../../grading/files/people.ts';
import { tryRead, readFailure } from '../../../grading/files/read-failure.ts';
import { t } from '../../../language/translate.ts';
import { readSceneText } from '../../../scenes/scene-yaml.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { replaceRoute, routeNow } from '../../navigation/navigate.ts';
import { peekAtFile } from '../../platform/file-text.ts';
import { closeNotice, showNotice } from '../../platform/notices.ts';
import { isIdTaken, storeScene } from '../../state/library/custom-scenes.ts';
import { fileKindOf } from '../../../lab/files/file-kind.ts';
import { openAssignmentFiles, useAssignments } from './assignments-store.ts';
import type { DroppedSource } from './dropped-files.ts';

/**
 * Imports an assignment file from `sources` and returns the other files. Nothing is imported if an assignment is already
 * stored, so that a student's file cannot replace the teacher's.
 */
export async function withoutAssignment(
  sources: readonly DroppedSource[],
): Promise<readonly DroppedSource[]> {
  if (useAssignments.getState().all.length > 0) return sources;
  const topLevelFiles = sources.flatMap(({ path, file }) =>
    file?.name === path && personOfPath(path) === null ? [file] : [],
  );
  for (const file of topLevelFiles) {
    const text = await peekAtFile(file);
    // Skip a class file (Loom bundled with the assignment) among other files: a student probably submitted it by mistake.
    if (fileKindOf(text) === 'class-file' ? sources.length > 1 : fileKindOf(text) !== 'assignment')
      continue;
    const assignmentFiles = topLevelFiles.filter(
      (each) => each === file || text.includes(each.name),
    );
    closeNotice();
    const opened = await openAssignmentFiles(assignmentFiles);
    // Ignore the error for other file types, because a form export or an email may merely quote an assignment.
    if (!opened.ok && !/\.(ya?ml|json|html?)$/i.test(file.name)) continue;
    if (!opened.ok) showNotice({ tone: 'replication', text: opened.reason });
    else if (routeNow().screen === 'teachers')
      replaceRoute({ screen: 'teachers', page: 'gradebook' });
    return sources.filter((source) => !assignmentFiles.some((each) => each === source.file));
  }
  return sources;
}

/** Stores a teacher's challenge file and removes it from the submissions. A student's copy is never stored. */
export function withoutChallenge(submission: Submission): Submission[] {
  const { payload, owner } = submission;
  if (payload.kind !== 'file' || owner !== null || fileKindOf(payload.text) !== 'lesson')
    return [submission];
  const read = tryRead(() => readSceneText(payload.text));
  // Never replace a stored challenge, because the file may be a student's copy with easier goals.
  if (read.ok && !isIdTaken(read.scene)) {
    const title = sceneTitle(storeScene(read.scene, payload.text));
    showNotice({ text: t('Added your challenge “{title}”', { title }) });
    return [];
  }
  const problem = read.ok
    ? readFailure('nothing', () =>
        t(
          'This file differs from your challenge {challenge}, so it is ignored. To use it instead, open it under For teachers.',
          { challenge: read.scene.id },
        ),
      )
    : read;
  return [{ ...submission, payload: { kind: 'none', problem } }];
}
