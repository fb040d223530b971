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

/** Joins the chunks by passing them as separate children, so that React needs no keys for them. */
const joined = (chunks: readonly ReactNode[]): ReactNode =>
  createElement(Fragment, null, ...chunks);

/**
 * Like `t`, but supports `<strong>`, `<code>` and `<kbd>` tags and React elements as values. A function value defines a
 * custom tag of that name.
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
