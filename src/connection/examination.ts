/**
 * A test of an added cluster: what is needed from this machine first, then what the doctor finds. It knows no
 * VS Code.
 */
import { errorMessage } from '../base/errors.ts';
import { type CertificateFinding, type ConnectionFinding, diagnose } from '../client/doctor.ts';
import type { ClusterProfile, RegistryProfile } from '../client/model.ts';
import { RegistryClient } from '../client/schemas/registryClient.ts';

export type CertificateResult =
  | CertificateFinding
  | { readonly kind: 'unreadableFile'; readonly file: string; readonly reason: string };

export type ConnectionTestResult =
  | ConnectionFinding
  | CertificateResult
  | { readonly kind: 'registry'; readonly subjects: number }
  | { readonly kind: 'registryFailed'; readonly reason: string }
  /** Not the cluster's fault: the editor does not give its secrets, for example. */
  | { readonly kind: 'notTested'; readonly reason: string };

/** @param loadProfile makes the profile; it may throw. Never throws itself. */
export async function testCluster(
  loadProfile: () => Promise<ClusterProfile>,
  runDiagnosis: typeof diagnose = diagnose,
): Promise<readonly ConnectionTestResult[]> {
  try {
    const loaded = await loadProfile();
    return (await Promise.all([runDiagnosis(loaded), testRegistry(loaded.schemaRegistry)])).flat();
  } catch (error) {
    return [errorToResult(error)];
  }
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
