/** The choices with which the user confirmed a file's preview, in a form that can be stored as JSON. */
import type { MessageFile } from '../../../client/produce/input/messageFile.ts';
import { decodeUtf8 } from '../../../formats/messages/bytes.ts';
import type { FileSettings, FileSummary } from './checkFile.ts';
import type { FileOptions } from './fileOptions.ts';

export interface FileApproval {
  readonly clusterId: string;
  readonly choice: 'publish' | 'keepPartitions';
  readonly options: StoredOptions;
  readonly isUnencoded: boolean;
  /** The result of `listRisks`. Any other risk needs a new confirmation. */
  readonly risks: readonly string[];
}

interface StoredOptions extends Omit<FileOptions, 'headers' | 'encoding'> {
  readonly headers?: readonly { readonly key: string; readonly value: string | null }[] | undefined;
}

/** Identifies the risks that a preview shows. Numbers are omitted, because an edit moves the lines. */
export function listRisks(
  file: MessageFile,
  summary: FileSummary,
  { limits }: FileSettings,
): readonly string[] {
  const warnings = [...file.warnings.keys(), ...summary.warnings.map(({ text }) => text)];
  const risks = warnings.map((text) => text.replace(/\b\d+\b/g, ''));
  if (summary.tombstoneCount > 0) risks.push('tombstones');
  if (summary.maxPartition >= (limits.partitionCount ?? 0)) risks.push('missingPartition');
  return risks;
}

export function toStoredOptions(options: FileOptions): StoredOptions {
  const headers = options.headers?.map(({ key, value }) => ({ key, value: value && decodeUtf8(value) }));
  // An open document is already decoded. `TextChoices` stores the encoding of one that the editor misreads.
  const { encoding, ...stored } = options;
  return { ...stored, headers };
}

export function fromStoredOptions(options: StoredOptions): FileOptions {
  const headers = options.headers?.map(({ key, value }) => ({
    key,
    value: value === null ? null : Buffer.from(value),
  }));
  return { ...options, headers };
}
