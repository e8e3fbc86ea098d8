/** Applies the option `--map-schema-ids` of `publish`. */
import { UsageError } from '../../base/errors.ts';
import type { SchemaTarget } from '../../client/produce/encoding/exportedSchemas.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';

/** @throws {UsageError} */
export function toSchemaTarget(
  topic: string,
  registry: RegistryService | undefined,
  mapsIds: boolean,
): SchemaTarget {
  if (mapsIds && registry === undefined)
    throw new UsageError('--map-schema-ids requires --schema-registry URL');
  const mapAdvice = "To use this registry's IDs, add --map-schema-ids.";
  return { topic, registry, foreignIds: mapsIds ? 'map' : 'keep', mapAdvice };
}
