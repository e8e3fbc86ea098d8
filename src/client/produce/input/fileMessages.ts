/** Formats the preview of the messages in a file. */

import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import {
  decodeUtf8,
  formatHex,
  isReadableText,
  trimPartialCharacter,
} from '../../../formats/messages/bytes.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';

export const maxPreviewRows = 5;
const maxPreviewLength = 90;

/** Formats the first messages, one per line. */
export function formatPreviewRows(messages: readonly MessageToSend[], l10n: FormattingLocalizer): string {
  const rows = messages.slice(0, maxPreviewRows).map(({ key, value, headers = [] }) => {
    const text = value === null ? l10n.t('(tombstone)') : formatPreview(value);
    const row = key === undefined ? text : `${formatPreview(key)} → ${text}`;
    if (headers.length === 0) return row;
    const pairs = headers.map((header) => `${header.key}=${header.value && formatPreview(header.value)}`);
    return `${row} [${formatPreview(Buffer.from(pairs.join(', ')))}]`;
  });
  return [...rows, ...(messages.length > maxPreviewRows ? ['…'] : [])].join('\n');
}

function formatPreview(bytes: Uint8Array): string {
  const previewBytes = trimPartialCharacter(bytes.subarray(0, maxPreviewLength * 4));
  const text = isReadableText(previewBytes)
    ? decodeUtf8(previewBytes).replace(/\s+/g, ' ')
    : formatHex(bytes, 24);
  if (text === '') return '""';
  return text.length > maxPreviewLength ? `${text.slice(0, maxPreviewLength)}…` : text;
}
