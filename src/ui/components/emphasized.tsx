// Renders a message, with its `<strong>` parts in bold.

import type { TextPart } from '../../language/translate.ts';

export const Emphasized = ({ parts }: { readonly parts: readonly TextPart[] }) =>
  parts.map(({ text, tone }, i) => (tone === 'strong' ? <b key={i}>{text}</b> : text));
