// The page object for DOM tests. Each action returns once the page has settled, and fails if the page has thrown.

import { userEvent, type UserEvent } from '@testing-library/user-event';
import type { BrowserLab } from '../../browser/protocol/browser-lab.ts';
import { printCommand } from '../../lab/commands/print-command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { allNamed, outlineOf, textOf, type Name } from './controls.ts';
import type { FakeWindow } from './fake-window.ts';
import type * as pageEntry from './page-entry.ts';

export type PageEntry = typeof pageEntry;

/** An element, or its accessible name. */
export type ElementRef = Name | Element;

export interface FindOptions {
  readonly within?: ElementRef;
  readonly role?: string;
}

const SETTLE_TIMEOUT_MS = 50_000;
/**
 * The simulated frame duration. If it were much longer, the page would assume it had been suspended and not advance
 * virtual time.
 */
const FRAME_MS = 100;

const filesOf = (contents: Record<string, BlobPart>): File[] =>
  Object.entries(contents).map(([name, content]) => new File([content], name));

export const commandsIn = (records: readonly JournalRecord[]): string[] =>
  records.flatMap(({ event }) =>
    event.type === 'command/given' ? [printCommand(event.command)] : [],
  );

export class DomPage {
  readonly window: FakeWindow['window'];
  readonly document: Document;
  readonly downloads: readonly File[];
  /** For gestures that have no method here. Call `settle` after them. */
  readonly user: UserEvent;
  readonly #fake: FakeWindow;
  readonly #entry: PageEntry;
  #nextRecord = 0;

  constructor(fake: FakeWindow, entry: PageEntry) {
    this.#fake = fake;
    this.#entry = entry;
    this.window = fake.window;
    this.document = fake.window.document;
    this.downloads = fake.downloads;
    this.user = userEvent.setup({ document: this.document, delay: null, pointerEventsCheck: 0 });
  }

  get lab(): BrowserLab {
    return this.window.lab;
  }

  /** Returns a parameter of the page's address. */
  parameter(name: string): string | null {
    return new URLSearchParams(this.window.location.search).get(name);
  }

  all(name: Name, { within = this.document.body, role }: FindOptions = {}): HTMLElement[] {
    return allNamed(this.find(within), name, role);
  }

  has(name: Name, where?: FindOptions): boolean {
    return this.all(name, where).length > 0;
  }

  /** Returns the element with this accessible name, and throws unless there is exactly one. */
  find(target: ElementRef, where: FindOptions = {}): HTMLElement {
    if (typeof target !== 'string' && !(target instanceof RegExp)) return target as HTMLElement;
    const found = this.all(target, where);
    if (found.length === 1) return found[0]!;
    throw new Error(`${found.length} elements are named ${target}:\n${this.outline(where.within)}`);
  }

  /** The first match of a CSS selector, for an element that has no name. */
  css(selector: string): HTMLElement {
    const element = this.document.querySelector<HTMLElement>(selector);
    if (element === null) throw new Error(`Nothing matches ${selector}.`);
    return element;
  }

  text(target: ElementRef = this.document.body, where?: FindOptions): string {
    return textOf(this.find(target, where));
  }

  /** The text of each match of a CSS selector. */
  texts(selector: string, within: ElementRef = this.document.body): string[] {
    return Array.from(this.find(within).querySelectorAll(selector), textOf);
  }

  outline(within: ElementRef = this.document.body): string {
    return outlineOf(this.find(within));
  }

  /** Returns the commands issued to the cluster since the last call, as console lines. */
  async newCommands(): Promise<string[]> {
    const { records, next } = await this.lab.events(this.#nextRecord);
    this.#nextRecord = next;
    return commandsIn(records);
  }

  clipboard(): Promise<string> {
    return this.window.navigator.clipboard.readText();
  }

  async click(target: ElementRef, where?: FindOptions): Promise<void> {
    await this.user.click(this.find(target, where));
    await this.settle();
  }

  async hover(target: ElementRef, where?: FindOptions): Promise<void> {
    await this.user.hover(this.find(target, where));
    await this.settle();
  }

  /** Drags the pointer through these points. There is no layout, so every element's top left corner is at (0, 0). */
  async drag(element: ElementRef, ...points: [x: number, y: number][]): Promise<void> {
    const target = this.find(element);
    for (const [index, [clientX, clientY]] of points.entries()) {
      const place = { target, coords: { clientX, clientY } };
      await this.user.pointer(index === 0 ? { ...place, keys: '[MouseLeft>]' } : place);
      await this.settle();
    }
    await this.user.pointer('[/MouseLeft]');
    await this.settle();
  }

  /** Presses keys, given in user-event's notation, such as `{Control>}z{/Control}`. */
  async press(keys: string): Promise<void> {
    await this.user.keyboard(keys);
    await this.settle();
  }

  /** Sets a text field or a slider, or chooses an option by its value or text. */
  async fill(target: ElementRef, value: string, where?: FindOptions): Promise<void> {
    const field = this.find(target, where);
    if (field.localName === 'select') await this.user.selectOptions(field, value);
    else {
      field.focus();
      // Use the prototype's setter, because React ignores a value that is set directly on the element.
      Reflect.set(Object.getPrototypeOf(field) as object, 'value', value, field);
      this.#send(field, 'input');
    }
    await this.settle();
  }

  /** Selects files in the most recently opened file chooser. `contents` maps file names to their contents. */
  async chooseFiles(contents: Record<string, BlobPart>): Promise<void> {
    const input = this.#fake.choosers.pop();
    if (input === undefined) throw new Error('The page has not asked for a file.');
    Object.defineProperty(input, 'files', { value: filesOf(contents), configurable: true });
    this.#send(input, 'change');
    await this.settle();
  }

  /** Drops files on the page. Fails unless the page handles the drop, because a browser would otherwise navigate to the file. */
  async dropFiles(
    contents: Record<string, BlobPart>,
    on: ElementRef = this.document.body,
  ): Promise<void> {
    const files = filesOf(contents);
    const items = files.map((file) => ({ webkitGetAsEntry: () => null, getAsFile: () => file }));
    const event = new this.window.Event('drop', { bubbles: true, cancelable: true });
    Object.assign(event, { dataTransfer: { types: ['Files'], files, items } });
    if (this.find(on).dispatchEvent(event)) throw new Error('The page did not take the drop.');
    await this.settle();
  }

  /**
   * Chooses the first command palette entry whose name starts with these words. The first use on a page is slow, because
   * it indexes the manual.
   */
  async fromPalette(words: string): Promise<void> {
    await this.press('{Control>}k{/Control}');
    await this.fill(this.css('[role=dialog] [role=combobox]'), words);
    const options = this.all(/./, { role: 'option' });
    await this.click(options.find((option) => textOf(option).startsWith(words)) ?? words);
  }

  /** Runs console lines, such as `kill s1` and `wait 2s`, and fails if one is refused. */
  async run(...lines: string[]): Promise<void> {
    for (const line of lines) {
      const answer = await this.lab.run(line);
      if (!answer.ok) throw new Error(`${line}: ${JSON.stringify(answer)}`);
    }
    await this.settle();
  }

  /** Advances the page's clock, which is otherwise frozen. Timers fire, and a running cluster advances. */
  async wait(ms: number, frameMs = FRAME_MS): Promise<void> {
    for (let left = ms; left > 0; left -= frameMs) {
      this.#entry.clock.advance(Math.min(left, frameMs));
      await this.settle();
    }
  }

  async settle(): Promise<void> {
    await this.#entry.settled(AbortSignal.timeout(SETTLE_TIMEOUT_MS));
    if (this.#fake.errors.length > 0) throw this.#fake.errors.shift();
    const failure = this.#entry.failure();
    if (failure !== null) throw new Error(failure);
  }

  close(): Promise<void> {
    return this.#fake.close();
  }

  #send(element: Element, type: string): void {
    element.dispatchEvent(new this.window.Event(type, { bubbles: true }));
  }
}
