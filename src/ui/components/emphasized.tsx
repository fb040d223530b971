// Renders a message, with its `<strong>` parts in bold.

import type { Part } from '../../language/translate.ts';

export const Emphasized = ({ parts }: { readonly parts: readonly Part[] }) =>
  parts.map(({ text, tone }, i) => (tone === 'strong' ? <b key={i}>{text}</b> : text));
