// The rows of “Your own lessons” for unreadable data, and the title and buttons that every row uses.

import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { sentence } from '../../components/sentence.tsx';
import { bookmarks } from '../../state/library/bookmarks.ts';
import { assignments } from '../../state/library/joined-assignments.ts';
import { puzzleAnswers } from '../../state/library/puzzle-answers.ts';
import { storedRules } from '../../state/library/rule-work.ts';
import { storedExercises } from '../../state/library/custom-exercises.ts';
import { storedPuzzles } from '../../state/library/custom-puzzles.ts';
import { storedScenes } from '../../state/library/stored-scenes.ts';
import type { Collection } from '../../platform/stored-collection.ts';
import { download } from '../../actions/report-and-save.ts';
import { removeUnreadableProgress, useUnreadableProgress } from '../../state/library/progress.ts';
import type { UnreadableItem } from '../../platform/web-storage.ts';
import { storedClass } from '../gradebook/stored-class.ts';
import { storedSheets } from '../homework/stored-sheets.ts';
import { ownSchedules } from '../schedule/own-schedules.ts';

export type ShowFeedback = (words: string, undo?: () => void) => void;

interface RowTitleProps {
  readonly icon: IconName;
  readonly title: string;
  readonly open: () => void;
}

export const RowTitle = ({ icon, title, open }: RowTitleProps) => (
  <button type="button" className="road-item" onClick={open}>
    <Icon name={icon} />
    <span>{title}</span>
  </button>
);

interface RowButtonsProps {
  readonly title: string;
  readonly copyLink?: (() => void) | undefined;
  readonly save?: () => void;
  readonly remove: () => void;
}

export const RowButtons = ({ title, copyLink, save, remove }: RowButtonsProps) => (
  <>
    {copyLink && (
      <Button
        look="bare"
        icon="link"
        hint={t('Copy a link to {title}', { title })}
        onClick={copyLink}
      />
    )}
    {save && (
      <Button
        look="bare"
        icon="download"
        hint={t('Save {name} as a file', { name: title })}
        onClick={save}
      />
    )}
    <Button look="bare" icon="trash" hint={t('Remove {title}', { title })} onClick={remove} />
  </>
);

/** Rows with the same title show their ids, so that they can be told apart. */
export const isRepeated = (title: string, titles: readonly string[]): boolean =>
  titles.indexOf(title) !== titles.lastIndexOf(title);

export const removedWords = (name: string): string => t('Removed {name}.', { name });

interface UnreadableProps {
  readonly item: UnreadableItem;
  /** The file name to save the item under. */
  readonly file: string;
  readonly remove: () => () => void;
  readonly say: ShowFeedback;
}

const UnreadableRow = ({ item, file, remove, say }: UnreadableProps) => (
  <li>
    <span className="own-text">
      {sentence('<strong>{name}</strong> is unreadable in this version of Loom. {reason}', {
        name: item.name,
        reason: item.reason,
      })}
    </span>
    <RowButtons
      title={item.name}
      save={() => download(item.text, file)}
      remove={() => say(removedWords(item.name), remove())}
    />
  </li>
);

function UnreadableIn<T>(props: { list: Collection<T> } & Pick<UnreadableProps, 'file' | 'say'>) {
  const { list, file, say } = props;
  const { unreadable } = list.use();
  return unreadable.map((item, i) => (
    <UnreadableRow key={i} item={item} file={file} remove={() => list.remove([item])} say={say} />
  ));
}

export function UnreadableRows({ say }: { say: ShowFeedback }) {
  const { unreadable: progress } = useUnreadableProgress();
  return (
    <>
      <UnreadableIn list={storedScenes} file="unreadable-lesson.json" say={say} />
      <UnreadableIn list={storedExercises} file="unreadable-exercise.yaml" say={say} />
      <UnreadableIn list={storedPuzzles} file="unreadable-puzzle.yaml" say={say} />
      <UnreadableIn list={storedRules.items} file="unreadable-rule.json" say={say} />
      <UnreadableIn list={puzzleAnswers.items} file="unreadable-answer.json" say={say} />
      <UnreadableIn list={ownSchedules} file="unreadable-schedule.txt" say={say} />
      <UnreadableIn list={storedSheets.items} file="unreadable-homework.json" say={say} />
      <UnreadableIn list={storedClass.items} file="unreadable-gradebook.json" say={say} />
      <UnreadableIn list={assignments} file="unreadable-assignment.json" say={say} />
      <UnreadableIn list={bookmarks} file="unreadable-place.json" say={say} />
      {progress !== null && (
        <UnreadableRow
          item={progress}
          file="unreadable-progress.json"
          remove={removeUnreadableProgress}
          say={say}
        />
      )}
    </>
  );
}
