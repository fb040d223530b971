// All lessons in their groups, and the challenges. Each lesson is the question that one can answer after it.

import { useEffect } from 'react';
import { builtInExercises } from '../../exercises/catalog.ts';
import { inLanguage, type SceneSource } from '../../scenes/scene-format.ts';
import {
  CHALLENGES,
  COURSE,
  OPERATORS_TRACK,
  TRACKS,
  type Group,
} from '../../lessons/catalogue.ts';
import { goToBank } from '../views/bank/open-bank.ts';
import { Icon } from '../kit/icon.tsx';
import { navigate, useNavigation } from '../navigation/navigate.ts';
import { clusterScreen } from '../actions/cluster-screen.ts';
import { useOwnExercises } from '../player/own-exercises.ts';
import { useRuleWork, workOn } from '../player/rule-work.ts';
import { useLive } from '../world/live.ts';
import { YourAssignments } from './homework/your-assignments.tsx';
import { OwnLessons } from './teach/own-lessons.tsx';
import { Teachers } from './teach/teachers.tsx';
import { LearnBar } from './learn/learn-bar.tsx';
import { progressOf, useProgress, type Progress } from './learn/progress.ts';

const LESSONS = COURSE.flatMap(({ lessons }) => lessons);

/** A lesson counts once all its questions were answered, right or wrong; one that asks nothing, once it was seen. */
function isDone(progress: Progress, { id, script, challenge }: SceneSource): boolean {
  if (challenge !== undefined) return Object.hasOwn(progress.challenges, id);
  const { answered, done } = progressOf(progress, id);
  const asked = script.filter(({ ask }) => ask !== undefined);
  return asked.length === 0 ? done : asked.every((step) => answered.includes(step.id));
}

/** The first open lesson of the group in which somebody was last; else of all. */
function nextOf(progress: Progress): { lesson: SceneSource; group: Group } | null {
  const isIn = ({ lessons }: Group) => lessons.some(({ id }) => id === progress.last);
  const inOrder = [...COURSE.filter(isIn), ...COURSE];
  for (const group of inOrder) {
    const lesson = group.lessons.find((each) => !isDone(progress, each));
    if (lesson !== undefined) return { lesson, group };
  }
  return null;
}

const open = (id: string): void => navigate({ screen: 'scene', source: id });

export function Course() {
  const progress = useProgress();
  const done = LESSONS.filter((lesson) => isDone(progress, lesson)).length;
  const next = nextOf(progress);
  const sections = [useRuleSection(), ...trackSections(progress)];
  useEffect(() => {
    const { route, by } = useNavigation.getState();
    // A visitor who returns finds the list where they left it.
    if (by === 'return') return;
    if (route.screen === 'operators') goToOperations();
    if (route.screen === 'teachers') document.querySelector('.teachers')?.scrollIntoView();
  }, []);
  return (
    <div className="course-page">
      <LearnBar back="Your cluster" onBack={() => navigate(clusterScreen())} title="Lessons" />
      <main className="course">
        <div className="course-head">
          <h1>{headline(done)}</h1>
          <Shortcuts sections={sections} />
        </div>
        <div className="course-ways">
          {next !== null && (
            <button type="button" className="course-next" onClick={() => open(next.lesson.id)}>
              <span>
                <small>
                  Next · {next.group.title}
                  {next.lesson.minutes === undefined ? '' : ` · ${minutes(next.lesson.minutes)}`}
                </small>
                <strong>{inLanguage(next.lesson.title)}</strong>
              </span>
              <span className="course-start">
                <Icon name="play" /> Start
              </span>
            </button>
          )}
          <button type="button" className="course-operations" onClick={goToOperations}>
            <small>
              {OPERATORS_TRACK.title} · {OPERATORS_TRACK.scenes.length} drills
            </small>
            <strong>Will you run TiKV?</strong>
          </button>
        </div>
        <div className="course-groups">
          {COURSE.map((group) => (
            <GroupColumn
              key={group.title}
              group={group}
              progress={progress}
              next={next?.lesson.id ?? null}
            />
          ))}
        </div>
        <Sections sections={sections} />
        <More />
        <YourAssignments />
        <OwnLessons />
      </main>
      <Challenges progress={progress} />
    </div>
  );
}

const headline = (done: number): string => {
  if (done === LESSONS.length) return `You can answer all ${done} questions.`;
  return done === 0
    ? `${LESSONS.length} questions. The first takes 3 minutes.`
    : `You can answer ${done} of ${LESSONS.length} questions.`;
};

const minutes = (count: number): string => (count === 1 ? '1 minute' : `${count} minutes`);

interface GroupProps {
  readonly group: Group;
  readonly progress: Progress;
  readonly next: string | null;
}

function GroupColumn({ group, progress, next }: GroupProps) {
  const done = group.lessons.filter((lesson) => isDone(progress, lesson)).length;
  return (
    <section className="course-group" aria-label={group.title}>
      <h2>
        {group.title}
        <small>
          {done} of {group.lessons.length}
        </small>
      </h2>
      {group.lessons.map((lesson) => {
        const isOver = isDone(progress, lesson);
        return (
          <button
            key={lesson.id}
            type="button"
            className="course-lesson"
            data-state={isOver ? 'done' : lesson.id === next ? 'next' : 'open'}
            onClick={() => open(lesson.id)}
          >
            <span>{inLanguage(lesson.title)}</span>
            <small>
              {isOver && <Icon name="check" />}
              {lesson.minutes === undefined ? '' : `${lesson.minutes} min`}
              {isOver && <span className="unseen">, done</span>}
            </small>
          </button>
        );
      })}
    </section>
  );
}

interface Section {
  readonly title: string;
  readonly about: string;
  readonly cards: readonly {
    readonly id: string;
    readonly title: string;
    readonly note: string;
    readonly done: boolean;
    readonly open: () => void;
  }[];
}

const trackSections = (progress: Progress): Section[] =>
  TRACKS.map(({ title, about, scenes }) => ({
    title,
    about,
    cards: scenes.map((scene) => ({
      id: scene.id,
      title: inLanguage(scene.title),
      note: `${scene.minutes ?? 5} min`,
      done: isDone(progress, scene),
      open: () => open(scene.id),
    })),
  }));

function useRuleSection(): Section {
  const works = useRuleWork();
  const own = useOwnExercises();
  return {
    title: 'Write the rule',
    about: 'You write one line, the cluster runs on it, and Loom tries to break it.',
    cards: [...builtInExercises(), ...own.map(({ exercise }) => exercise)].map(
      ({ name, number, title }) => {
        const { solved, tries } = workOn(name, works);
        const tried = tries === 0 ? '' : ` · ${tries} ${tries === 1 ? 'try' : 'tries'}`;
        return {
          id: name,
          title,
          done: solved !== null,
          note: `${number === null ? 'Your own' : `Rule ${number}`}${tried}`,
          open: () => navigate({ screen: 'rule', name }),
        };
      },
    ),
  };
}

const sectionId = (title: string): string => `course-${title.toLowerCase().replaceAll(' ', '-')}`;

function goTo(title: string): void {
  const section = document.getElementById(sectionId(title));
  section?.scrollIntoView();
  section?.querySelector('button')?.focus({ preventScroll: true });
}

const goToOperations = (): void => goTo(OPERATORS_TRACK.title);

/** The course fills the window, so these say what lies below it. The operator's track has a card of its own. */
function Shortcuts({ sections }: { sections: readonly Section[] }) {
  return sections
    .filter(({ title }) => title !== OPERATORS_TRACK.title)
    .map(({ title }) => (
      <button key={title} type="button" className="lesson-link" onClick={() => goTo(title)}>
        {title}
      </button>
    ));
}

/** What there is to do beside the course. */
function Sections({ sections }: { sections: readonly Section[] }) {
  return sections.map(({ title, about, cards }) => (
    <section
      key={title}
      id={sectionId(title)}
      className="course-group course-section"
      aria-label={title}
    >
      <h2>
        {title}
        <small>
          {cards.filter(({ done }) => done).length} of {cards.length}
        </small>
      </h2>
      <p>{about}</p>
      {cards.map((card) => (
        <button
          key={card.id}
          type="button"
          className="course-lesson"
          data-state={card.done ? 'done' : 'open'}
          onClick={card.open}
        >
          <span>{card.title}</span>
          <small>
            {card.done && <Icon name="check" />}
            {card.note}
            {card.done && <span className="unseen">, done</span>}
          </small>
        </button>
      ))}
    </section>
  ));
}

/** What goes on from a lesson. */
function More() {
  const live = useLive();
  return (
    <section className="course-more" aria-label="More questions">
      <h2>More questions</h2>
      <button type="button" className="lesson-link" onClick={() => goToBank(live)}>
        Try it yourself: move money between two accounts
      </button>
      {COURSE.flatMap(({ more }) => more).map(({ id, title }) => (
        <button key={id} type="button" className="lesson-link" onClick={() => open(id)}>
          {inLanguage(title)}
        </button>
      ))}
    </section>
  );
}

function Challenges({ progress }: { progress: Progress }) {
  return (
    <aside className="course-side" aria-label="Challenges">
      <h2>Challenges</h2>
      <p>Try to break the cluster. Loom is the referee.</p>
      <ul>
        {CHALLENGES.map(({ id, title, minutes: long }) => {
          const actions = progress.challenges[id];
          return (
            <li key={id}>
              <button type="button" className="course-challenge" onClick={() => open(id)}>
                <i data-done={actions !== undefined || undefined}>
                  {actions !== undefined && <Icon name="check" />}
                </i>
                <span>
                  <strong>{inLanguage(title)}</strong>
                  <small>
                    {actions === undefined
                      ? `${long ?? 5} min`
                      : `Solved in ${actions} ${actions === 1 ? 'action' : 'actions'}`}
                  </small>
                </span>
              </button>
            </li>
          );
        })}
      </ul>
      <Teachers />
    </aside>
  );
}
