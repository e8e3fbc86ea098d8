/** What the editor shows of a schema file: the links above it, and its problems. */
import * as vscode from 'vscode';
import type { Standing } from '../../client/schemas/standing.ts';
import type { CommandId } from '../../commands/table.ts';
import type { TextPlace } from '../../schema/schema.ts';
import { placeText } from '../schemas/findSchema.ts';
import type { FileFacts } from './schemaFiles.ts';

/** What the naming linter says of the topic that a subject leads to. */
export type TopicRemark = (subject: string) => string | undefined;

export function linksOf(
  { uri }: vscode.TextDocument,
  facts: FileFacts,
  isReadOnly: boolean,
): readonly vscode.Command[] {
  const { subjects, standings, failure, problems } = facts;
  const link = (title: string, command: CommandId, subject?: string) => ({
    title,
    command,
    arguments: [uri, subject],
  });
  const register = (title: string, subject?: string) =>
    isReadOnly ? [] : [link(title, 'eddy.schemas.registerFile', subject)];
  if (subjects.length === 0 && !uri.path.endsWith('.avsc')) return [];
  if (failure !== undefined) {
    return [
      {
        ...link(
          vscode.l10n.t('Cannot compare with the schema registry. Retry'),
          'eddy.schemas.checkFile',
          subjects[0],
        ),
        tooltip: failure,
      },
    ];
  }
  if (subjects.length === 0) return register(vscode.l10n.t('Register schema…'));
  if (standings === undefined) {
    return subjects.map((subject) =>
      link(
        problems.length > 0
          ? vscode.l10n.t('{0}, fix the errors to compare', subject)
          : vscode.l10n.t('{0}, save to compare', subject),
        'eddy.schemas.checkFile',
        subject,
      ),
    );
  }
  return standings.flatMap((standing) => {
    const isOpen = standing.state !== 'registered' && standing.state !== 'incompatible';
    return [
      stateLink(standing, uri),
      ...(isOpen ? register(vscode.l10n.t('Register'), standing.subject) : []),
    ];
  });
}

function stateLink(standing: Standing, uri: vscode.Uri): vscode.Command {
  const { subject } = standing;
  if (standing.state === 'new') return { title: vscode.l10n.t('{0}, not registered', subject), command: '' };
  const place = { subject, version: standing.version };
  const name = placeText(place);
  const tooltip = sentenceOf(standing);
  if (standing.state === 'registered') {
    const title =
      standing.version === standing.latest ? name : vscode.l10n.t('{0} (latest: {1})', name, standing.latest);
    return { title, tooltip, command: 'eddy.schemas.open', arguments: [place] };
  }
  const title =
    standing.state === 'incompatible'
      ? vscode.l10n.t('{0}, differs, incompatible', name)
      : vscode.l10n.t('{0}, differs', name);
  return { title, tooltip, command: 'eddy.schemas.compareFile', arguments: [place, uri] };
}

export function sentenceOf(standing: Standing): string {
  const { subject } = standing;
  switch (standing.state) {
    case 'new':
      return vscode.l10n.t(
        'Subject "{0}" does not exist yet. This schema would be its first version.',
        subject,
      );
    case 'registered':
      return vscode.l10n.t('This schema is already registered as {0}.', placeText(standing));
    case 'compatible':
      return vscode.l10n.t('This schema is compatible with {0}.', placeText(standing));
    case 'incompatible':
      return vscode.l10n.t(
        '{0} Change the schema or the compatibility level of the subject.',
        refusal(subject, standing.reasons[0]?.message ?? ''),
      );
    case 'unlinked':
      return vscode.l10n.t(
        'Compatibility is unknown, because these references are new or changed: {0}. Register them first.',
        standing.missing.join(', '),
      );
  }
}

function refusal(subject: string, reason: string): string {
  return vscode.l10n.t('Incompatible with {0}: {1}', subject, reason);
}

export function diagnosticsOf(
  document: vscode.TextDocument,
  facts: FileFacts,
  remarkOn: TopicRemark,
): vscode.Diagnostic[] {
  const mark = (severity: keyof typeof vscode.DiagnosticSeverity, message: string, place?: TextPlace) => {
    const range = place
      ? new vscode.Range(document.positionAt(place.start), document.positionAt(place.end))
      : document.lineAt(0).range;
    return Object.assign(new vscode.Diagnostic(range, message, vscode.DiagnosticSeverity[severity]), {
      source: 'Eddy',
    });
  };
  const refused = facts.standings?.filter((standing) => standing.state === 'incompatible') ?? [];
  return [
    ...facts.problems.map((problem) => mark('Error', problem.message, problem)),
    ...refused.flatMap(({ subject, reasons }) =>
      reasons.map(({ message, place }) => mark('Warning', refusal(subject, message), place)),
    ),
    ...facts.subjects
      .flatMap((subject) => remarkOn(subject) ?? [])
      .map((remark) => mark('Information', remark)),
  ];
}
