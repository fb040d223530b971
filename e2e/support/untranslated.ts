// Finds the words that a page in the pseudo-language still shows in English. That language has no Latin letters.

import type { JSHandle, Page, ViewportSize } from 'playwright/test';
import { PEOPLE } from '../../src/base/people.ts';
import { settled } from './settled.ts';

export interface Text {
  /** The element's class or tag, with the attribute if the text is in one. */
  readonly where: string;
  readonly text: string;
}

type TextReader = JSHandle<() => Text[]>;

/** Returns the function that lists what the page shows or tells a screen reader. It runs in the page. */
function textReader(): () => Text[] {
  /** Console lines, code and keyboard keys stay as they are, and the English manual says that it is English. */
  const NOT_PROSE = 'script, style, code, pre, kbd, textarea, .cm-content, body [lang=en]';
  const ATTRIBUTES = [
    'aria-label',
    'aria-description',
    'aria-roledescription',
    'aria-valuetext',
    'title',
    'placeholder',
    'alt',
  ];
  const painted = new Set<string>();
  const { prototype } = CanvasRenderingContext2D;
  prototype.fillText = new Proxy(Reflect.get(prototype, 'fillText'), {
    apply(fillText, context, args: Parameters<typeof prototype.fillText>) {
      painted.add(args[0]);
      fillText.apply(context, args);
    },
  });
  const textsOf = (element: Element): Text[] => {
    const where = element.closest('[class]')?.classList[0] ?? element.tagName;
    const own = [...element.childNodes].filter((node) => node instanceof globalThis.Text);
    return [
      { where, text: own.map(({ data }) => data).join('') },
      ...ATTRIBUTES.map((name) => ({
        where: `${where}[${name}]`,
        text: element.getAttribute(name) ?? '',
      })),
    ];
  };
  return () =>
    [
      { where: 'the tab', text: document.title },
      ...[...painted].map((text) => ({ where: 'canvas', text })),
      ...[...document.body.querySelectorAll('*')]
        .filter((element) => element.closest(NOT_PROSE) === null)
        .flatMap(textsOf),
    ].filter(({ text }) => /[a-z]/i.test(text));
}

export const readTexts = (page: Page): Promise<TextReader> => page.evaluateHandle(textReader);

/** A narrow window has other words than a wide one. */
export async function textsAt(
  page: Page,
  reader: TextReader,
  sizes: readonly ViewportSize[],
): Promise<Text[]> {
  const texts: Text[] = [];
  for (const size of sizes) {
    await page.setViewportSize(size);
    await settled(page);
    texts.push(...(await reader.evaluate((read) => read())));
  }
  return texts;
}

/** What stays as it is in every language. */
const ALLOWED: readonly RegExp[] = [
  // Expressions and the names of settings.
  /\{\{.*?\}\}|\b\w+\(.*\)|\b[a-z-]+(?:\.[a-z][\w-]*)+/g,
  // A client's console lines.
  /\b(?:txn-|batch-)?(?:put|get|delete|scan|move|lock|limit|as) (?=\S)|(?<!-)\b(?:begin|commit|rollback)\b/g,
  // Addresses, TiKV's issues, and the names of PD's schedulers and of messages.
  /http:\S+|\b(?:tikv|pingcap)\/[\w-]+#|\b[a-z-]+-scheduler\b|\bkv-[a-z-]+/g,
  // The keys that a load makes, and those of drawings that have no cluster.
  /\b[a-z]+\d{6}\b|\bkey\d{4}\b|\b(?:ann|bob|eve|gus|joe|kim)\b/g,
  // TiKV's identifiers have an underscore or a capital inside, as `start_ts` and `NotLeader` do.
  /\b\w*(?:_|[a-z][A-Z])\w*/g,
  // Names and units.
  /\b(?:Loom|Tso|Raft(?: Engine)?|raft-rs|PD\d?|pd\d?)\b|(?<![a-z])(?:ms|min|[KMG]B)\b/g,
  // One letter is a key or a unit. With a number, it names a node, a Region or a transaction.
  /(?<![a-z])[a-z](?![a-z])/gi,
];

/** These identifiers are also everyday words, so each is allowed only where it belongs. */
const ALLOWED_IN: readonly (readonly [where: RegExp, text: RegExp])[] = [
  // An iterator's methods.
  [/^keys-(?:pill|step)$/, /^(?:Seek|Next)$/],
  // TiKV's names for the fields of a lock and of a peer, and PD's for the states of a store.
  [/^locks-record$/, /^(?:primary|secondaries)$/],
  [/^field-pair$/, /^(?:term|applied|tick|tso)$/],
  [/^fact-table$/, /^(?:Up|Disconnected|Down|Offline|Tombstone)$/],
  // The lines that a drill's console offers.
  [/^input/, /^(?:store|region|operator|scheduler|config|unsafe|join)\b/],
  // The names in a rule's expression.
  [/^rule-(?:tag|sign|handle|steps)/, /(?:index|term|null)$/],
  // The keyboard's shortcuts.
  [/\[title\]$|^what-if-names$/, /^(?:(?:Shift|Alt|Ctrl) \S+|End)$/],
  // The sections of the settings, as in `raftstore.prevote`.
  [/^settings-group$|^dialog\[aria-label\]$/, /^[a-z-]+$/],
  // The suggested zones, which become the values of a label.
  [/^menu-item$/, /^[^a-z]+(?:west|east)$/i],
  // Each language is offered under its own name.
  [/^palette-title$/, /^[^A-Za-z]+English$/],
  // The console line that What if changes.
  [/^what-if-form$/, /^\d+\. /],
  // The title of an English page of the manual, and the hash of the build.
  [/^help-page\[aria-label\]$/, /./],
  [/^help-colophon$/, /[\da-f]{16}/],
];

const wordsIn = (text: string): string[] => text.match(/[a-z]+/gi) ?? [];

/** The keys and values that the open cluster was given. */
export async function dataOf(page: Page): Promise<string[]> {
  const data: string[] = [];
  JSON.parse(await page.evaluate(() => window.lab.export()), (field, value: unknown) => {
    if (DATA_FIELD.test(field) && typeof value === 'string') data.push(value);
    return value;
  });
  return data;
}

/** A number is a place in a list, such as a bank's accounts. */
const DATA_FIELD = /^(?:key|value|name|from|to|start|end|prefix|zone|\d+)$/;

/** Turns the pseudo-language back into English, so that a finding says which message it is in. */
const readable = (text: string): string =>
  text.replace(/[\u4e20-\u4e7e]+/g, (run) => {
    const english = run.replace(/./g, (char) => String.fromCharCode(char.charCodeAt(0) - 0x4e00));
    return `‹${english}›`;
  });

/** One line for each text with an English word. `data` holds the keys, values and names that the page was given. */
export function untranslated(texts: readonly Text[], data: readonly string[]): string[] {
  const given = new Set([...data.flatMap(wordsIn), ...PEOPLE]);
  const lines = texts.flatMap(({ where, text }) => {
    if (ALLOWED_IN.some(([place, pattern]) => place.test(where) && pattern.test(text))) return [];
    const rest = ALLOWED.reduce((left, pattern) => left.replace(pattern, ' '), text);
    const words = wordsIn(rest).filter((word) => !given.has(word));
    return words.length === 0 ? [] : `${words.join(', ')} in ${where}: ${readable(text)}`;
  });
  return [...new Set(lines)];
}
