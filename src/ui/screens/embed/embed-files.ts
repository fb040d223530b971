// Loads the styles and lessons for an embedded Loom. It prefers the small files that scripts/embed-files.mjs extracts at
// build time, and falls back to the full bundle.

import type { Read } from '../../../lab/recording/recording-format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { routeNow } from '../../navigation/navigate.ts';
import type { Route } from '../../navigation/route.ts';
import { linkFile } from '../../platform/link-file.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';

const hasExtracts = (): boolean =>
  import.meta.env.PROD && document.documentElement.dataset['single'] === undefined;

/** The name includes the build id, so that no cache can mix two versions. */
const extractUrl = (name: string, extension: string): string =>
  `./embed/${name}-${__BUILD_ID__.slice(0, 8)}.${extension}`;

export const allStyles = (): Promise<unknown> => import('../../styles.ts');

/** A schedule, and a view that a link has chosen, can use classes that the reduced style sheet lacks. */
const needsAllStyles = (route: Route): boolean =>
  route.screen === 'schedule' ||
  (route.screen === 'bench' && route.view !== undefined) ||
  (route.screen === 'scene' && route.linked?.view !== undefined);

/** Loads the embed's reduced style sheet if possible. */
export const loadStyles = async (): Promise<unknown> =>
  hasExtracts() && !needsAllStyles(routeNow())
    ? linkFile(extractUrl('styles', 'css'))?.catch(allStyles)
    : allStyles();

async function builtIn(id: string): Promise<Scene | null> {
  if (!hasExtracts() || !/^[\w-]+$/.test(id)) return null;
  const response = await fetch(extractUrl(id, 'json'));
  return response.ok ? (response.json() as Promise<Scene>) : null;
}

/** Loads a lesson. `source` is its name, file path or link. */
export async function findScene(source: string): Promise<Read<{ readonly scene: Scene }>> {
  if (source.startsWith('#s='))
    return (await import('../../../scenes/scene-link.ts')).readSceneLink(source);
  const scene = await asWork('download', builtIn(source)).catch(() => null);
  if (scene !== null) return { ok: true, scene };
  const { sceneAt } = await import('../../actions/lesson/open-address.ts');
  return sceneAt(source, false);
}
