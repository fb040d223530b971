// Formats a translated message that contains React elements, so that translators can move code, keys and buttons within
// the sentence.

import { createElement, Fragment, type ReactNode } from 'react';
import { formatChunks } from '../../language/translate.ts';

type Tag = (content: ReactNode) => ReactNode;

const TAGS: Readonly<Record<string, Tag>> = {
  strong: (content) => <strong>{content}</strong>,
  code: (content) => <code>{content}</code>,
  kbd: (content) => <kbd>{content}</kbd>,
};

/** The chunks of a sentence never move, so they are passed as children, which need no keys. */
const joined = (chunks: readonly ReactNode[]): ReactNode =>
  createElement(Fragment, null, ...chunks);

/**
 * The same as `t`, for a message with `<strong>`, `<code>` or `<kbd>`, or with a value that is an element. A function
 * among the values is a tag of that name.
 */
export function sentence(
  message: string,
  values: Readonly<Record<string, ReactNode | Tag>> = {},
): ReactNode {
  const entries = Object.entries({ ...TAGS, ...values }).map(([name, value]) => [
    name,
    typeof value === 'function' ? (chunks: ReactNode[]) => value(joined(chunks)) : value,
  ]);
  return joined(formatChunks<ReactNode>(message, Object.fromEntries(entries)));
}
