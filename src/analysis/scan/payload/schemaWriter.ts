/** Converts a payload type to a JSON Schema, within limits, and records the fields that stay unknown. */
import type { PayloadGap, PayloadSchema } from '../../../formats/messages/shape/declaredPayload.ts';
import type { Field, ObjectType, PayloadType, SourceWorkspace, TypeReference } from './payloadType.ts';

const maxDepth = 12;
const maxTypes = 2_000;
/** The schema of a field whose type is unknown. It accepts every value, and a sample omits it if it can. */
const unknownSchema: PayloadSchema = { 'x-unknown': true };

/** The position of a type inside the payload. */
interface Place {
  readonly field: string;
  /** The declarations that are being written, outermost first. */
  readonly stack: readonly string[];
}

export class SchemaWriter {
  readonly gaps: PayloadGap[] = [];
  readonly #workspace: Pick<SourceWorkspace, 'isExhausted'>;
  readonly #omitsInferred: boolean;
  #typeCount = 0;

  constructor(workspace: Pick<SourceWorkspace, 'isExhausted'>, { omitsInferred = false } = {}) {
    this.#omitsInferred = omitsInferred;
    this.#workspace = workspace;
  }

  write(type: PayloadType, place: Place = { field: '', stack: [] }): PayloadSchema {
    this.#typeCount++;
    if (this.#omitsInferred && 'isInferred' in type && type.isInferred)
      return type.kind === 'object' ? { type: 'object' } : {};
    switch (type.kind) {
      case 'any':
        return {};
      case 'string':
        return type.format === undefined ? { type: 'string' } : { type: 'string', format: type.format };
      case 'integer':
        return type.maximum === undefined ? { type: 'integer' } : { type: 'integer', maximum: type.maximum };
      case 'formattedTime':
        return { type: 'string', 'x-time-pattern': type.pattern };
      case 'unknownText':
        this.gaps.push({ field: place.field, typeName: 'String', reason: 'untyped' });
        return { type: 'string' };
      case 'jsonText':
        return { type: 'string', contentSchema: this.write(type.content, place) };
      case 'enum':
        return { enum: type.values };
      case 'list':
        return { type: 'array', items: this.write(type.item, { ...place, field: `${place.field}[]` }) };
      case 'map': {
        const additionalProperties = this.write(type.value, { ...place, field: `${place.field}.*` });
        if (type.key === undefined) return { type: 'object', additionalProperties };
        return { type: 'object', additionalProperties, 'x-key': this.write(type.key, place) };
      }
      case 'union':
        return { anyOf: type.options.map((option) => this.write(option, place)) };
      case 'object':
        return this.#writeObject(type, place);
      case 'reference': {
        const resolved = this.#resolve(type, place);
        return resolved === undefined ? unknownSchema : this.write(resolved.type, resolved.place);
      }
      default:
        return { type: type.kind };
    }
  }

  #writeObject(type: ObjectType, place: Place): PayloadSchema {
    const fields = new Map<string, readonly [Field, Place]>();
    const isOpen = this.#collectFields(type, place, fields);
    const properties = new Map<string, PayloadSchema>();
    for (const [name, [field, owner]] of fields) {
      const path = place.field === '' ? name : `${place.field}.${name}`;
      const schema = { ...this.write(field.type, { ...owner, field: path }), ...field.constraints };
      properties.set(name, field.aliases?.length ? { ...schema, 'x-aliases': field.aliases } : schema);
    }
    return {
      type: 'object',
      title: type.name,
      properties: Object.fromEntries(properties),
      required: [...fields.values()].filter(([{ isRequired }]) => isRequired).map(([{ name }]) => name),
      additionalProperties: isOpen,
    };
  }

  /** Adds the inherited fields and the own fields. Returns true if the type can have further fields. */
  #collectFields(type: PayloadType, place: Place, fields: Map<string, readonly [Field, Place]>): boolean {
    this.#typeCount++;
    if (type.kind === 'reference') {
      const resolved = this.#resolve(type, place);
      return resolved === undefined || this.#collectFields(resolved.type, resolved.place, fields);
    }
    if (type.kind !== 'object') return true;
    const areParentsOpen = (type.parents ?? []).map((parent) => this.#collectFields(parent, place, fields));
    for (const field of type.fields) fields.set(field.name, [field, place]);
    return type.isOpen === true || areParentsOpen.includes(true);
  }

  /** Returns undefined for a type that is unknown, beyond a limit, or contained in itself. */
  #resolve(reference: TypeReference, { field, stack }: Place) {
    const isBeyondLimit = stack.length >= maxDepth || this.#typeCount >= maxTypes;
    const resolved = isBeyondLimit ? undefined : reference.resolve();
    if (resolved === undefined) {
      const reason = isBeyondLimit || this.#workspace.isExhausted ? 'limit' : 'external';
      this.gaps.push({ field, typeName: reference.name, reason });
      return undefined;
    }
    const key = `${resolved.declaration.path} ${reference.name}`;
    return stack.includes(key)
      ? undefined
      : { type: resolved.type, place: { field, stack: [...stack, key] } };
  }
}
