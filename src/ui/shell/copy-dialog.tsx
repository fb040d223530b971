// Shows a text that could not be copied, selected, or a link with its advice.

import { useEffect, useRef, useState } from 'react';
import { Button } from '../kit/button.tsx';
import { Window } from '../kit/window.tsx';
import { isEmbedded } from '../navigation/navigate.ts';
import { useCopyDialog, writeClipboard, type Copy } from '../platform/copy.ts';
import { needs } from '../platform/embedding.ts';
import { addressOf } from '../actions/page-link.ts';
import { usePublicAddress } from '../platform/public-address.ts';
import { LinkAdvice } from '../controls/link-advice.tsx';

const close = () => useCopyDialog.setState({ shown: null });

export function CopyDialog() {
  const { shown } = useCopyDialog();
  return (
    <Window
      className="dialog-narrow"
      title={shown?.title ?? ''}
      closes="Close"
      open={shown !== null}
      onClose={close}
    >
      {shown !== null && <Content {...shown} />}
    </Window>
  );
}

function whyBlocked(): string {
  if (!isSecureContext) return 'Browsers allow the clipboard only over https.';
  return isEmbedded()
    ? needs('allow="clipboard-write"')
    : 'The browser does not let Loom use the clipboard.';
}

function Content({ text: given, about, link, copied }: Copy & { readonly copied: boolean }) {
  usePublicAddress();
  const text = link === undefined ? given : addressOf(given.replace(/^[^?#]*/, ''));
  const field = useRef<HTMLTextAreaElement>(null);
  const [onClipboard, setOnClipboard] = useState(copied ? given : null);
  useEffect(() => field.current?.select(), []);
  const copySelection = async () => {
    field.current?.focus();
    field.current?.select();
    // The older command copies a selection even where there is no Clipboard API.
    if (document.execCommand('copy') || (await writeClipboard(text))) setOnClipboard(text);
  };
  const notCopied =
    onClipboard === null
      ? `Nothing was copied yet. Copy this by hand. ${whyBlocked()}`
      : 'The address has changed, so copy the link again.';
  return (
    <>
      <p className="dialog-text" role="status">
        {about} {onClipboard === text ? 'It is copied.' : notCopied}
      </p>
      <textarea
        className="input share-address"
        aria-label={link === undefined ? 'The text' : 'The link'}
        readOnly
        rows={5}
        value={text}
        ref={field}
      />
      {link !== undefined && <LinkAdvice link={text} save={link.save} />}
      <div className="dialog-actions">
        <Button look="primary" onClick={() => void copySelection()}>
          Copy
        </Button>
      </div>
    </>
  );
}
