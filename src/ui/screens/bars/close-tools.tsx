// The way back from the workbench to the picture of a lesson.

import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { setMode, useRoute } from '../../navigation/navigate.ts';

/** On a phone it stands in the bar, because a sheet may hide the lesson's words. */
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
