// Saved mail: one message or a mailbox, with its sender, its text and its attachments.

import PostalMime from 'postal-mime';
import { textOfMarkup } from './markup.ts';
import type { Person } from './people.ts';

export interface Mail {
  readonly from: Person | null;
  /** The plain text and the text of the HTML, which usually say the same. */
  readonly texts: readonly string[];
  readonly attachments: readonly { readonly name: string; readonly bytes: Uint8Array }[];
}

const ENVELOPE = /^From \S+ .*\d{4}.*\n(?=[\w-]+:)/m;

/** Whether a text begins with the header of a mail. */
export function isMail(text: string): boolean {
  const [head = ''] = text.slice(0, 65_536).replace(ENVELOPE, '').split('\n\n');
  return (
    head.split('\n').every((line) => /^(?:[\w-]+:(?!\/\/)|\s|$)/.test(line)) &&
    /^(?:from|mime-version|content-type|content-transfer-encoding):/im.test(head) &&
    !/#[a-z]=\d/.test(head)
  );
}

/** The messages of a mailbox, or the one message. */
export const messagesOf = (text: string): string[] =>
  text.split(ENVELOPE).filter((message) => message.trim() !== '');

/** Throws if it is beyond repair. */
export async function readMail(message: string | Uint8Array): Promise<Mail> {
  const {
    from,
    text = '',
    html = '',
    attachments,
  } = await PostalMime.parse(message, {
    forceRfc822Attachments: true,
    attachmentEncoding: 'arraybuffer',
  });
  return {
    from: from === undefined ? null : { name: from.name, email: from.address ?? '', id: '' },
    texts: [text, textOfMarkup(html)],
    attachments: attachments.map(({ filename, content }, i) => ({
      // Untranslated: it becomes part of the file's path.
      name: filename ?? `attachment ${i + 1}`,
      bytes: new Uint8Array(content as ArrayBuffer),
    })),
  };
}
