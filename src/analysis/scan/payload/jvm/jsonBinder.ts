/** Converts Java and Kotlin types to their JSON form, by the rules of the library that reads them. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Field, ObjectType, PayloadType } from '../payloadType.ts';
import { type Annotated, findAnnotation, getWord, hasAnnotation, listValues } from './annotations.ts';
import { findScalarType, javaTimePattern, listPattern, mapPattern, timePattern } from './builtinTypes.ts';
import type { BoundClass, ClassIndex } from './classIndex.ts';
import { evaluateText } from './evaluateText.ts';
import { readClassLiteral } from './expressions.ts';
import { isAbstract, type JvmClass } from './jvmClass.ts';
import { bindType, formatType, getSimpleName, isTypeVariable, type JvmType } from './jvmType.ts';
import { type JsonProperty, listProperties } from './listProperties.ts';
import { findNamingStrategy, type NamingStrategy } from './namingStrategy.ts';
import { readConstraints } from './readConstraints.ts';
import { readEnumValues } from './readEnumValues.ts';
import { addDiscriminator, findTypeInfo, listSubtypes } from './typeInfo.ts';

/** The settings of the object that parses the JSON. */
export interface JsonMapper {
  readonly naming?: NamingStrategy | undefined;
  /** True for Gson, which binds fields and ignores Jackson's annotations. */
  readonly isGson?: boolean | undefined;
  /** True for Jackson 3, which derives other property names from accessors than Jackson 2. */
  readonly isJackson3?: boolean | undefined;
  /** The feature `READ_ENUMS_USING_TO_STRING`, if it is configured. Only Jackson 3 enables it by default. */
  readonly readsEnumsByToString?: boolean | undefined;
  /** True if the mapper fails on every value of a `java.time` type. */
  readonly rejectsJavaTime?: boolean | undefined;
}

const anyType: PayloadType = { kind: 'any' };
const nameAnnotations = ['JsonProperty', 'JsonSetter', 'JsonbProperty', 'SerialName'];
const ignoreAnnotations = ['JsonIgnore', 'JsonBackReference', 'JsonbTransient', 'JsonAnySetter'];

export class JsonBinder {
  readonly #index: ClassIndex;
  readonly #mapper: JsonMapper;

  constructor(index: ClassIndex, mapper: JsonMapper) {
    this.#index = index;
    this.#mapper = mapper;
  }

  /** @param property the property that has the type. Its annotations also apply to elements. */
  convert(type: JvmType | undefined, property: Annotated = { annotations: [] }): PayloadType {
    if (type === undefined || isTypeVariable(type)) return anyType;
    const name = getSimpleName(type);
    const [first, second] = type.arguments;
    if (name === 'Optional') return this.convert(first, property);
    if (listPattern.test(name)) return { kind: 'list', item: this.convert(first, property) };
    if (/^(?:Int|Long)Array$/.test(name)) return { kind: 'list', item: { kind: 'integer' } };
    if (mapPattern.test(name))
      return { kind: 'map', key: first && this.convert(first), value: this.convert(second, property) };
    const scalar = findScalarType(name);
    // A project can have its own `Date` or `Duration`.
    if (scalar !== undefined && this.#index.resolve(type) === undefined)
      return this.#formatScalar(scalar, type, property);
    return {
      kind: 'reference',
      name: formatType(type),
      resolve: () => {
        const declared = this.#index.resolve(type);
        if (declared === undefined) return undefined;
        const declaration = this.#index.locate(declared, declared.node);
        return { type: this.#convertClass({ declared, arguments: type.arguments }), declaration };
      },
    };
  }

  #formatScalar(scalar: PayloadType, type: JvmType, property: Annotated): PayloadType {
    const name = getSimpleName(type);
    const hasDeserializer = hasAnnotation(property, 'JsonDeserialize');
    if (this.#mapper.rejectsJavaTime && javaTimePattern.test(name) && !hasDeserializer)
      return { kind: 'null' };
    const format = findAnnotation(property, 'JsonFormat', 'JsonbDateFormat');
    const shape = getWord(format, 'shape') ?? '';
    if (shape === 'STRING' && scalar.kind === 'number') return { kind: 'string', format: 'decimal' };
    if (!timePattern.test(name)) return scalar;
    const pattern = this.#evaluate(listValues(format, 'pattern', 'value')[0], type.scope);
    if (pattern !== undefined) return { kind: 'formattedTime', pattern };
    return shape.startsWith('NUMBER') ? { kind: 'integer' } : scalar;
  }

  #convertClass(bound: BoundClass): PayloadType {
    const { declared } = bound;
    const bind = (type: JvmType | undefined) => type && bindType(type, declared, bound.arguments);
    const usesToString = this.#mapper.readsEnumsByToString ?? this.#mapper.isJackson3;
    if (declared.kind === 'enum') return toEnumType(declared, this.#index, usesToString);
    const parentName = declared.superclass === undefined ? '' : getSimpleName(declared.superclass);
    if (declared.kind === 'alias' || listPattern.test(parentName) || mapPattern.test(parentName))
      return this.convert(bind(declared.superclass));
    const wrapped = findWrappedType(declared);
    if (wrapped !== undefined) return this.convert(bind(wrapped));
    const [implementationClass] = listValues(findAnnotation(declared, 'JsonDeserialize'), 'as', '`as`');
    const implementation = readClassLiteral(implementationClass, declared);
    if (implementation !== undefined && implementation.name !== declared.name)
      return this.convert(implementation);

    const typeInfo = findTypeInfo(bound, this.#index);
    if (typeInfo === undefined) return declared.kind === 'interface' ? anyType : this.#convertObject(bound);
    const options = listSubtypes(declared, typeInfo, this.#index).map((subtype) => {
      const object = this.#convertObject(subtype === declared ? bound : { declared: subtype, arguments: [] });
      return addDiscriminator(object, subtype, typeInfo, this.#index);
    });
    if (options.length > 1) return { kind: 'union', options };
    return options[0] ?? (isAbstract(declared) ? anyType : this.#convertObject(bound));
  }

  #convertObject(bound: BoundClass): ObjectType {
    const ancestors = this.#index.listAncestors(bound);
    const annotations = ancestors.flatMap(({ declared }) => declared.annotations);
    const [namingClass] = listValues(findAnnotation({ annotations }, 'JsonNaming'), 'value');
    const naming = findNamingStrategy(namingClass?.text) ?? this.#mapper.naming;
    const ignoredNames = ancestors
      .flatMap(({ declared }) => listValues(findAnnotation(declared, 'JsonIgnoreProperties'), 'value'))
      .map((node) => this.#evaluate(node, bound.declared));
    const fields: Field[] = [];
    const parents: PayloadType[] = [];
    let isOpen = false;
    for (const { declared, arguments: typeArguments } of ancestors.toReversed()) {
      if (declared.kind === 'interface') continue;
      const { superclass } = declared;
      if (superclass !== undefined && this.#index.resolve(superclass) === undefined)
        parents.push(this.convert(superclass));
      isOpen ||= [...declared.methods, ...declared.fields].some((item) =>
        hasAnnotation(item, 'JsonAnySetter'),
      );
      for (const unbound of listProperties(declared, this.#mapper.isGson === true, this.#mapper.isJackson3)) {
        const property = {
          ...unbound,
          type: unbound.type && bindType(unbound.type, declared, typeArguments),
        };
        if (hasAnnotation(property, 'JsonUnwrapped')) parents.push(this.convert(property.type));
        else if (!this.#isIgnored(property)) fields.push(this.#toField(property, declared, naming));
      }
    }
    const readFields = fields.filter(({ name }) => !ignoredNames.includes(name));
    return { kind: 'object', name: bound.declared.name, parents, fields: readFields, isOpen };
  }

  #isIgnored(property: JsonProperty): boolean {
    if (this.#mapper.isGson) return false;
    const ignore = findAnnotation(property, ...ignoreAnnotations);
    if (ignore !== undefined) return getWord(ignore, 'value') !== 'false';
    return getWord(findAnnotation(property, 'JsonProperty'), 'access') === 'READ_ONLY';
  }

  #toField(property: JsonProperty, owner: JvmClass, naming: NamingStrategy | undefined): Field {
    const evaluate = (node: SyntaxNode | undefined) => this.#evaluate(node, owner);
    const named = findAnnotation(property, ...(this.#mapper.isGson ? ['SerializedName'] : nameAnnotations));
    const constant = property.type?.name === 'String' ? evaluate(property.constant) : undefined;
    const type: PayloadType =
      constant === undefined
        ? this.convert(property.type, property)
        : { kind: 'enum', values: [constant], isInferred: true };
    const aliases = [
      ...listValues(findAnnotation(property, 'JsonAlias'), 'value'),
      ...listValues(named, 'alternate'),
    ];
    return {
      name: evaluate(listValues(named, 'value')[0]) || (naming?.(property.name) ?? property.name),
      type,
      isRequired:
        property.isRequired ||
        getWord(named, 'required') === 'true' ||
        hasAnnotation(property, 'NotNull', 'NotBlank', 'NotEmpty', 'NonNull'),
      member: `${owner.name}.${property.name.toLowerCase()}`,
      aliases: aliases.flatMap((alias) => evaluate(alias) ?? []),
      constraints: readConstraints(property, type, evaluate),
    };
  }

  #evaluate(node: SyntaxNode | undefined, scope: JvmClass): string | undefined {
    return evaluateText(node, scope, this.#index);
  }
}

/** Returns the type of the only value of a Kotlin value class, or of a class with `@JsonValue`. */
function findWrappedType({ modifiers, fields, methods }: JvmClass): JvmType | undefined {
  if (modifiers.includes('value')) return fields[0]?.type;
  const isValue = (member: Annotated): boolean => hasAnnotation(member, 'JsonValue');
  return fields.find(isValue)?.type ?? methods.find(isValue)?.returnType;
}

/** If a constant's value is unknown, the type allows any text or number. A sample uses a known value. */
function toEnumType(declared: JvmClass, index: ClassIndex, usesToString: boolean | undefined): PayloadType {
  const all = readEnumValues(declared, index, usesToString);
  const values = all.filter((value) => value !== undefined);
  const spellings = readEnumValues(declared, index).filter((_, ordinal) => all[ordinal] !== undefined);
  const known: PayloadType = { kind: 'enum', values, defaultSpellings: spellings.map(String) };
  if (values.length === all.length) return known;
  if (values.length === 0) return { kind: 'union', options: [{ kind: 'unknownText' }, { kind: 'number' }] };
  return { kind: 'union', options: [known, { kind: 'string' }, { kind: 'number' }] };
}
