// Defines the course map (the “road”): its chapters, their core lessons (“stops”) and the optional items, in the order
// that all lists use. It holds only ids, so a page can find an item's position without loading a lesson. To add an
// item, put its id in a list here.

import { t } from '../language/translate.ts';

/** The kinds of item under “Go deeper”, in display order. */
export const DEEPER_KINDS = [
  'lesson',
  'challenge',
  'puzzle',
  'experiment',
  'rule',
  'story',
] as const;

export type DeeperKind = (typeof DEEPER_KINDS)[number];

/** A chapter opens with a naive design to break, and closes by trying the same actions on TiKV. */
export type OpeningOrClosing = 'opening' | 'closing';

export type ItemKind = DeeperKind | OpeningOrClosing | 'drill';

export interface Chapter {
  /** Identifies the list of the chapter's optional items in a URL, as in `?course=leaders`. */
  readonly id:
    | 'leaders'
    | 'log'
    | 'majorities'
    | 'regions'
    | 'growth'
    | 'transactions'
    | 'isolation';
  readonly title: () => string;
  readonly about: () => string;
  readonly stops: readonly [string, string];
  readonly deeper: Readonly<Partial<Record<DeeperKind, readonly string[]>>>;
}

/** The three variants of the “keep up” challenge, in order. Each has its own cluster and is graded separately. */
export const KEEP_UP_CASES: readonly string[] = ['keep-up', 'keep-up-2', 'keep-up-3'];

export const CHAPTERS: readonly Chapter[] = [
  {
    id: 'leaders',
    title: () => t('Leaders'),
    about: () => t('One computer leads. If it fails, the rest vote.'),
    stops: ['elect', 'lose-the-leader'],
    deeper: {
      lesson: ['split-vote', 'disruptive', 'pre-vote'],
      experiment: ['election-range', 'split-chance'],
      rule: ['vote-again'],
      challenge: ['no-winner'],
    },
  },
  {
    id: 'log',
    title: () => t('The log'),
    about: () => t('A write counts once most disks have it.'),
    stops: ['write-done', 'power-cut'],
    deeper: {
      lesson: ['who-can-win', 'figure-8', 'away-for-long'],
      rule: ['vote', 'accept', 'fit', 'commit', 'truncate'],
      challenge: ['force-snapshot', 'case-lost-write', 'lose-a-write'],
    },
  },
  {
    id: 'majorities',
    title: () => t('Majorities'),
    about: () => t('Only the side with more than half can go on.'),
    stops: ['two-stores', 'partition'],
    deeper: {
      lesson: [
        'four-stores',
        'lease',
        'stale-read',
        'new-leader-read',
        'follower-read',
        'two-of-three-lost',
        'three-zones',
      ],
      experiment: ['replicas', 'distance'],
      rule: ['read'],
      challenge: ['stop-writes', 'two-leaders', 'read-old'],
      story: ['story-witness', 'story-letter'],
    },
  },
  {
    id: 'regions',
    title: () => t('Keys and Regions'),
    about: () => t('One sorted map, cut into ranges.'),
    stops: ['one-map', 'first-split'],
    deeper: {
      lesson: ['range-or-hash', 'split-under-a-write', 'merge', 'merge-fails'],
      experiment: ['hot-keys'],
      story: ['story-region'],
    },
  },
  {
    id: 'growth',
    title: () => t('A growing cluster'),
    about: () => t('A planner, PD, decides where the data goes.'),
    stops: ['client-map', 'store-joins'],
    deeper: {
      lesson: ['first-program', 'hot-region', 'store-dies', 'removed'],
      experiment: ['scale-out'],
      challenge: ['keep-the-promise', ...KEEP_UP_CASES],
      story: ['story-voter', 'story-survivors'],
    },
  },
  {
    id: 'transactions',
    title: () => t('All or nothing (context: chapter)'),
    about: () => t('Many keys change together, or not at all.'),
    stops: ['txn-two-keys', 'txn-client-dies'],
    deeper: {
      lesson: ['txn-unknown', 'txn-split', 'txn-async', 'txn-async-recovery'],
      experiment: ['commit-paths', 'bank'],
      rule: ['lock', 'commit-key'],
      challenge: ['leave-a-lock'],
      story: ['story-transfer'],
    },
  },
  {
    id: 'isolation',
    title: () => t('Two at once (context: chapter)'),
    about: () => t('Each transaction reads its own snapshot.'),
    stops: ['versions-seek', 'txn-same-key'],
    deeper: {
      puzzle: [
        'lost-deposit',
        'last-seat',
        'quiet-audit',
        'crossed-transfers',
        'on-call',
        'double-booking',
      ],
      lesson: [
        'txn-timestamps',
        'txn-reader',
        'txn-lock-first',
        'txn-deadlock',
        'txn-skew',
        'read-nearby',
      ],
      rule: ['conflict'],
      challenge: ['case-wrong-total', 'wrong-total'],
      story: ['story-reader', 'story-oracle'],
    },
  },
];

/** The drills on the operators' page, from routine maintenance to last-resort recovery. */
const DRILLS: readonly string[] = [
  'rolling-restart',
  'scale-in',
  'replace-store',
  'slow-disk',
  'full-disk',
  'lose-a-zone',
  'empty-regions',
  'lose-pd-leader',
  'lost-majority',
];

/** For each optional item that uses terms from a later chapter, the number of the core lesson that teaches them. */
const AFTER_STOP: ReadonlyMap<string, number> = new Map([
  ['disruptive', 4],
  ['pre-vote', 4],
  ['two-of-three-lost', 7],
  ['away-for-long', 9],
  ['three-zones', 9],
  ['split-under-a-write', 9],
  ['merge', 9],
  ['merge-fails', 9],
  ['story-region', 9],
  ['first-program', 12],
]);

export interface ItemPlace {
  readonly id: string;
  readonly kind: ItemKind;
  /** Null for a drill, which is listed on the operators' page instead. */
  readonly chapter: Chapter | null;
  /** The item's 1-based number among the core lessons (stops), or null if it is not one of them. */
  readonly stop: number | null;
  /** The number of the core lesson that the student should take first, if any. */
  readonly after: number | null;
}

const unnumbered = (id: string, kind: ItemKind, chapter: Chapter | null): ItemPlace => ({
  id,
  kind,
  chapter,
  stop: null,
  after: AFTER_STOP.get(id) ?? null,
});

export const chapterSceneId = ({ id }: Chapter, kind: OpeningOrClosing): string => `${id}-${kind}`;

function itemsOf(chapter: Chapter, index: number): ItemPlace[] {
  const { stops, deeper } = chapter;
  return [
    unnumbered(chapterSceneId(chapter, 'opening'), 'opening', chapter),
    ...stops.map((id, i) => ({
      ...unnumbered(id, 'lesson', chapter),
      stop: index * stops.length + i + 1,
    })),
    unnumbered(chapterSceneId(chapter, 'closing'), 'closing', chapter),
    ...DEEPER_KINDS.flatMap(
      (kind) => deeper[kind]?.map((id) => unnumbered(id, kind, chapter)) ?? [],
    ),
  ];
}

/** Every course item in order: each chapter's opening, core lessons, closing and “Go deeper” items, then the drills. */
export const ITEMS: readonly ItemPlace[] = [
  ...CHAPTERS.flatMap(itemsOf),
  ...DRILLS.map((id) => unnumbered(id, 'drill', null)),
];

export const isOpeningOrClosing = ({ kind }: ItemPlace): boolean =>
  kind === 'opening' || kind === 'closing';

/** The main path through the course: each chapter's opening, core lessons and closing. */
export const ROAD: readonly ItemPlace[] = ITEMS.filter(
  (item) => item.stop !== null || isOpeningOrClosing(item),
);

/** Scenes, rules, experiments and puzzles each have their own id namespace. */
export type ItemFamily = 'scene' | 'rule' | 'experiment' | 'puzzle';

export const familyOf = ({ kind }: ItemPlace): ItemFamily =>
  kind === 'rule' || kind === 'experiment' || kind === 'puzzle' ? kind : 'scene';

/** Returns null for an item that is not built in, such as a custom lesson. */
export const placeOf = (id: string, family: ItemFamily = 'scene'): ItemPlace | null =>
  ITEMS.find((item) => item.id === id && familyOf(item) === family) ?? null;

/** Returns the key for an experiment's progress. It is stored with lesson progress, so the prefix prevents collisions. */
export const experimentProgressId = (id: string): string => `experiment:${id}`;

export const puzzleProgressId = (id: string): string => `puzzle:${id}`;

const KIND_NAMES: Readonly<Record<ItemKind, () => string>> = {
  puzzle: () => t('Puzzle'),
  lesson: () => t('Lesson'),
  experiment: () => t('Experiment'),
  rule: () => t('Write the rule'),
  challenge: () => t('Challenge'),
  story: () => t('True story'),
  opening: () => t('Break it'),
  closing: () => t('Now try TiKV'),
  drill: () => t('Drill'),
};

/** The label beside an item's title, such as “Stop 2” or “Challenge”. */
export const placeLabel = ({ stop, kind }: Pick<ItemPlace, 'stop' | 'kind'>): string =>
  stop === null ? KIND_NAMES[kind]() : t('Stop {stop}', { stop });

/** The numbers of the lessons that introduce Regions and PD. Pictures in earlier lessons hide these concepts. */
const TAUGHT_AT = { region: 7, pd: 9 } as const;

/** Whether the scene comes before the core lesson that teaches this concept, in which case its picture omits the concept. */
export function comesBefore(id: string, concept: keyof typeof TAUGHT_AT): boolean {
  const taught = ROAD.findIndex(({ stop }) => stop === TAUGHT_AT[concept]);
  return ROAD.slice(0, taught).some((place) => place.id === id);
}
