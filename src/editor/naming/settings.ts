/**
 * Reads the `eddy.naming.*` settings and localizes findings. `conventions.ts` applies the overrides from
 * `.eddy/naming.json`.
 */
import * as vscode from 'vscode';
import {
  defaultConvention,
  type NamingConvention,
  type NamingFinding,
} from '../../formats/naming/convention.ts';
import { getNameTemplate } from '../../formats/naming/nameTemplate.ts';

export const namingSection = 'eddy.naming';

/**
 * Returns the convention from the settings for a resource. An invalid template is replaced with the default
 * one.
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

/** Returns whether topics that violate the convention are rejected. Illegal names are always rejected. */
export function isEnforced(resource?: vscode.Uri): boolean {
  return vscode.workspace.getConfiguration(namingSection, resource).get('enforce', false);
}

/** Returns whether the user has set a part of the convention, even to its default value. */
export function hasConventionSettings(resource?: vscode.Uri): boolean {
  const section = vscode.workspace.getConfiguration(namingSection, resource);
  return ['template', 'types', 'domains', 'service', 'severity'].some((key) => {
    const values = section.inspect(key);
    return (values?.workspaceFolderValue ?? values?.workspaceValue ?? values?.globalValue) !== undefined;
  });
}

/** Returns the service name to use in suggestions, or an empty string if it is not set. */
export function readService(resource?: vscode.Uri): string {
  return vscode.workspace.getConfiguration(namingSection, resource).get('service', '').trim();
}

/** Returns the localized message of a finding. */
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
