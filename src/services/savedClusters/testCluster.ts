/**
 * Tests the connection to a saved cluster: it loads the local files and secrets, then probes the brokers
 * and the registry. It does not depend on VS Code.
 */
import { isDeepStrictEqual } from 'node:util';
import { errorMessage } from '../../base/errors.ts';
import type { ClusterProfile, RegistryProfile } from '../../client/model.ts';
import {
  type CertificateFinding,
  type ConnectionFinding,
  probeConnection,
} from '../../client/probeConnection.ts';
import { RegistryClient } from '../../client/schemas/registryClient.ts';

export type CertificateResult =
  CertificateFinding | { readonly kind: 'unreadableFile'; readonly file: string; readonly reason: string };

export type ConnectionTestResult =
  | ConnectionFinding
  | CertificateResult
  | { readonly kind: 'registry'; readonly subjects: number }
  | { readonly kind: 'registryFailed'; readonly reason: string }
  /** A local failure that is unrelated to the cluster, such as an error from the editor's secret storage. */
  | { readonly kind: 'notTested'; readonly reason: string };

/** Never throws. An error from `loadProfile` becomes a result. */
export async function testCluster(
  loadProfile: () => Promise<ClusterProfile>,
  probe: typeof probeConnection = probeConnection,
): Promise<readonly ConnectionTestResult[]> {
  try {
    const clusterProfile = await loadProfile();
    return (await Promise.all([probe(clusterProfile), testRegistry(clusterProfile.schemaRegistry)])).flat();
  } catch (error) {
    return [errorToResult(error)];
  }
}

/** Returns a probe that takes into account which brokers have responded to an open connection. */
export function createProbe(openProfile: ClusterProfile | undefined): typeof probeConnection {
  return (profile) => {
    const hasSameSettings =
      openProfile !== undefined &&
      isDeepStrictEqual(openProfile.bootstrapServers, profile.bootstrapServers) &&
      isDeepStrictEqual(openProfile.security, profile.security);
    return probeConnection(hasSameSettings ? openProfile : profile);
  };
}

async function testRegistry(profile: RegistryProfile | undefined): Promise<readonly ConnectionTestResult[]> {
  if (profile === undefined) return [];
  return await new RegistryClient(profile).subjects().then(
    ({ length }) => [{ kind: 'registry', subjects: length }],
    ({ message }: Error) => [{ kind: 'registryFailed', reason: message }],
  );
}

function errorToResult(error: unknown): ConnectionTestResult {
  const reason = errorMessage(error);
  const { path, code } = error as { readonly path?: unknown; readonly code?: unknown };
  if (typeof path !== 'string') return { kind: 'notTested', reason };
  return { kind: 'unreadableFile', file: path, reason: typeof code === 'string' ? code : reason };
}
