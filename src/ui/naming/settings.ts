/**
 * The settings `eddy.naming.*` as a convention, and the sentences of findings in the user's language. Whether
 * a team's file stands above them is `conventions.ts`'s matter.
 */
import * as vscode from 'vscode';
import { defaultConvention, type NamingConvention, type NamingFinding } from '../../naming/convention.ts';
import { getNameTemplate } from '../../naming/nameTemplate.ts';

export const namingSection = 'eddy.naming';

/**
 * The convention that holds for a resource; one whose template cannot be read falls back to the default
 * template.
 */
export function readConvention(resource?: vscode.Uri): NamingConvention {
  const section = vscode.workspace.getConfiguration(namingSection, resource);
  const convention: NamingConvention = {
    template: section.get('template', defaultConvention.template),
    types: readStrings(section.get('types'), defaultConvention.types),
    domains: readStrings(section.get('domains'), defaultConvention.domains),
    ignore: readStrings(section.get('ignore'), defaultConvention.ignore),
    severity: readSeverity(section.get('severity')),
    unusedTopics: section.get('unusedTopics', true),
    differentDefaults: section.get('differentDefaults', true),
  };
  return getNameTemplate(convention) === undefined
    ? { ...convention, template: defaultConvention.template }
    : convention;
}

/** Whether names that break the convention may not be created (illegal ones never can). */
export function isEnforced(resource?: vscode.Uri): boolean {
  return vscode.workspace.getConfiguration(namingSection, resource).get('enforce', false);
}

/** The service to suggest for names that lack one, as the settings have it; '' when they do not say. */
export function readService(resource?: vscode.Uri): string {
  return vscode.workspace.getConfiguration(namingSection, resource).get('service', '').trim();
}

/** A finding's sentence in the user's language. */
export function findingText(finding: NamingFinding): string {
  return vscode.l10n.t(finding.sentence.template, ...finding.sentence.values);
}

function readStrings(value: unknown, fallback: readonly string[]): readonly string[] {
  return Array.isArray(value) ? value.filter((item): item is string => typeof item === 'string') : fallback;
}

function readSeverity(value: unknown): NamingConvention['severity'] {
  switch (value) {
    case 'error':
    case 'warning':
    case 'information':
    case 'hint':
    case 'off':
      return value;
    default:
      return defaultConvention.severity;
  }
}
