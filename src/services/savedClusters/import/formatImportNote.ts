/** Formats import notes as messages with a suggested fix. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ImportNote } from './clientProperties.ts';

/** @param where the file and line, if known */
export function formatImportNote(note: ImportNote, l10n: Localizer, where?: string): string {
  const message = formatNoteMessage(note, l10n);
  return where === undefined || where === '' ? message : `${where}: ${message}`;
}

function formatNoteMessage(note: ImportNote, l10n: Localizer): string {
  switch (note.kind) {
    case 'mechanism':
      return l10n.t(
        'Authentication with {0} is not supported. Select another mechanism that the cluster supports.',
        note.mechanism,
      );
    case 'loginModule':
      return l10n.t(
        'Login module {0} does not match the mechanism. Enter the user name and password yourself.',
        note.text,
      );
    case 'protocol':
      return l10n.t('Unknown security protocol {0}. PLAINTEXT is used instead.', note.text);
    case 'servers':
      return l10n.t(
        'The bootstrap servers "{0}" are not a comma-separated list of host:port addresses. Enter them in the next step.',
        note.text,
      );
    case 'registryUrl':
      return l10n.t(
        'The schema registry was not imported because {0} is not a valid HTTP or HTTPS URL.',
        note.key,
      );
    case 'missingFile':
      return formatMissingFile(note.file, l10n);
    case 'authorities':
      return l10n.t(
        '{0} was not imported because it is not a file. The CAs that Node.js and the system trust are used instead. If the cluster has its own CA, select its file.',
        note.text,
      );
    case 'endpoint':
      return l10n.t(
        'Token endpoint {0} was not imported because it does not start with https://.',
        note.text,
      );
    case 'odd':
      return formatSuspiciousValue(note, l10n);
    case 'notImported':
      return l10n.t(
        'The file imports {0}, which Eddy cannot read. Enter the missing settings.',
        note.location,
      );
    case 'cloudPlatform':
      return l10n.t(
        'These settings were skipped because Spring uses them only on the cloud platform {0}, not on this computer.',
        note.platform,
      );
    case 'unsupported':
      return l10n.t('Not imported: {0}', note.keys.join(', '));
    case 'notConnection':
      return l10n.t('Not needed to connect: {0}', note.keys.join(', '));
  }
}

function formatMissingFile(file: string, l10n: Localizer): string {
  return /^[a-z]:[^\\/]/i.test(file)
    ? l10n.t('{0} is not a path. In a .properties file, write every backslash twice, or use slashes.', file)
    : l10n.t('File {0} was not found next to the configuration file or in the workspace.', file);
}

/**
 * Returns a warning about a suspicious user name or secret. The value is imported unchanged despite the
 * warning.
 */
function formatSuspiciousValue(
  { field, oddity }: Extract<ImportNote, { readonly kind: 'odd' }>,
  l10n: Localizer,
): string {
  switch (oddity) {
    case 'blank':
      return l10n.t(
        'The value of {0} begins or ends with a space. If authentication fails, enter it without the space.',
        field,
      );
    case 'invisible':
      return l10n.t(
        'The value of {0} contains a non-breaking space or an invisible character. If authentication fails, enter it again.',
        field,
      );
    case 'quotes':
      return l10n.t(
        'The value of {0} includes the quotation marks around it. If authentication fails, enter it without them.',
        field,
      );
    case 'encoding':
      return l10n.t(
        'The value of {0} has non-ASCII characters, and the file is not valid UTF-8. If authentication fails, enter it again.',
        field,
      );
    case 'letters':
      return l10n.t(
        'The value of {0} has non-ASCII characters, which Java clients read differently from a .properties file. If authentication fails, enter it again.',
        field,
      );
  }
}
