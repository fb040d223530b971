// The dialog that makes a puzzle by adding a story, a goal and allowed changes to a schedule, or edits a stored one. A
// background search checks that it is solvable.

import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { create } from 'zustand';
import { errorText } from '../../../base/assert.ts';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';
import { inLanguage, retyped, trimmed } from '../../../language/authored.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { ScheduleExample } from '../../../schedules/examples.ts';
import { serialForm } from '../../../schedules/notation/orders.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { MODE_TITLES } from '../../../schedules/pictures/grid-words.ts';
import { planOfPuzzle } from '../../../puzzles/fixes.ts';
import { checkPuzzle, type PuzzleCheck } from '../../../puzzles/judge-puzzle.ts';
import { fixWords, goalWords, hazardWords, puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import { printHazard, type Puzzle } from '../../../puzzles/puzzle.ts';
import { HARM_MAX, STORY_MAX, TITLE_MAX, type PuzzleRead } from '../../../puzzles/read-puzzle.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import { MODES } from '../../../sim/mark.ts';
import { copyPuzzleLink, openPuzzle, savePuzzle } from '../../actions/puzzle-address.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox, Select, TextField } from '../../components/fields.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { Modal } from '../../components/modal.tsx';
import { navigate } from '../../navigation/navigate.ts';
import { offersTeaching } from '../../navigation/page-meta.ts';
import { showNotice } from '../../platform/notices.ts';
import {
  draftOf,
  hazardsIn,
  readDraft,
  type PuzzleDraft,
  type PuzzleRules,
  type PuzzleTexts,
} from './maker-draft.ts';
import { storeEditedPuzzle, storeNewPuzzle, type PuzzleFile } from './store-draft.ts';

interface Props {
  readonly plan: RunPlan;
  /** An example schedule supplies the default title and story. */
  readonly example?: ScheduleExample | undefined;
  readonly onClose: () => void;
}

/** The draft outlives the dialog, so that a teacher can change the schedule or play the puzzle and then come back. */
const useDraft = create<PuzzleDraft>()(() => ({
  typed: {},
  rules: { breaksWith: 'wrong', avoid: [], modes: MODES, locks: true, moves: false },
}));

/** Dummy text for the solvability search, so that typing a title or story does not restart it. */
const DUMMY_TEXTS: PuzzleTexts = { title: 'x', story: 'x', harm: '', roles: [] };

interface Search {
  readonly draft: PuzzleRead;
  readonly progress?: { readonly tried: number; readonly total: number };
  readonly found?: PuzzleCheck;
  readonly error?: string;
}

function useSearch(draft: PuzzleRead): Search {
  const [search, setSearch] = useState<Search>({ draft });
  useEffect(() => {
    if (!draft.ok) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const report = (update: Omit<Search, 'draft'>): void => {
      if (!signal.aborted) setSearch({ draft, ...update });
    };
    const onProgress = (tried: number, total: number): void =>
      report({ progress: { tried, total } });
    const threads = experimentThreads();
    asWork('orders', checkPuzzle(draft.puzzle, { threads, signal, onProgress }))
      .then((found) => report({ found }))
      .catch((thrown: unknown) => report({ error: errorText(thrown) }));
    return () => controller.abort();
  }, [draft]);
  return search.draft === draft ? search : { draft };
}

function statusOf({ draft, progress, found, error }: Search): [words: string, tone?: string] {
  if (!draft.ok) return [draft.problem.message, 'fault'];
  if (error !== undefined) return [t('The runs stopped: {problem}', { problem: error }), 'fault'];
  if (found?.fix)
    return [
      paragraph([
        t('It can be broken and fixed. Here is a fix with the fewest changes.'),
        fixWords(draft.puzzle, found.fix),
      ]),
      'commit',
    ];
  if (found !== undefined) return [paragraph(found.problems), 'fault'];
  if (progress === undefined) return [t('Searching for an order that breaks it…')];
  const { tried, total } = progress;
  return [
    t('It can be broken. Searching for a fix: {tried, number} of {total, number} tried…', {
      tried,
      total,
    }),
  ];
}

/** Opens the Assignments page. It does not add the puzzle, because students may already have the current assignment. */
function openAssignments(puzzle: Puzzle): void {
  navigate({ screen: 'teachers', page: 'assignments' });
  const title = puzzleTitle(puzzle);
  showNotice({
    text: t('Choose an assignment, and check “{title}” among your own tasks.', { title }),
  });
}

const toggled = <Item,>(items: readonly Item[], item: Item): Item[] =>
  items.includes(item) ? items.filter((each) => each !== item) : [...items, item];

interface CheckProps {
  readonly words: string;
  readonly isOn: boolean;
  readonly isRequired?: boolean;
  readonly onToggle: () => void;
}

const Check = ({ words, isOn, isRequired = false, onToggle }: CheckProps): ReactNode => (
  <Checkbox checked={isOn || isRequired} disabled={isRequired} onChange={onToggle}>
    {words}
  </Checkbox>
);

/** The schedule from which the draft was last stored as a puzzle, until the draft is edited again. */
let storedFrom: string | null = null;

export function PuzzleMaker(props: Props): ReactNode {
  const { typed, rules } = useDraft();
  const schedule = printSchedule(serialForm(props.plan.schedule));
  // The texts of a finished puzzle must not hide the title and story of another example.
  const isLeftOver = props.example !== undefined && storedFrom !== null && storedFrom !== schedule;
  const draft = { typed: isLeftOver ? {} : typed, rules };
  const onDraft = (next: PuzzleDraft): void => {
    storedFrom = null;
    useDraft.setState(next);
  };
  const store = (puzzle: Puzzle): PuzzleFile => {
    onDraft(draft);
    storedFrom = schedule;
    return storeNewPuzzle(puzzle);
  };
  return <PuzzleDialog {...props} draft={draft} onDraft={onDraft} store={store} />;
}

export function PuzzleEditor({
  file,
  onClose,
}: { readonly file: PuzzleFile } & Pick<Props, 'onClose'>): ReactNode {
  const { puzzle } = file;
  const plan = useMemo(() => planOfPuzzle(puzzle), [puzzle]);
  const [draft, setDraft] = useState(() => draftOf(puzzle));
  const saved = useRef(file);
  const store = (edited: Puzzle): PuzzleFile => {
    saved.current = storeEditedPuzzle(edited, saved.current);
    return saved.current;
  };
  return (
    <PuzzleDialog
      plan={plan}
      edited={puzzle}
      draft={draft}
      onDraft={setDraft}
      store={store}
      onClose={onClose}
    />
  );
}

interface DialogProps extends Props {
  readonly edited?: Puzzle;
  readonly draft: PuzzleDraft;
  readonly onDraft: (draft: PuzzleDraft) => void;
  readonly store: (puzzle: Puzzle) => PuzzleFile;
}

function PuzzleDialog(props: DialogProps): ReactNode {
  const { plan, example, edited, draft, onDraft, store, onClose } = props;
  const { typed, rules } = draft;
  const texts: PuzzleTexts = {
    title: example?.title() ?? '',
    story: example?.story() ?? '',
    harm: '',
    roles: example?.roles() ?? [],
    ...typed,
  };
  const search = useSearch(useMemo(() => readDraft(plan, rules, DUMMY_TEXTS), [plan, rules]));
  const hasTexts = trimmed(texts.title) !== null && trimmed(texts.story) !== null;
  const isSolvable = Boolean(search.found?.fix);
  const [status, tone] = statusOf(search);
  const field = (
    name: 'title' | 'story' | 'harm',
  ): { value: string; onChange: (text: string) => void } => ({
    value: inLanguage(texts[name]),
    onChange: (text) => onDraft({ rules, typed: { ...typed, [name]: retyped(texts[name], text) } }),
  });
  const action = (
    words: string,
    act: (puzzle: Puzzle, text: string) => void,
    look = '',
  ): ReactNode => {
    const finish = (): void => {
      const read = readDraft(plan, rules, texts, edited);
      if (!read.ok) return;
      const { puzzle, text } = store(read.puzzle);
      act(puzzle, text);
    };
    return (
      <Button look={look} disabled={!hasTexts || !isSolvable} onClick={finish}>
        {words}
      </Button>
    );
  };
  return (
    <Modal
      className="puzzle-maker"
      title={edited ? t('Edit the puzzle') : t('Make a puzzle')}
      about={t('Students get {schedule} in the mode “{mode}”.', {
        schedule: printSchedule(serialForm(plan.schedule)),
        mode: MODE_TITLES[plan.mode](),
      })}
      onClose={onClose}
    >
      <form onSubmit={(event) => event.preventDefault()}>
        <TextField label={t('Title')} {...field('title')} maxLength={TITLE_MAX} />
        <TextField
          label={t('Story (context: of a puzzle)')}
          rows={2}
          {...field('story')}
          maxLength={STORY_MAX}
        />
        <RuleFields
          plan={plan}
          rules={rules}
          onRules={(changed) => onDraft({ typed, rules: changed })}
        >
          <TextField
            label={t('The same in the story’s words (optional)')}
            {...field('harm')}
            maxLength={HARM_MAX}
            placeholder={t('Money is lost.')}
          />
        </RuleFields>
        <p className="puzzle-maker-status" role="status" data-tone={tone}>
          <Ticked>
            {paragraph([
              status,
              isSolvable && !hasTexts ? t('It still needs a title and a story.') : null,
            ])}
          </Ticked>
        </p>
      </form>
      <div className="dialog-actions">
        {!edited && offersTeaching() && action(t('Go to Assignments'), openAssignments)}
        {action(t('Save as a file'), savePuzzle)}
        {action(t('Copy a link'), copyPuzzleLink)}
        {action(t('Play it'), openPuzzle, edited ? '' : 'primary')}
        {edited && action(t('Save'), onClose, 'primary')}
      </div>
    </Modal>
  );
}

interface RuleProps {
  readonly plan: RunPlan;
  readonly rules: PuzzleRules;
  readonly onRules: (rules: PuzzleRules) => void;
  /** A field shown next to the “An order breaks it if” dropdown. */
  readonly children: ReactNode;
}

function RuleFields({ plan, rules, onRules, children }: RuleProps): ReactNode {
  const set = (change: Partial<PuzzleRules>): void => onRules({ ...rules, ...change });
  const hazards = hazardsIn(plan.schedule).map((each) => [printHazard(each), each] as const);
  return (
    <>
      <div className="puzzle-maker-pair">
        <label className="field">
          {t('An order breaks it if')}
          <Select
            className="select"
            options={hazards.map(([name, hazard]) => [name, hazardWords(hazard)])}
            value={rules.breaksWith}
            onChange={(breaksWith) => set({ breaksWith })}
          />
        </label>
        {children}
      </div>
      <fieldset>
        <legend>{t('A fix has to meet these goals')}</legend>
        {hazards.map(([name, hazard]) => (
          <Check
            key={name}
            words={goalWords(hazard)}
            isOn={rules.avoid.includes(name)}
            isRequired={hazard.kind === 'wrong' || name === rules.breaksWith}
            onToggle={() => set({ avoid: toggled(rules.avoid, name) })}
          />
        ))}
      </fieldset>
      <fieldset>
        <legend>{t('Students may choose these modes')}</legend>
        {MODES.map((mode) => (
          <Check
            key={mode}
            words={MODE_TITLES[mode]()}
            isOn={rules.modes.includes(mode)}
            isRequired={mode === plan.mode}
            onToggle={() => set({ modes: toggled(rules.modes, mode) })}
          />
        ))}
      </fieldset>
      <fieldset>
        <legend>{t('Students may change the programs')}</legend>
        <Checkbox checked={rules.locks} onChange={() => set({ locks: !rules.locks })}>
          {t('Lock or unlock a read')}
        </Checkbox>
        <Checkbox checked={rules.moves} onChange={() => set({ moves: !rules.moves })}>
          {t('Move a step within its program')}
        </Checkbox>
      </fieldset>
    </>
  );
}
