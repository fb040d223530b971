// A dialog for copying manually. It shows preselected text when automatic copying fails, and links or embed code with
// advice on sharing them.

import { useEffect, useRef, useState } from 'react';
import { paragraph, t } from '../../language/translate.ts';
import { Button } from '../components/button.tsx';
import { Modal } from '../components/modal.tsx';
import { isEmbedded } from '../navigation/navigate.ts';
import { useCopyDialog, writeClipboard, type CopyRequest } from '../platform/clipboard.ts';
import { permissionWords } from '../platform/embedding.ts';
import {
  addressOf,
  followPublicAddress,
  linksLeadNowhere,
  usePublicAddress,
} from '../platform/public-address.ts';
import { EmbedAdvice, LinkAdvice } from '../panels/share/link-advice.tsx';

const close = () => useCopyDialog.setState({ shown: null });

export function CopyDialog() {
  const { shown } = useCopyDialog();
  usePublicAddress();
  // This dialog is mounted once and stays for the life of the page.
  useEffect(followPublicAddress, []);
  const isFileOnly = shown?.link !== undefined && linksLeadNowhere();
  return (
    <Modal
      className="dialog-narrow"
      title={isFileOnly && !shown.link?.toCode ? t('Share it as a file') : (shown?.title ?? '')}
      open={shown !== null}
      onClose={close}
    >
      {shown !== null && <Content key={shown.title} {...shown} isFileOnly={isFileOnly} />}
    </Modal>
  );
}

function whyBlocked(): string {
  if (!isSecureContext) return t('Browsers allow the clipboard only over https.');
  return isEmbedded()
    ? permissionWords('allow="clipboard-write"')
    : t('The browser does not let Loom use the clipboard.');
}

interface ContentProps extends CopyRequest {
  readonly copied: boolean;
  readonly isFileOnly: boolean;
}

function Content({ text: original, about, link, copied, isFileOnly }: ContentProps) {
  // A link's origin and path follow Loom's public address, which the user can change while the dialog is open.
  const current = link === undefined ? original : addressOf(original.replace(/^[^?#]*/, ''));
  const text = link?.toCode?.(current) ?? current;
  const isCode = link?.toCode !== undefined;
  const field = useRef<HTMLTextAreaElement>(null);
  const [onClipboard, setOnClipboard] = useState(copied ? original : null);
  useEffect(() => field.current?.select(), []);
  const copySelection = async () => {
    field.current?.focus();
    field.current?.select();
    // Try the legacy `execCommand` first, because it works even without the Clipboard API.
    if (document.execCommand('copy') || (await writeClipboard(text))) setOnClipboard(current);
  };
  const notCopied =
    onClipboard === null && current === original
      ? paragraph([t('Nothing was copied yet. Copy this by hand.'), whyBlocked()])
      : t('The address has changed, so copy this again.');
  // Keep the advice at the same position in the React tree, so that its field keeps focus while the user types.
  return (
    <>
      {!isFileOnly && (
        <>
          <p className="dialog-text" role="status">
            {paragraph([about ?? null, onClipboard === current ? t('It is copied.') : notCopied])}
          </p>
          <textarea
            className="input share-address"
            aria-label={link === undefined || isCode ? t('The text') : t('The link')}
            readOnly
            rows={isCode ? 7 : 5}
            value={text}
            ref={field}
          />
        </>
      )}
      {isCode ? <EmbedAdvice /> : link && <LinkAdvice link={text} save={link.save} />}
      {(!isFileOnly || link?.embed) && (
        <div className="dialog-actions">
          {link?.embed && <Button onClick={link.embed}>{t('Copy embed code')}</Button>}
          {!isFileOnly && (
            <Button look="primary" onClick={() => void copySelection()}>
              {t('Copy')}
            </Button>
          )}
        </div>
      )}
    </>
  );
}
