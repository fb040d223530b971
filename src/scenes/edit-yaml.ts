// Changes some fields of a teacher's YAML file, and leaves its comments and the other fields as they were written.

import { isCollection, isNode, isScalar, isSeq, parseDocument, type Document } from 'yaml';
import { equalPlain, isRecord } from '../base/plain.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Applies the differences between `before` and `after`. Returns null if the text is not valid YAML as it stands. */
export function withChanges(text: string, before: Fields, after: Fields): string | null {
  const document = parseDocument(text, { logLevel: 'silent' });
  if (document.errors.length > 0) return null;
  changeFields(document, [], before, after);
  try {
    return document.toString({ lineWidth: 0 });
  } catch {
    // A change has removed an anchor to which another field refers.
    return null;
  }
}

function changeFields(document: Document, parent: string[], before: Fields, after: Fields): void {
  for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const path = [...parent, name];
    const old = before[name];
    const value = after[name];
    if (equalPlain(old, value)) continue;
    if (value === undefined) document.deleteIn(path);
    else if (isRecord(old) && isRecord(value) && isCollection(document.getIn(path)))
      changeFields(document, path, old, value);
    else replaceValue(document, path, value);
  }
}

function replaceValue(document: Document, path: string[], value: unknown): void {
  const old: unknown = document.getIn(path, true);
  const node = document.createNode(value);
  if (isNode(old)) Object.assign(node, { comment: old.comment, commentBefore: old.commentBefore });
  if (isSeq(old) && isSeq(node)) {
    node.flow = old.flow === true;
    // Reuse the items that stay, because each may have a comment.
    node.items = node.items.map(
      (item) =>
        old.items.find((each) => isScalar(each) && isScalar(item) && each.value === item.value) ??
        item,
    );
  }
  document.setIn(path, node);
}
