/** The state of a cluster while the user adds or edits it, and checks for whether it is complete. */
import {
  resolveAwsRegion,
  type SavedCluster,
  type SecretChanges,
  type SecretField,
  usesSasl,
} from './savedCluster.ts';

export interface ClusterDraft {
  readonly saved: SavedCluster;
  /** The secrets that the user has entered or removed so far. */
  readonly secrets: SecretChanges;
  /** The secrets that are already stored. */
  readonly stored: ReadonlySet<SecretField>;
  /** Returns true if the cluster cannot get this name, because it identifies another one. */
  readonly isNameTaken?: (name: string) => boolean;
}

/** Returns true if the secret will exist after the draft is saved. */
export function hasSecret({ secrets, stored }: ClusterDraft, field: SecretField): boolean {
  const change = secrets[field];
  return change === undefined ? stored.has(field) : change !== null;
}

/**
 * Returns true if URL encoding may change the client ID or secret. This function does not read a stored
 * secret, so it always returns true if the secret is stored.
 */
export function dependsOnEncoding({ saved, secrets, stored }: ClusterDraft): boolean {
  const { clientSecret } = secrets;
  if (typeof clientSecret !== 'string' && stored.has('clientSecret')) return true;
  const login = `${saved.clientId ?? ''}${clientSecret ?? ''}`;
  return encodeURIComponent(login) !== login;
}

/** Returns true if the draft has everything that is needed to connect. */
export function isComplete(draft: ClusterDraft): boolean {
  const { saved } = draft;
  if (saved.bootstrapServers.length === 0) return false;
  if (!usesSasl(saved)) return true;
  if (saved.mechanism === 'AWS_MSK_IAM') {
    const hasKeys = saved.hasAwsKeys !== true || hasSecret(draft, 'secretAccessKey');
    return hasKeys && resolveAwsRegion(saved) !== undefined;
  }
  if (saved.mechanism !== 'OAUTHBEARER') {
    return saved.mechanism !== undefined && saved.username !== undefined && hasSecret(draft, 'password');
  }
  return hasSecret(draft, saved.tokenEndpoint === undefined ? 'token' : 'clientSecret');
}
