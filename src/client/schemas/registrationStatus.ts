/**
 * Determines whether a local schema is registered in a subject, and if not, whether it is compatible with the
 * subject. For an incompatible schema, it locates the problems in the text. It changes nothing and does not
 * depend on VS Code.
 */

import {
  type Incompatibility,
  SchemaError,
  type SchemaSource,
  type TextRange,
} from '../../formats/schema/schema.ts';
import { linkSource } from './registerSource.ts';
import type { RegistryAdmin } from './registryService.ts';
import { isFromOtherContext } from './subjectContext.ts';

export type RegistrationStatus = { readonly subject: string } & (
  | { readonly state: 'new' }
  | { readonly state: 'registered'; readonly version: number; readonly latest: number }
  | { readonly state: 'compatible'; readonly version: number }
  | {
      readonly state: 'incompatible';
      readonly version: number;
      readonly reasons: readonly IncompatibilityReason[];
    }
  /** Some references of the schema are not registered, so the registry cannot check its compatibility. */
  | { readonly state: 'unlinked'; readonly version: number; readonly missing: readonly string[] }
);

interface IncompatibilityReason {
  readonly message: string;
  readonly range?: TextRange | undefined;
}

export async function getRegistrationStatus(
  registry: RegistryAdmin,
  subject: string,
  source: SchemaSource,
  link = () => linkSource(registry, subject, source),
): Promise<RegistrationStatus> {
  const latest = await registry.version(subject, 'latest');
  if (latest === undefined || isFromOtherContext(latest.subject, subject, registry.url))
    return { subject, state: 'new' };
  const { version } = latest;
  const { schema, missing } = await link();
  if (missing.length > 0) return { subject, state: 'unlinked', version, missing };
  const existing = await registry.lookUp(subject, schema);
  if (existing !== undefined)
    return { subject, state: 'registered', version: existing.version, latest: version };
  const messages = await registry.checkCompatibility(subject, schema);
  if (messages.length === 0) return { subject, state: 'compatible', version };
  const localFindings = (await checksBackward(registry, subject))
    ? await compare(source, await registry.loadSource(latest))
    : [];
  return { subject, state: 'incompatible', version, reasons: locateReasons(messages, localFindings) };
}

/**
 * Returns true unless the subject's compatibility level is FORWARD. Errors are ignored, because a user may be
 * allowed to read schemas but not compatibility levels.
 */
async function checksBackward(registry: RegistryAdmin, subject: string): Promise<boolean> {
  const level = await registry
    .level(subject)
    .then((subjectLevel) => subjectLevel ?? registry.level())
    .catch(() => undefined);
  return !level?.startsWith('FORWARD');
}

async function compare(reader: SchemaSource, writer: SchemaSource): Promise<readonly Incompatibility[]> {
  const { findIncompatibilities } = await import('../../formats/schema/kinds.ts');
  try {
    return findIncompatibilities(reader, writer);
  } catch (error) {
    if (error instanceof SchemaError) return [];
    throw error;
  }
}

/**
 * Adds text ranges to the registry's reasons. The registry reports no positions, so they come from Eddy's own
 * comparison.
 */
function locateReasons(
  messages: readonly string[],
  localFindings: readonly Incompatibility[],
): readonly IncompatibilityReason[] {
  const locatedReasons = localFindings.filter(
    ({ type, message }) =>
      type !== 'KEYWORD_NOT_COMPARED' || messages.some((remote) => remote.endsWith(message)),
  );
  const otherMessages = messages.filter(
    (remote) => !locatedReasons.some(({ message }) => remote.endsWith(message)),
  );
  return [...locatedReasons, ...otherMessages.map((message) => ({ message }))];
}
