// The moments of the built-in scenes that the sweeps look at, and the way to each.

import type { Page } from 'playwright/test';
import { CHALLENGES, SCENES, SCRIPTED } from '../../src/lessons/catalogue.ts';
import { hidePaint } from './live-page.ts';

/** One place in a scene. */
export interface Moment {
  readonly scene: string;
  /** The rest of its address, such as `step=3`. */
  readonly place: string;
  readonly picture: string;
  readonly isChallenge: boolean;
}

/** For each figure, the lesson that shows the most of it. */
export const PICTURED = [
  'figure-8',
  'split-vote',
  'four-stores',
  'lose-pd-leader',
  'txn-lock-first',
  'merge-fails',
  'read-nearby',
];

/**
 * Each lesson at its last step, those of the course also at their middle question, and the pictured ones at each step that
 * has handles. Each challenge once it is open.
 */
export const MOMENTS: readonly Moment[] = [...SCRIPTED, ...CHALLENGES].flatMap((scene) => {
  const { id, script, challenge } = scene;
  const at = (place: string, step: number): Moment => ({
    scene: id,
    place,
    picture: script[step]?.picture ?? scene.picture ?? 'regions',
    isChallenge: challenge !== undefined && place.startsWith('step'),
  });
  const asked = script.flatMap(({ ask }, i) => (ask === undefined ? [] : i));
  const middle = Math.ceil(asked.length / 2);
  const isOfCourse = SCENES.includes(scene) || CHALLENGES.includes(scene);
  return [
    ...(middle > 0 && isOfCourse ? [at(`question=${middle}`, asked[middle - 1]! - 1)] : []),
    ...script.flatMap((step, i) =>
      i === script.length - 1 || (step.try && PICTURED.includes(id)) ? at(`step=${i + 1}`, i) : [],
    ),
  ];
});

/** The moments of each picture, under a title that names their scenes. A challenge has another frame, so it counts apart. */
export function byPicture(moments: readonly Moment[]): [title: string, moments: Moment[]][] {
  const kindOf = ({ picture, isChallenge }: Moment): string =>
    isChallenge ? `${picture} in challenges` : picture;
  return [...new Set(moments.map(kindOf))].map((kind) => {
    const own = moments.filter((moment) => kindOf(moment) === kind);
    return [`${kind} (${[...new Set(own.map(({ scene }) => scene))].join(', ')})`, own];
  });
}

/** Only a test's first moment loads the page. The others reach it as an address does that is pasted into the open page. */
export async function openMoment(
  page: Page,
  moment: Omit<Moment, 'picture'>,
  language = 'en',
): Promise<void> {
  const query = `?host=one&storage=memory&lang=${language}&scene=${moment.scene}&${moment.place}`;
  const ready = moment.isChallenge ? '.challenge-tools' : '.lesson[data-phase=standing]';
  if (page.url().includes(`lang=${language}`))
    await page.evaluate((address) => {
      history.pushState(null, '', address);
      dispatchEvent(new PopStateEvent('popstate'));
    }, query);
  else {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`/${query}`);
    await hidePaint(page);
  }
  await page.waitForFunction(
    (selector) => document.querySelector(selector)?.checkVisibility(),
    ready,
  );
}
