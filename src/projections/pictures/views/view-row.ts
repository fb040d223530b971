// Defines the fields of an entry in the view registry.

/** The text of a view's tab or menu entry. */
export interface ViewMenuEntry {
  readonly label: string;
  readonly title: string;
}

/** The options shared by a view's own name and its aliases. */
interface NameOptions {
  /**
   * A lesson names the view as `picture: NAME`, and a demo as `view('NAME')`. Demos and Present can use every name that
   * lessons can. Without this, only the page opens the view.
   */
  readonly namedIn?: 'lessons' | 'demos';
  /** The editor and the manual describe the name with this phrase. */
  readonly about?: () => string;
  /** The words that a lesson may point at as `mark:word`, which highlights elements with `data-names="mark:word"`. */
  readonly marks?: Readonly<Record<string, () => string>>;
  /** The words that a lesson may list under `show`, in a picture that is not a figure. */
  readonly shows?: Readonly<Record<string, () => string>>;
  /** Where a lesson's `try` step can put its handles, in a picture that is not a figure. */
  readonly handles?: readonly string[];
}

export type TopicName = 'answers' | 'sizes' | 'locks' | 'zones' | 'stores' | 'load';

/** The options with which an alias opens its view. */
export interface ViewAlias extends NameOptions {
  /** Whether a demo shows it in Present, and not on the workbench. */
  readonly isLarge?: boolean;
  /** The cards have no logs and no Raft numbers. */
  readonly isPlain?: true;
  /** A lesson has no single message to follow, so its steps play fast. */
  readonly isBrisk?: true;
  /** The logs are large, and the verdict compares the sides of a partition. */
  readonly hasSides?: true;
  /** The stores are columns even before the first split. */
  readonly isWhole?: true;
  /** The extra topic that the cluster picture shows. */
  readonly topic?: TopicName;
  /** The figure always shows these parts. */
  readonly parts?: readonly string[];
  /** Which keys are drawn as accounts: those that the lesson or demo specifies, or those that transactions use. */
  readonly pins?: 'given' | 'in-use';
}

export interface ViewRow extends NameOptions {
  /** The views of a family share a frame. The cluster family's views are zoom levels of one tab. */
  readonly family?: 'cluster' | 'keys' | 'figure';
  /** The value of `?bench=`. If several views share one, it opens the first. */
  readonly address?: string;
  /** The place in the manual at which Help opens. */
  readonly manual: string;
  /** The palette and the tab show these words. A tab's icon comes from ui/components/icon.tsx. */
  readonly entry?: () => ViewMenuEntry;
  /** Alt plus the digit opens the tab. Published shortcuts cannot change, so the digits do not follow the tab order. */
  readonly tab?: { readonly icon: string; readonly digit: number; readonly formerName?: string };
  /** The view exists only in a cluster that an outside program uses. */
  readonly needsProgram?: true;
  /** When a view replaces another, the old name becomes an alias. */
  readonly aliases?: Readonly<Record<string, ViewAlias>>;
}
