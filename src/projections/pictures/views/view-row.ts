// Defines the fields of an entry in the view registry.

/** The text of a view's tab or menu entry. */
export interface ViewMenuEntry {
  readonly label: string;
  readonly title: string;
}

/** The options shared by a view's own name and its aliases. */
interface NameOptions {
  /**
   * Who may refer to the view by this name: lessons (`picture: NAME`) or only demos (`view('NAME')`). Demos and the
   * Present screen can also use every lesson name. If unset, only the UI opens the view.
   */
  readonly namedIn?: 'lessons' | 'demos';
  /** The phrase that describes this name in the editor and the manual. */
  readonly about?: () => string;
  /** The elements that a lesson can highlight. `mark:word` highlights those with `data-names="mark:word"`. */
  readonly marks?: Readonly<Record<string, () => string>>;
  /** The options that a lesson may list under `show`. Figures declare their own. */
  readonly shows?: Readonly<Record<string, () => string>>;
  /** Where a lesson's “Try it” step can place draggable controls. Figures declare their own. */
  readonly handles?: readonly string[];
}

export type TopicName = 'answers' | 'sizes' | 'locks' | 'zones' | 'stores' | 'load';

/** The options with which an alias opens its view. */
export interface ViewAlias extends NameOptions {
  /** Whether a demo shows this view on the Present screen instead of on the workbench. */
  readonly isLarge?: boolean;
  /** Hides the Raft numbers on the replicas' cards, and draws the ring for as long as there is one Region. */
  readonly isPlain?: true;
  /** Plays the lesson's steps quickly, because there is no single message to follow. */
  readonly isBrisk?: true;
  /** Notes which entries will be lost, and makes the summary line compare the sides of a partition. */
  readonly hasSides?: true;
  /** Opens the view of all Regions even before the first split, so that the timeline does not follow one Region. */
  readonly isWhole?: true;
  /** The extra topic that the cluster picture shows. */
  readonly topic?: TopicName;
  /** The optional parts that the figure always shows under this alias. */
  readonly parts?: readonly string[];
  /** Which keys are drawn as accounts: those that the lesson or demo specifies, or those that transactions use. */
  readonly pins?: 'given' | 'in-use';
}

export interface ViewRow extends NameOptions {
  /** Views in the same family share a surrounding frame. The `cluster` views are all on one tab. */
  readonly family?: 'cluster' | 'keys' | 'figure';
  /** The value of the `?bench=` URL parameter that opens this view. */
  readonly address?: string;
  /** Where Help opens the manual. */
  readonly manual: string;
  /** The view's text in the command palette and on its tab. A tab's icon comes from ui/components/icon.tsx. */
  readonly entry?: () => ViewMenuEntry;
  /** Alt+`digit` opens the tab. Published shortcuts cannot change, so the digits do not follow the tab order. */
  readonly tab?: { readonly icon: string; readonly digit: number };
  /** Set if the view is available only while an external program uses the cluster. */
  readonly needsProgram?: true;
  /** Set if the view also draws what happened after the moment on the screen, so that a link must hold that too. */
  readonly readsWholeRun?: true;
  /** Other names for the view. A name that lessons can use is stored data, and stays here if its view is replaced. */
  readonly aliases?: Readonly<Record<string, ViewAlias>>;
}
