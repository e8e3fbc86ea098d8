/** Finds the message that the code declares at a use of a topic. */
import type {
  DeclaredPart,
  DeclaredPayload,
  PayloadSchema,
} from '../../../formats/messages/shape/declaredPayload.ts';
import { csharpPayloads } from './csharp/csharpPayloads.ts';
import { goPayloads } from './go/goPayloads.ts';
import { jvmPayloads } from './jvm/jvmPayloads.ts';
import type {
  PartType,
  PayloadLanguage,
  PayloadSite,
  PayloadType,
  SourceWorkspace,
  TopicSite,
} from './payloadType.ts';
import { pythonPayloads } from './python/pythonPayloads.ts';
import { SchemaWriter } from './schemaWriter.ts';
import { typescriptPayloads } from './typescript/typescriptPayloads.ts';

const languages: readonly PayloadLanguage[] = [
  jvmPayloads,
  typescriptPayloads,
  pythonPayloads,
  goPayloads,
  csharpPayloads,
];

/** Returns no payload if the code does not show its type. */
export function findPayloads(topicSite: TopicSite, workspace: SourceWorkspace): readonly DeclaredPayload[] {
  return languages
    .filter(({ paths }) => paths.test(topicSite.path))
    .flatMap((language) => language.findSites(topicSite, workspace))
    .map((site) => toDeclaredPayload(site, topicSite.role, workspace));
}

function toDeclaredPayload(
  site: PayloadSite,
  role: DeclaredPayload['role'],
  workspace: SourceWorkspace,
): DeclaredPayload {
  const {
    value,
    key,
    headers = [],
    gaps = [],
    typeId,
    declared = site,
    unbranchedValue,
    ...unchanged
  } = site;
  const writeDeclared = (type: PayloadType): PayloadSchema =>
    new SchemaWriter(workspace, { omitsInferred: true }).write(type);
  const toPart = ({ type, isRequired, format }: PartType): DeclaredPart => ({
    isRequired,
    format,
    schema: new SchemaWriter(workspace).write(type),
  });
  const declaration = value.kind === 'reference' ? value.resolve()?.declaration : undefined;
  const writer = new SchemaWriter(workspace);
  const schema = writer.write(value);
  return {
    role,
    ...unchanged,
    declaration,
    value: value.kind === 'reference' && declaration === undefined ? undefined : schema,
    gaps: [...writer.gaps, ...gaps],
    key: key && toPart(key),
    headers: headers.map((header) => ({ name: header.name, ...toPart(header) })),
    typeId,
    declared: {
      value: writeDeclared(declared.value),
      requiresKey: declared.key?.isRequired === true,
      requiredHeaders: (declared.headers ?? [])
        .filter(({ isRequired }) => isRequired)
        .map(({ name }) => name),
    },
    unbranchedValue: unbranchedValue && writeDeclared(unbranchedValue),
  };
}
