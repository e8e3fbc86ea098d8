/** The texts that explain the doubts and warnings of a rename. They quote no line of a file. */
import type { Localizer } from '../../base/localizer.ts';
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import { validateTopicName } from '../../formats/naming/validity.ts';
import type { EditGroup } from './rankDoubtfulEdits.ts';
import type { OtherEnd, RenameDoubt, Renames, RenameWarning } from './renamePlan.ts';

const maxListedClients = 3;

export function describeEditGroup(group: EditGroup, l10n: Localizer): string {
  if (group.length > 1) return l10n.t('{0} matches in comments or prose', group.length);
  return describeDoubt(group[0].doubt, l10n);
}

function describeDoubt(doubt: RenameDoubt, l10n: Localizer): string {
  switch (doubt.kind) {
    case 'text':
      return l10n.t('same text, may not be a topic name');
    case 'partial':
      return l10n.t('part of a longer name');
    case 'ignored':
      return l10n.t('in an ignored file');
    case 'sharedConstant':
      return l10n.t(
        'the constant {0} has another use at {1}',
        doubt.constant,
        `${doubt.use.path}:${doubt.use.line + 1}`,
      );
  }
}

export function describeWarning(warning: RenameWarning, l10n: Localizer): string {
  switch (warning.kind) {
    case 'built':
      return l10n.t('The code builds the name {0} from several parts.', warning.name);
    case 'dependent':
      return l10n.t(
        'The topic {0} may change too, because its name is built from {1}.',
        warning.name,
        warning.oldName,
      );
    case 'pattern':
      return l10n.t('A pattern matches {0}, but not {1}.', warning.name, warning.newName);
    case 'migration':
      return l10n.t(
        'A versioned migration must not change. If it stores the topic {0}, add a new migration.',
        warning.name,
      );
    case 'resourceName':
      return l10n.t(
        'Kubernetes does not allow {0} as metadata.name. Set the topic name in the spec.',
        warning.newName,
      );
    case 'sink':
      return l10n.t(
        'This sink connector may name its table or index after {0}. Set that name in its configuration.',
        warning.name,
      );
    case 'fileName':
      return l10n.t(
        'The file is named after {0}. Rename it if code finds it by the topic name.',
        warning.name,
      );
    case 'key':
      return l10n.t('A key or constant is named {0}. Change it if the topic name selects it.', warning.name);
    case 'unknownTopic':
      return l10n.t('The topic is known only at run time.');
    case 'unsearched':
      return l10n.t('Eddy could not search it.');
    case 'unanalyzed':
      return l10n.t('Eddy could not analyze all of it.');
  }
}

export function describeOtherEnd({ missing, clientIds }: OtherEnd, l10n: Localizer): string {
  const facts: string[] = [];
  if (missing === 'publisher') facts.push(l10n.t('no publisher found here'));
  if (missing === 'reader') facts.push(l10n.t('no reader found here'));
  if (missing === 'both') facts.push(l10n.t('no publisher or reader found here'));
  const ids = clientIds.slice(0, maxListedClients);
  if (clientIds.length > ids.length) ids.push('…');
  if (ids.length > 0) facts.push(l10n.t('also used by {0}', ids.join(', ')));
  return facts.join(', ');
}

/** Returns the commands for other repositories. A name that Kafka rejects cannot connect two services. */
export function formatRenameCommands(renames: Renames): readonly string[] {
  return [...renames]
    .filter((names) => names.every((name) => validateTopicName(name) === undefined))
    .map((names) => formatRenameCommand(...names));
}

export function formatRenameCommand(...names: readonly string[]): string {
  const endOfOptions = names.some((name) => name.startsWith('-')) ? '-- ' : '';
  return `eddy rename ${endOfOptions}${names.map(quoteArgument).join(' ')}`;
}
