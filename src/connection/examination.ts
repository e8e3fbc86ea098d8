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

export type TestResult =
  | ConnectionFinding
  | CertificateResult
  | { readonly kind: 'registry'; readonly subjects: number }
  | { readonly kind: 'registryFailed'; readonly reason: string }
  /** Not the cluster's fault: the editor does not give its secrets, for example. */
  | { readonly kind: 'notTested'; readonly reason: string };

/** @param profile makes the profile; it may throw. Never throws itself. */
export async function testCluster(
  profile: () => Promise<ClusterProfile>,
  ask: typeof diagnose = diagnose,
): Promise<readonly TestResult[]> {
  try {
    const made = await profile();
    return (await Promise.all([ask(made), testRegistry(made.schemaRegistry)])).flat();
  } catch (error) {
    return [resultOf(error)];
  }
}

async function testRegistry(profile: RegistryProfile | undefined): Promise<readonly TestResult[]> {
  if (profile === undefined) return [];
  return await new RegistryClient(profile).subjects().then(
    ({ length }) => [{ kind: 'registry', subjects: length }],
    ({ message }: Error) => [{ kind: 'registryFailed', reason: message }],
  );
}

function resultOf(error: unknown): TestResult {
  const reason = errorMessage(error);
  const { path, code } = error as { readonly path?: unknown; readonly code?: unknown };
  if (typeof path !== 'string') return { kind: 'notTested', reason };
  return { kind: 'unreadableFile', file: path, reason: typeof code === 'string' ? code : reason };
}
