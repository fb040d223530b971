// Validates a scene before it is played: its cluster, console lines, expressions, variables and highlights.

import { CLIENTS_MAX, withPds } from '../sim/cluster-config.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import { nodesOfCluster } from '../sim/simulation.ts';
import { clusterProblem } from '../lab/recording/recording-format.ts';
import { hasChoices } from './scene-dialect.ts';
import {
  ACCOUNTS_SHOWN,
  SCENE_FORMAT,
  tellsStories,
  type ReasonSource,
  type SceneQuestion,
  type Scene,
  type SceneStep,
  type StepTry,
} from './scene-format.ts';
import { refereeFunctions } from './referee.ts';
import { ruleLinkProblem } from './rule-link.ts';
import { namesRead } from './scene-bindings.ts';
import { refProblem } from './scene-refs.ts';
import { boundNames, plainText, textSpansOf, textProblem } from './scene-words.ts';
import { ScriptChecker, nodesJoinedBy } from './script-check.ts';
import { VERBS } from '../lab/console/all.ts';
import type { FieldPath, FieldProblem } from '../lab/syntax/field-path.ts';
import { mainText, type LocalizedText } from '../language/authored.ts';
import { t } from '../language/translate.ts';
import { resolveView, type Picture } from '../projections/pictures/views/names.ts';
import { steerLines } from './steer-lines.ts';
import { firstOf } from './validate-figures.ts';

type Problem = FieldProblem | null;

/** Stubs of the extra functions that a challenge's conditions may call, so that the conditions can be parsed. */
const REFEREE = refereeFunctions();
const VERB_WORDS = VERBS.map(({ word }) => word);

const at = (path: FieldPath, message: string | null): Problem =>
  message === null ? null : { path, message };

/** Returns the scene's first problem, or null if it can be played. */
export function semanticProblem(scene: Scene): Problem {
  return (
    formatProblem(scene) ??
    sceneClusterProblem(scene) ??
    pictureProblem(scene) ??
    steerProblem(scene) ??
    setupProblem(scene) ??
    scriptProblem(scene)
  );
}

function formatProblem(scene: Scene): Problem {
  const field = (['api', 'manualTime'] as const).find((name) => scene[name] !== undefined);
  if (field === undefined || hasChoices(scene)) return null;
  return at(
    [field],
    t(
      'In {old}, plain lines always mean raw keys and never wait. Remove this field, or write format: {format}',
      { old: scene.format, format: SCENE_FORMAT },
    ),
  );
}

const hasAccounts = (picture: Picture | null = null): boolean =>
  resolveView(picture).pins === 'given';

function pictureProblem({ picture, script, cluster: { accounts } }: Scene): Problem {
  return firstOf(script, (step, i) => {
    const { length: count } = step.keys ?? accounts;
    if (!hasAccounts(step.picture ?? picture) || (count > 0 && count <= ACCOUNTS_SHOWN))
      return null;
    return at(
      step.picture === undefined ? ['picture'] : ['script', i, 'picture'],
      t(
        'The bank shows 1 to {most} accounts, and this cluster has {count}. Write them in the cluster: accounts: [ann, bob].',
        { most: ACCOUNTS_SHOWN, count },
      ),
    );
  });
}

function ruleProblem(name: string): string | null {
  if (ruleIdOf(name) !== null) return null;
  return t('There is no rule {name}. Use a number such as M03, or a name such as raft/vote-log.', {
    name: name.slice(0, 40),
  });
}

const verbProblem = (verb: string): string | null =>
  VERB_WORDS.includes(verb) ? null : t('There is no command {verb}.', { verb: verb.slice(0, 40) });

export function sceneClusterProblem({ cluster }: Pick<Scene, 'cluster'>): Problem {
  const { stores, clients, config, mutations } = cluster;
  return (
    firstOf(mutations, (name, i) => at(['cluster', 'mutations', i], ruleProblem(name))) ??
    at(['cluster'], clusterProblem({ stores, clients, settings: config }))
  );
}

function steerProblem(scene: Scene): Problem {
  const check = new ScriptChecker(nodesIn(scene));
  return firstOf(scene.steer, (steer, i) =>
    firstOf(steerLines(steer), (line) => at(['steer', i], check.line(line))),
  );
}

/** Whether a line is planned when it runs, so that it may start clients and issue several commands. */
const isTry = (line: string): boolean => /^\s*(?:c\d+\s*:\s*)?(?:try|requests)\b/i.test(line);

function setupProblem(scene: Scene): Problem {
  const { setup = [] } = scene;
  const check = new ScriptChecker(nodesIn(scene));
  return firstOf(setup, (line, i) => at(['setup', i], check.line(line, true, true)));
}

function scriptProblem(scene: Scene): Problem {
  if ((scene.script[0]?.ask ?? null) !== null)
    return at(
      ['script', 0, 'ask'],
      t('The first step cannot ask: nothing is on the screen yet. Add a step before it.'),
    );
  if (scene.script[0]?.action !== undefined)
    return at(
      ['script', 0, 'action'],
      t(
        'The first step cannot wait for an action: nothing is on the screen yet. Add a step before it.',
      ),
    );
  const check = new ScriptChecker(nodesIn(scene));
  check.tellsStories = tellsStories(scene);
  return stepsProblem(scene.script, ['script'], check) ?? challengeProblem(scene, check);
}

/** Validates steps in order. `check` collects their variables, so it is copied at each step that a `try` rewinds to. */
function stepsProblem(steps: readonly SceneStep[], path: FieldPath, check: ScriptChecker): Problem {
  const rewindTargets = new Set(steps.map((step) => step.try?.from));
  const before = new Map<string, ScriptChecker>();
  for (const [i, step] of steps.entries()) {
    if (before.has(step.id))
      return at(
        [...path, i, 'id'],
        t('An earlier step already has the id {id}. Give this one another id.', { id: step.id }),
      );
    before.set(step.id, rewindTargets.has(step.id) ? check.copy() : check);
    const problem =
      stepProblem(step, [...path, i], check) ??
      (step.ask &&
        ruleLinkProblem(step.ask, [...path, i, 'ask', 'decidedBy'], [...before.keys()])) ??
      (step.try &&
        tryProblem(step.try, [...path, i, 'try'], check, before.get(step.try.from ?? '')));
    if (problem) return problem;
  }
  return null;
}

function stepProblem(step: SceneStep, path: FieldPath, check: ScriptChecker): Problem {
  const checkEach = (
    list: readonly string[],
    field: string,
    errorOf: (text: string) => string | null,
  ) => firstOf(list, (text, i) => at([...path, field, i], errorOf(text)));
  const earlyProblem =
    (step.ask === null ? null : askProblem(step.ask, [...path, 'ask'], check)) ??
    actionProblem(step, [...path, 'action'], check) ??
    checkEach(step.setup ?? [], 'setup', (line) => check.line(line, true, true)) ??
    checkEach(step.do, 'do', (line) => check.stepLine(line)) ??
    (step.until === null ? null : at([...path, 'until'], check.until(step.until)));
  if (earlyProblem !== null) return earlyProblem;
  for (const [name, expression] of Object.entries(step.bind)) {
    // The bindings are already sorted by their dependencies, so a name that is still unbound indicates a cycle.
    const unbound = namesRead(expression, step.bind).find((other) => !check.has(other));
    const message =
      unbound === undefined ? check.expression(expression) : cycleWords(name, unbound);
    if (message !== null) return at([...path, 'bind', name], message);
    check.bind(name);
  }
  return (
    checkEach(step.expect, 'expect', (text) => check.expression(text)) ??
    checkEach(
      step.highlight,
      'highlight',
      (ref) => check.text(ref) ?? refProblem(ref, check.nodes),
    ) ??
    textsProblem(step, path, check) ??
    (step.ask === null ? null : at([...path, 'ask', 'answer'], check.expression(step.ask.answer)))
  );
}

function textsProblem(step: SceneStep, path: FieldPath, check: ScriptChecker): Problem {
  const { title, say, verbatim } = step;
  if (say === null && !check.tellsStories) return at([...path, 'say'], t('is missing. Add it.'));
  if (verbatim === true) return null;
  return (
    at([...path, 'title'], check.text(title ?? '')) ??
    at([...path, 'say'], check.text(say ?? '') ?? linkProblem(say ?? '', check))
  );
}

function actionProblem(
  { action, do: lines }: SceneStep,
  path: FieldPath,
  check: ScriptChecker,
): Problem {
  if (action === undefined) return null;
  if (lines.length === 0)
    return at(path, t('This action does nothing. Add `do` to its step, such as `do: kill s1`.'));
  const checkText = (text: LocalizedText): string | null => {
    const name = boundNames(mainText(text)).find((each) => !check.has(each));
    return name === undefined
      ? check.text(text)
      : t(
          '{name} has no value yet, because an action is shown before its step plays. Bind it in an earlier step.',
          { name },
        );
  };
  const { label, on } = action;
  return (
    at([...path, 'label'], checkText(label)) ??
    (on === undefined ? null : at([...path, 'on'], checkText(on) ?? refProblem(on, check.nodes)))
  );
}

const linkProblem = (text: LocalizedText, check: ScriptChecker): string | null =>
  textSpansOf(mainText(text))
    .map(({ ref }) => ref && refProblem(ref, check.nodes))
    .find(Boolean) ?? null;

/**
 * Validates a step's interactive exercise (`try`). Its texts may use any variable that is bound by the end of the step.
 * If the exercise rewinds to a step (`from`), its console lines may use only its own variables and those bound before
 * that step, which `atFork` holds.
 */
function tryProblem(
  tried: StepTry,
  path: FieldPath,
  check: ScriptChecker,
  atFork = check,
): Problem {
  const words = check.copy();
  const lines = atFork.copy();
  for (const { name } of tried.handles) for (const each of [words, lines]) each.bind(name);
  for (const [name, expression] of Object.entries(tried.bind ?? {})) {
    const message = lines.expression(expression);
    if (message !== null) return at([...path, 'bind', name], message);
    lines.bind(name);
  }
  const firstValues = Object.fromEntries(
    tried.handles.map(({ name, values }) => [name, values[0] ?? '']),
  );
  const linesProblem = (list: readonly string[], place: FieldPath): Problem =>
    firstOf(list, (line, i) => {
      // Parse the line only if all of its variables belong to handles, whose possible values are listed in the scene.
      // The values of other variables are unknown until the scene is played.
      const isKnown = boundNames(line).every((name) => Object.hasOwn(firstValues, name));
      const message =
        lines.text(line) ?? (isKnown ? lines.line(plainText(line, firstValues), true, true) : null);
      return at([...place, 'do', i], message);
    });
  for (const [i, handle] of tried.handles.entries()) {
    const place = [...path, 'handles', i];
    const problem =
      at([...place, 'label'], words.text([handle.label].flat().map(mainText).join(' '))) ??
      linesProblem(handle.do, place);
    if (problem !== null) return problem;
  }
  const { goal } = tried;
  return (
    at([...path, 'say'], check.text(tried.say)) ??
    linesProblem(tried.do, path) ??
    (goal && at([...path, 'goal', 'when'], lines.expression(goal.when))) ??
    at([...path, 'goal', 'say'], words.text(goal?.say ?? ''))
  );
}

const cycleWords = (name: string, other: string): string =>
  name === other
    ? t('{name} depends on itself. Bind {name} in an earlier step first.', { name })
    : t('{name} and {other} depend on each other. Bind {other} in an earlier step first.', {
        name,
        other,
      });

/**
 * Validates a question. It is shown before its step is played, so it may use only variables that earlier steps have
 * bound. Variables bound in an option's alternative script (`world`) are local to that script.
 */
function askProblem(ask: SceneQuestion, path: FieldPath, check: ScriptChecker): Problem {
  const ids = ask.options.map(({ id }) => id);
  return (
    at([...path, 'question'], check.text(ask.question)) ??
    firstOf(ask.options, ({ id, text, note, why, world }, i) => {
      const place = [...path, 'options', i];
      if (ids.indexOf(id) < i)
        return at([...place, 'id'], t('Another option already has the id {id}.', { id }));
      return (
        at([...place, 'text'], check.text(text)) ??
        at([...place, 'note'], check.text(note ?? '')) ??
        // `why` is shown after the step, so it may use names that are not bound yet.
        at([...place, 'why'], textProblem(mainText(why ?? ''))) ??
        at([...place, 'name'], check.text(world?.name ?? '')) ??
        stepsProblem(world?.script ?? [], [...place, 'world', 'script'], check.copy())
      );
    })
  );
}

function challengeProblem({ challenge }: Scene, check: ScriptChecker): Problem {
  if (challenge === null) return null;
  const path = ['challenge'];
  const condition = (place: FieldPath, when: string | undefined): Problem =>
    when === undefined ? null : at([...path, ...place], check.expression(when, REFEREE));
  const { goals, never, because, moment, allow, rules, solution, wrong } = challenge;
  if (goals[0]?.then === true)
    return at(
      [...path, 'goals', 0, 'then'],
      t('The first goal has no goal before it. Put `then` on the goal that must come later.'),
    );
  return (
    firstOf(Object.entries({ goals, never, because }), ([field, list]) =>
      firstOf<ReasonSource>(list, ({ when }, i) => condition([field, i, 'when'], when)),
    ) ??
    condition(['moment', 'before'], moment?.before) ??
    firstOf(allow, (verb, i) => at([...path, 'allow', i], verbProblem(verb))) ??
    firstOf(rules, ({ rule }, i) => at([...path, 'rules', i, 'rule'], ruleProblem(rule))) ??
    firstOf(Object.entries({ solution, wrong }), ([field, attempts]) =>
      firstOf(attempts, (lines, i) =>
        firstOf(lines, (line, j) => at([...path, field, i, j], check.line(line, true, true))),
      ),
    )
  );
}

function nodesIn({ cluster, setup = [], script }: Scene): string[] {
  const lines = [...setup, ...script.flatMap((step) => [...(step.setup ?? []), ...step.do])];
  // Allow every client name if the scene uses the `try` console command, which starts any clients that it needs.
  const clients = lines.some(isTry) ? CLIENTS_MAX : cluster.clients;
  const settings = withPds(cluster.config, cluster.pds);
  return [...nodesOfCluster({ ...cluster, clients, settings }), ...lines.flatMap(nodesJoinedBy)];
}
