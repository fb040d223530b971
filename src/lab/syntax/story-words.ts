// The words that begin a story's lines in a script. The console knows them too, to say where they belong.

export const STORY_WORDS = ['say', 'title', 'expect', 'view', 'point', 'hide', 'show'] as const;
