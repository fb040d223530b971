// Checks that the diagram parts, highlights and handles that a lesson names all exist in the view being shown.

import { closestWord } from '../base/closest-word.ts';
import type { FieldPath, FieldProblem } from '../lab/syntax/field-path.ts';
import { mainText } from '../language/authored.ts';
import { paragraph, t } from '../language/translate.ts';
import { FIGURES } from '../projections/pictures/figures/all.ts';
import type { FigureDef } from '../projections/pictures/figures/kit/figure.ts';
import { series } from '../projections/state/format.ts';
import {
  FIGURE_NAMES,
  figureOf,
  resolveView,
  type Picture,
} from '../projections/pictures/views/names.ts';
import type { TryHandle, Scene, SceneStep, StepTry } from './scene-format.ts';
import { shownParts, pictureOf } from './scene-picture.ts';
import { textSpansOf } from './scene-words.ts';
import { hasLabelList } from './scene-texts.ts';

type Problem = FieldProblem | null;

export function figureProblem(scene: Scene): Problem {
  return firstOf(scene.script, (step, i) => {
    const path = ['script', i];
    const alternativeRunsProblem = (): Problem =>
      firstOf(step.ask?.options ?? [], ({ world }, j) =>
        firstOf(world?.script ?? [], (inner, k) => {
          const pictured = inner.picture === undefined && inner.show === undefined ? step : inner;
          const place = [...path, 'ask', 'options', j, 'world', 'script', k];
          return marksProblem(pictureOf(scene, pictured), inner, place);
        }),
      );
    // Check an action's click target against the previous step's picture, which is on screen when the student clicks.
    const previous = pictureOf(scene, scene.script[i - 1]);
    return (
      markProblem(previous, step.action?.on ?? null, [...path, 'action', 'on']) ??
      scheduleMissing(scene, step, path) ??
      partsProblem(scene, step, path) ??
      marksProblem(pictureOf(scene, step), step, path) ??
      alternativeRunsProblem() ??
      (step.try === undefined ? null : tryProblem(scene, i, step.try))
    );
  });
}

export function firstOf<T>(list: readonly T[], check: (each: T, i: number) => Problem): Problem {
  for (const [i, each] of list.entries()) {
    const problem = check(each, i);
    if (problem !== null) return problem;
  }
  return null;
}

function notAmong(
  word: string,
  known: readonly string[],
  path: FieldPath,
  complaint: string,
): Problem {
  if (known.includes(word)) return null;
  const near = closestWord(word, known);
  const message = paragraph([
    complaint,
    known.length === 0 ? t('Remove it.') : t('Use one of: {words}.', { words: series(known) }),
    near === null ? null : t('Did you mean `{word}`?', { word: near }),
  ]);
  return { path, message };
}

function figureIn(picture: Picture | null): FigureDef | null {
  const name = figureOf(picture);
  return name && FIGURES[name];
}

export const knownParts = (picture: Picture | null): string[] =>
  Object.keys(figureIn(picture)?.parts ?? resolveView(picture).shows ?? {});

function scheduleMissing(scene: Scene, step: SceneStep, path: FieldPath): Problem {
  if (pictureOf(scene, step) !== 'schedule' || step.schedule !== undefined) return null;
  const message = t(
    "This picture needs a schedule. Add `schedule: '{ text: lost-update }'` to the step.",
  );
  return { path, message };
}

function partsProblem(scene: Scene, step: SceneStep, path: FieldPath): Problem {
  const known = knownParts(pictureOf(scene, step));
  return firstOf(shownParts(scene, step), (part, i) =>
    notAmong(
      part,
      known,
      [...(step.show === undefined ? [] : path), 'show', i],
      t('This picture has no part `{part}`.', { part: part.slice(0, 40) }),
    ),
  );
}

export const knownMarks = (picture: Picture | null): string[] =>
  Object.keys((figureIn(picture) ?? resolveView(picture)).marks ?? {});

function markProblem(picture: Picture | null, ref: string | null, path: FieldPath): Problem {
  const word = /^mark:([a-z-]+)$/.exec(ref ?? '')?.[1];
  if (word === undefined) return null;
  const message = t('This picture has no mark `{word}`.', { word: word.slice(0, 40) });
  return notAmong(word, knownMarks(picture), path, message);
}

function marksProblem(picture: Picture | null, step: SceneStep, path: FieldPath): Problem {
  return (
    firstOf(step.highlight, (ref, i) => markProblem(picture, ref, [...path, 'highlight', i])) ??
    firstOf(textSpansOf(step.verbatim === true ? '' : mainText(step.say ?? '')), ({ ref }) =>
      markProblem(picture, ref, [...path, 'say']),
    )
  );
}

export function knownHandles(picture: Picture | null): readonly string[] {
  const figure = figureIn(picture);
  return figure === null ? (resolveView(picture).handles ?? []) : Object.keys(figure.handles);
}

function tryProblem(scene: Scene, index: number, { from, handles }: StepTry): Problem {
  const { script, challenge } = scene;
  const path = ['script', index, 'try'];
  const picture = pictureOf(scene, script[index]);
  const figure = figureIn(picture);
  const known = knownHandles(picture);
  // A handle without `on` is drawn as a slider, which only figures (teaching diagrams) support.
  if (figure === null && (known.length === 0 || handles.some(({ on }) => on === undefined))) {
    const figures = series(FIGURE_NAMES);
    return {
      path,
      message: t('This try needs a figure. Set `picture` to one of: {figures}.', { figures }),
    };
  }
  const isPremise = script[index]?.ask === null && (script[index + 1]?.ask ?? null) !== null;
  if (isPremise || (challenge !== null && index === script.length - 1))
    return {
      path,
      message: t(
        'Nobody would see this try, because a question or the challenge opens with this step. Move it to another step.',
      ),
    };
  const stepIdsSoFar = script.slice(0, index + 1).map(({ id }) => id);
  const noStep = t('There is no such step up to here.');
  return (
    (from === undefined ? null : notAmong(from, stepIdsSoFar, [...path, 'from'], noStep)) ??
    firstOf(handles, (handle, i) => {
      const place = [...path, 'handles', i];
      const where = handle.on?.split(':')[0];
      const noPlace = t('This figure has no such place for a handle.');
      return (
        (where === undefined ? null : notAmong(where, known, [...place, 'on'], noPlace)) ??
        handleProblem(handle, handles.slice(0, i), from !== undefined, place)
      );
    })
  );
}

function handleProblem(
  { name, values, start, label }: TryHandle,
  earlierHandles: readonly TryHandle[],
  rewinds: boolean,
  path: FieldPath,
): Problem {
  const at = (field: string, message: string): Problem => ({ path: [...path, field], message });
  const count = values.length;
  if (earlierHandles.some((other) => other.name === name))
    return at('name', t('Another handle already has the name {name}.', { name }));
  if (new Set(values).size < count) return at('values', t('A value is listed twice.'));
  if (start === undefined ? rewinds : !values.includes(start))
    return at('start', t('Set `start` to the one of `values` that the lesson itself plays.'));
  if (hasLabelList(label) && label.length !== count)
    return at('label', t('Write one label for each of the {count} values.', { count }));
  return null;
}
