/** The user's settings for the security of the embedded cluster. */
import * as vscode from 'vscode';
import { type SecuritySettings, safeSettings } from '../../clusters/embedded/securityOf.ts';
import { clusterSection } from '../clusters/settings.ts';

/** Each as it is called in `eddy.cluster`. */
const names = {
  protocol: 'securityProtocol',
  clientCertificates: 'clientCertificates',
  mechanisms: 'saslMechanisms',
  users: 'users',
  authorizer: 'authorizer',
  superUsers: 'superUsers',
  allowsWithoutAcl: 'allowEveryoneIfNoAclFound',
} as const satisfies Record<keyof SecuritySettings, string>;

export function readSecuritySettings(): SecuritySettings {
  const section = vscode.workspace.getConfiguration(clusterSection);
  const given = Object.entries(names).map(([name, setting]) => [name, section.get(setting)]);
  return safeSettings(Object.fromEntries(given));
}

export function changesSecurity(event: vscode.ConfigurationChangeEvent): boolean {
  return Object.values(names).some((name) => event.affectsConfiguration(`${clusterSection}.${name}`));
}
