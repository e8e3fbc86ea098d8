/** Builds the code lenses and diagnostics of a schema file. */
import * as vscode from 'vscode';
import type { RegistrationStatus } from '../../client/schemas/registrationStatus.ts';
import type { TextRange } from '../../formats/schema/schema.ts';
import type { CommandId } from '../../views/commands/table.ts';
import { formatSubjectVersion } from '../schemas/findSchema.ts';
import type { SchemaFileState } from './schemaFiles.ts';

/** Returns the naming warning for the topic that a subject belongs to, if there is one. */
export type TopicNameCheck = (subject: string) => string | undefined;

export function schemaFileLenses(
  { uri }: vscode.TextDocument,
  fileState: SchemaFileState,
  isReadOnly: boolean,
): readonly vscode.Command[] {
  const { subjects, statuses, failure, problems } = fileState;
  const createLens = (title: string, command: CommandId, subject?: string) => ({
    title,
    command,
    arguments: [uri, subject],
  });
  const createRegisterLenses = (title: string, subject?: string) =>
    isReadOnly ? [] : [createLens(title, 'eddy.schemas.registerFile', subject)];
  if (subjects.length === 0 && !uri.path.endsWith('.avsc')) return [];
  if (failure !== undefined) {
    return [
      {
        ...createLens(
          vscode.l10n.t('Cannot compare with the schema registry. Retry'),
          'eddy.schemas.checkFile',
          subjects[0],
        ),
        tooltip: failure,
      },
    ];
  }
  if (subjects.length === 0) return createRegisterLenses(vscode.l10n.t('Register schema…'));
  if (statuses === undefined) {
    return subjects.map((subject) =>
      createLens(
        problems.length > 0
          ? vscode.l10n.t('{0}, fix the errors to compare', subject)
          : vscode.l10n.t('{0}, save to compare', subject),
        'eddy.schemas.checkFile',
        subject,
      ),
    );
  }
  return statuses.flatMap((status) => {
    const canRegister = status.state !== 'registered' && status.state !== 'incompatible';
    return [
      statusLens(status, uri),
      ...(canRegister ? createRegisterLenses(vscode.l10n.t('Register'), status.subject) : []),
    ];
  });
}

function statusLens(status: RegistrationStatus, uri: vscode.Uri): vscode.Command {
  const { subject } = status;
  if (status.state === 'new') return { title: vscode.l10n.t('{0}, not registered', subject), command: '' };
  const schemaRef = { subject, version: status.version };
  const name = formatSubjectVersion(schemaRef);
  const tooltip = describeStatus(status);
  if (status.state === 'registered') {
    const title =
      status.version === status.latest ? name : vscode.l10n.t('{0} (latest: {1})', name, status.latest);
    return { title, tooltip, command: 'eddy.schemas.open', arguments: [schemaRef] };
  }
  const title =
    status.state === 'incompatible'
      ? vscode.l10n.t('{0}, differs, incompatible', name)
      : vscode.l10n.t('{0}, differs', name);
  return { title, tooltip, command: 'eddy.schemas.compareFile', arguments: [schemaRef, uri] };
}

export function describeStatus(status: RegistrationStatus): string {
  const { subject } = status;
  switch (status.state) {
    case 'new':
      return vscode.l10n.t(
        'Subject "{0}" does not exist yet. This schema would be its first version.',
        subject,
      );
    case 'registered':
      return vscode.l10n.t('This schema is already registered as {0}.', formatSubjectVersion(status));
    case 'compatible':
      return vscode.l10n.t('This schema is compatible with {0}.', formatSubjectVersion(status));
    case 'incompatible':
      return vscode.l10n.t(
        '{0} Change the schema or the compatibility level of the subject.',
        incompatibleText(subject, status.reasons[0]?.message ?? ''),
      );
    case 'unlinked':
      return vscode.l10n.t(
        'Compatibility is unknown, because these references are new or changed: {0}. Register them first.',
        status.missing.join(', '),
      );
  }
}

function incompatibleText(subject: string, reason: string): string {
  return vscode.l10n.t('Incompatible with {0}: {1}', subject, reason);
}

export function schemaFileDiagnostics(
  document: vscode.TextDocument,
  fileState: SchemaFileState,
  checkTopicName: TopicNameCheck,
): vscode.Diagnostic[] {
  const createDiagnostic = (
    severity: keyof typeof vscode.DiagnosticSeverity,
    message: string,
    span?: TextRange,
  ) => {
    const range = span
      ? new vscode.Range(document.positionAt(span.start), document.positionAt(span.end))
      : document.lineAt(0).range;
    return Object.assign(new vscode.Diagnostic(range, message, vscode.DiagnosticSeverity[severity]), {
      source: 'Eddy',
    });
  };
  const incompatible = fileState.statuses?.filter((status) => status.state === 'incompatible') ?? [];
  return [
    ...fileState.problems.map((problem) => createDiagnostic('Error', problem.message, problem)),
    ...incompatible.flatMap(({ subject, reasons }) =>
      reasons.map(({ message, range: span }) =>
        createDiagnostic('Warning', incompatibleText(subject, message), span),
      ),
    ),
    ...fileState.subjects
      .flatMap((subject) => checkTopicName(subject) ?? [])
      .map((message) => createDiagnostic('Information', message)),
  ];
}
