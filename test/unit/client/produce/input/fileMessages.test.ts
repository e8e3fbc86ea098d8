/** Tests previewing messages. */
import assert from 'node:assert/strict';
import { createFormattingLocalizer } from '../../../../../src/base/formattingLocalizer.ts';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { formatPreviewRows } from '../../../../../src/client/produce/input/fileMessages.ts';
import type { MessageToSend } from '../../../../../src/formats/messages/message.ts';

const message = (value: string | null, parts: Partial<MessageToSend> = {}): MessageToSend => ({
  value: value === null ? null : Buffer.from(value),
  ...parts,
});

describe('formatPreviewRows', () => {
  const many = Array.from({ length: 1_200 }, (_, index) => message(String(index), { partition: index % 3 }));

  it('previews the first rows', () => {
    const l10n = createFormattingLocalizer(englishLocalizer, 'en');
    const rows = formatPreviewRows(
      [message('a\n  b', { key: Buffer.from('k') }), message(null), ...many],
      l10n,
    );
    assert.deepEqual(rows.split('\n'), ['k → a b', '(tombstone)', '0', '1', '2', '…']);
  });

  it('previews headers, empty and binary values, and the start of a long value', () => {
    const headers = [
      { key: 'via', value: Buffer.from('web') },
      { key: 'id', value: null },
    ];
    const longest = '가'.repeat(90);
    const messages = [
      message('a', { headers }),
      ...['', '\0\x01', longest, `${longest}a`].map((text) => message(text)),
    ];
    const rows = formatPreviewRows(messages, createFormattingLocalizer(englishLocalizer, 'en'));
    assert.deepEqual(rows.split('\n'), ['a [via=web, id=null]', '""', '00 01', longest, `${longest}…`]);
  });
});
