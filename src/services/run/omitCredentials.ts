/** Keeps the credentials in a message's headers out of `.kafka` files, because these files are checked in. */
import type { Localizer } from '../../base/localizer.ts';
import { isCredentialHeader } from '../../base/settings/credentialNames.ts';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import {
  type HeaderText,
  type ProducerText,
  writeProducerText,
} from '../../formats/kafkaFile/producerText.ts';

/** Returns a PRODUCER block without credentials. A comment above it names the omitted headers. */
export function writeShareableBlock(original: ProducerText, l10n: Localizer): string {
  const { message, notes } = omitCredentials(original, [], l10n);
  return toComments(notes) + writeProducerText(message);
}

export function toComments(notes: readonly string[]): string {
  return notes.map((note) => `-- ${note.replaceAll(/\s+/g, ' ')}\n`).join('');
}

/** @param written the headers that the user has already written into the block, which stay */
export function omitCredentials(message: ProducerText, written: readonly HeaderText[], l10n: Localizer) {
  const isWritten = ({ key, value }: HeaderText) =>
    written.some((own) => own.key === key && own.value === value);
  const omitted = message.headers.filter((header) => isCredentialHeader(header.key) && !isWritten(header));
  if (omitted.length === 0) return { message, notes: [] };
  const note = l10n.t(
    'Headers that may contain a credential are not saved: {0}. To send a test value, add it in the file.',
    formatLimitedList(
      omitted.map(({ key }) => key),
      l10n,
    ),
  );
  const headers = message.headers.filter((header) => !omitted.includes(header));
  return { message: { ...message, headers }, notes: [note] };
}
