// Generates the manual's tables of view names, and of the keywords that a lesson can use in each view.

import { FIGURES } from '../../projections/pictures/figures/all.ts';
import { capital } from '../../projections/state/format.ts';
import {
  viewRowOf,
  resolveView,
  isLarge,
  viewAt,
  DEMO_VIEWS,
  PICTURES,
  FIGURE_NAMES,
  type FigureName,
  type DemoView,
} from '../../projections/pictures/views/names.ts';
import { code, table, type ManualParts, type MarkdownRow } from './markup.ts';

export const viewParts = (): ManualParts => ({
  'names of views': table(
    ['Name', 'What it shows', 'In lessons', 'In demos', '`?bench=`'],
    DEMO_VIEWS.map(nameRow),
  ),
  ...Object.fromEntries(FIGURE_NAMES.map((name) => [`${name} words`, figureTable(name)])),
  'marks of pictures': table(
    ['`picture`', 'Highlight', 'What it names'],
    PICTURES.flatMap((picture) =>
      Object.entries(resolveView(picture).marks ?? {}).map(([word, about]) => [
        code(picture),
        code(`mark:${word}`),
        about(),
      ]),
    ),
  ),
});

function nameRow(name: DemoView): MarkdownRow {
  const { view, about, namedIn } = resolveView(name);
  const { entry, address = '' } = viewRowOf(view);
  return [
    code(name),
    capital(about?.() ?? entry?.().title ?? ''),
    namedIn === 'lessons' ? 'yes' : '',
    isLarge(name) ? 'large type' : 'workbench',
    viewAt(address) === name ? code(address) : '',
  ];
}

function figureTable(name: FigureName): string {
  const { parts, marks, handles } = FIGURES[name];
  return table(
    ['In a lesson', 'What it names'],
    [
      ...Object.entries(parts).map(([word, about]) => [code(`show: ${word}`), about()]),
      ...Object.entries(marks).map(([word, { about }]) => [code(`mark:${word}`), about()]),
      ...Object.entries(handles).map(([word, about]) => [code(`on: ${word}`), about()]),
    ],
  );
}
