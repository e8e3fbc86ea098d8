/** Applies `--apicurio-id`, which selects the kind and size of the schema ID in a message's prefix. */
import { UsageError } from '../../base/errors.ts';
import type { RegistryProfile } from '../../client/model.ts';
import { isApicurio } from '../../services/savedClusters/savedRegistry.ts';

export function withApicurioId(
  registry: RegistryProfile | undefined,
  option: string | undefined,
): RegistryProfile | undefined {
  if (option === undefined) return registry;
  const [, kind, size] = /^(content|global)-([48])$/.exec(option) ?? [];
  if (kind === undefined)
    throw new UsageError(`--apicurio-id ${option}: expected content-4, content-8, global-4 or global-8`);
  if (registry === undefined || !isApicurio(registry.url))
    throw new UsageError(
      "--apicurio-id requires Apicurio's URL, such as --schema-registry http://127.0.0.1:8080/apis/ccompat/v7",
    );
  const idKind = kind === 'global' ? 'globalId' : 'contentId';
  return { ...registry, idKind, idBytes: size === '8' ? 8 : undefined };
}
