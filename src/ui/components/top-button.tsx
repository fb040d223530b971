// A top bar button. On a phone it shows only its icon.

import type { ComponentProps } from 'react';
import { Button } from './button.tsx';
import { useScreenKind } from './use-size.ts';

export function TopButton({
  words,
  ...rest
}: ComponentProps<typeof Button> & { readonly words: string }) {
  const { phone } = useScreenKind();
  return (
    <Button look={phone ? 'bare' : 'plain'} aria-label={words} {...rest}>
      {!phone && words}
    </Button>
  );
}
