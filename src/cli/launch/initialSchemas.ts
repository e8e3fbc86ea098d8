/** Registers the files of `broker --schema` at startup. A persistent registry may already contain them. */
import { errorMessage } from '../../base/errors.ts';
import { registerSource } from '../../client/schemas/registerSource.ts';
import { RegistryClient } from '../../client/schemas/registryClient.ts';
import { readSchemaFile } from '../../client/schemas/schemaFile.ts';

export interface InitialSchema {
  readonly subject: string;
  readonly file: string;
}

/**
 * Registers the schemas in order, so several files can be versions of one subject.
 * @throws an Error that names the failed argument
 */
export async function registerSchemas(url: string, schemas: readonly InitialSchema[]): Promise<void> {
  const registry = new RegistryClient({ url });
  for (const { subject, file } of schemas) {
    try {
      await registerSource(registry, subject, await readSchemaFile(file));
    } catch (cause) {
      throw new Error(`--schema ${subject}=${file}: ${errorMessage(cause)}`, { cause });
    }
  }
}
