/** Determines from `$schema` which draft a document uses, and which of its keywords validate values. */
import { getMember, type JsonNode } from '../exactJson.ts';
import { stringValue } from '../jsonText.ts';

export interface Dialect {
  /** 4, 6, 7, 2019 or 2020. Registries treat a schema without `$schema` as draft 7. */
  readonly draft: number;
  /** False if the meta-schema omits the vocabulary of `type`, `minimum`, `required` and similar keywords. */
  readonly checksValues: boolean;
  /** False since draft 2020-12, unless the meta-schema has the vocabulary `format-assertion`. */
  readonly checksFormats: boolean;
}

/** @param documents The referenced documents by name and by `$id`. One of them may be the meta-schema. */
export function readDialect(document: JsonNode, documents: ReadonlyMap<string, JsonNode>): Dialect {
  const metaSchema = documents.get(stringValue(getMember(document, '$schema')) ?? '');
  const uri = stringValue(getMember(metaSchema ?? document, '$schema')) ?? '';
  const draft = Number(/\/draft(?:-0|\/(?=20))(\d+)/.exec(uri)?.[1] ?? 7);
  const declared = metaSchema && getMember(metaSchema, '$vocabulary');
  const vocabularies =
    declared?.type === 'object'
      ? declared.members.map(({ name }) => name.value.split('/').at(-1))
      : undefined;
  return {
    draft,
    checksValues: vocabularies?.includes('validation') ?? true,
    checksFormats: draft < 2020 || (vocabularies?.includes('format-assertion') ?? false),
  };
}

/** Returns true for the drafts before 2019-09. They ignore the keywords next to a `$ref`. */
export function isLegacyDraft({ draft }: Dialect): boolean {
  return draft < 2019;
}
