/**
 * Prompts for the schema of the Publish form: a subject and version, or a file. For Protobuf, it also prompts
 * for the message type.
 */
import { relative, sep } from 'node:path';
import { errorMessage } from '../../../base/errors.ts';
import { loadEncoder } from '../../../client/schemas/encoder.ts';
import type { RegistryService } from '../../../client/schemas/registryService.ts';
import type { SchemaFormat } from '../../../formats/kafkaFile/schemaFormat.ts';
import type { SchemaOrigin } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import type { HostDialogs, PickEntry } from '../host/dashboardHost.ts';
import { pickMessageType } from '../host/pickMessageType.ts';
import { pickSchemaFile, type SchemaFileSource } from './pickSchemaFile.ts';
import { createEncoderContext, getSchemaFolder, type PublishScope } from './publishScope.ts';

type Scope = PublishScope & { readonly project: SchemaFileSource };

/** Runs the remaining prompts for an item. */
type NextPrompts = () => Promise<SchemaOrigin | undefined>;

export async function pickSchema(
  scope: Scope,
  topic: string,
  side: RecordSide,
  registry: RegistryService | undefined,
): Promise<Omit<SchemaFormat, 'name'> | undefined> {
  const { host } = scope;
  const origin = await (registry === undefined
    ? pickFileOrigin(scope, false)
    : pickOrigin(scope, `${topic}-${side}`, registry));
  if (origin === undefined) return undefined;
  const loaded = await loadEncoder(
    { topic, side, origin, kind: undefined, message: undefined },
    await createEncoderContext(scope, registry),
  );
  const encoder = loaded.failure ? loaded.local : loaded.encoder;
  if (encoder === undefined) return void host.notify('error', loaded.failure?.message ?? '');
  const { kind, messages } = encoder;
  if (messages.length < 2) return { kind, origin, message: undefined };
  const message = await pickMessageType(host, messages);
  return message === undefined ? undefined : { kind, origin, message };
}

/** Files can be selected even if the registry does not respond. */
async function pickOrigin(
  scope: Scope,
  topicSubject: string,
  registry: RegistryService,
): Promise<SchemaOrigin | undefined> {
  const { host } = scope;
  const file = { label: host.l10n.t('Schema file…'), icon: 'file', value: () => pickFileOrigin(scope, true) };
  const next = await host.pick<NextPrompts>([file], {
    placeholder: host.l10n.t('Select a subject or a schema file'),
    moreEntries: listSubjects(host, topicSubject, registry),
  });
  return await next?.();
}

/** Lists the topic's own subject first. */
async function listSubjects(
  host: HostDialogs,
  topicSubject: string,
  registry: RegistryService,
): Promise<readonly PickEntry<NextPrompts>[]> {
  const subjects = await registry.subjects().catch((error: unknown) => {
    void host.notify('warning', errorMessage(error));
    return [];
  });
  const sortedSubjects = subjects.toSorted(
    (a, b) => Number(b === topicSubject) - Number(a === topicSubject) || a.localeCompare(b),
  );
  return [
    { separator: host.l10n.t('Subjects') },
    ...sortedSubjects.map((subject) => ({
      label: subject,
      value: () => pickVersion(host, subject, registry),
    })),
  ];
}

async function pickVersion(
  host: HostDialogs,
  subject: string,
  registry: RegistryService,
): Promise<SchemaOrigin | undefined> {
  const { l10n } = host;
  const versions = await registry.versions(subject);
  if (versions.length < 2) return { type: 'subject', subject, version: 'latest' };
  const items = versions.toReversed().map((value) => ({ label: l10n.t('Version {0}', value), value }));
  const version = await host.pick<number | 'latest'>(
    [{ label: l10n.t('Latest version'), value: 'latest' }, ...items],
    {
      placeholder: l10n.t('Select a version of {0}', subject),
    },
  );
  return version === undefined ? undefined : { type: 'subject', subject, version };
}

async function pickFileOrigin(scope: Scope, hasRegistry: boolean): Promise<SchemaOrigin | undefined> {
  const { host, project } = scope;
  const file = await pickSchemaFile(host, project);
  if (file === undefined) return undefined;
  // `.kafka` files use forward slashes on every platform.
  const path = relative(getSchemaFolder(scope), file).replaceAll(sep, '/');
  if (!hasRegistry) return { type: 'file', path };
  const items = [
    {
      value: 'registeredFile',
      label: host.l10n.t('With a schema ID'),
      detail: host.l10n.t('For consumers that use the schema registry. The file must be registered.'),
    },
    {
      value: 'file',
      label: host.l10n.t('Without a schema ID'),
      detail: host.l10n.t('For consumers that have the schema file.'),
    },
  ] as const;
  const type = await host.pick(items, { placeholder: host.l10n.t('Select how messages are written') });
  return type && { type, path };
}
