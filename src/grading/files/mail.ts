// Extracts the sender, text and attachments from a saved email or mailbox, so that emailed submissions can be graded.

import PostalMime from 'postal-mime';
import { readHtml } from './markup.ts';
import type { Person } from './people.ts';

export interface Mail {
  readonly from: Person | null;
  /** The plain-text body and the text of the HTML body, which are usually the same. */
  readonly texts: readonly string[];
  readonly attachments: readonly { readonly name: string; readonly bytes: Uint8Array }[];
}

const ENVELOPE = /^From \S+ .*\d{4}.*\n(?=[\w-]+:)/m;

/** Whether the text begins with an email header. */
export function isMail(text: string): boolean {
  const [head = ''] = text.slice(0, 65_536).replace(ENVELOPE, '').split('\n\n');
  return (
    head.split('\n').every((line) => /^(?:[\w-]+:(?!\/\/)|\s|$)/.test(line)) &&
    /^(?:from|mime-version|content-type|content-transfer-encoding):/im.test(head) &&
    !/#[a-z]=\d/.test(head)
  );
}

/** Splits a mailbox into messages. Also accepts a single message. */
export const messagesOf = (text: string): string[] =>
  text.split(ENVELOPE).filter((message) => message.trim() !== '');

/** Parses one email into its sender, text and attachments. Throws if the message is malformed. */
export async function readMail(message: string | Uint8Array): Promise<Mail> {
  const options = { forceRfc822Attachments: true, attachmentEncoding: 'arraybuffer' } as const;
  const { from, text = '', html = '', attachments } = await PostalMime.parse(message, options);
  return {
    from: from === undefined ? null : { name: from.name, email: from.address ?? '', id: '' },
    texts: [text, readHtml(html).text],
    attachments: attachments.map(({ filename, content }, i) => ({
      // Untranslated: it becomes part of the file's path.
      name: filename ?? `attachment ${i + 1}`,
      bytes: new Uint8Array(content as ArrayBuffer),
    })),
  };
}
