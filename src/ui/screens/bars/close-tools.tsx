// The link that closes the workbench's tools and returns to the lesson's own picture.

import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { setMode, useRoute } from '../../navigation/navigate.ts';

/** The link normally goes with the lesson's text. On a phone it goes in the top bar, since a sheet may hide that text. */
export function CloseTools({ inBar = false }: { readonly inBar?: boolean }) {
  const { phone } = useScreenKind();
  const tools = useRoute((route) => route.tools === true);
  if (!tools || inBar !== phone) return null;
  return (
    <Button look="link" onClick={() => setMode({ tools: false })}>
      {t('Close the tools')}
    </Button>
  );
}
