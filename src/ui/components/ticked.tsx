// Renders a sentence, with its backticked parts as code.

export const Ticked = ({ children }: { children: string }) =>
  children.split(/`([^`]*)`/).map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>));
