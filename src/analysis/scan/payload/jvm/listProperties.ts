/** Lists the properties that a JSON library binds in one class, without the inherited ones. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { type Annotated, hasAnnotation } from './annotations.ts';
import type { JvmClass, JvmMethod, JvmVariable } from './jvmClass.ts';
import type { JvmType } from './jvmType.ts';

/** A property has the annotations of its field, its accessors and its constructor parameter. */
export interface JsonProperty extends Annotated {
  /** The name before annotations and naming strategies change it. */
  readonly name: string;
  readonly type: JvmType | undefined;
  /** True for a Kotlin constructor parameter that is not nullable and has no default. */
  readonly isRequired: boolean;
  /** The initializer of a field that cannot change. */
  readonly constant?: SyntaxNode | undefined;
}

const lombokAccessors = ['Data', 'Value', 'Getter', 'Setter'];
const lombokConstructors = ['AllArgsConstructor', 'RequiredArgsConstructor', 'Builder'];
/** Jackson passes zero or false for a missing primitive. */
const kotlinPrimitives = /^(?:Int|Long|Short|Byte|Double|Float|Boolean|Char)$/;

/** @param bindsFields true for a library such as Gson, which ignores accessors and visibility */
export function listProperties(
  owner: JvmClass,
  bindsFields: boolean,
  isJackson3 = false,
): readonly JsonProperty[] {
  const fields = owner.fields.filter(
    ({ modifiers }) => !modifiers.some((word) => /^(?:static|const|computed)$/.test(word)),
  );
  if (owner.file.isKotlin) return fields.map(toKotlinProperty);
  if (bindsFields || owner.kind === 'record')
    return fields
      .filter(({ modifiers }) => !modifiers.includes('transient'))
      .map((field) => ({ ...field, isRequired: false }));
  const creatorParameters = findCreator(owner)?.parameters ?? [];
  const toName = isJackson3 ? toJackson3Name : toJackson2Name;
  const setters = owner.methods.filter(isSetter);
  const isUnmatched = (name: string): boolean => !fields.some((field) => isSameProperty(field, name));
  return [
    ...fields.flatMap((field) => toBeanProperty(field, owner, creatorParameters, toName) ?? []),
    ...creatorParameters
      .filter(({ name }) => isUnmatched(name))
      .map((item) => ({ ...item, isRequired: false })),
    ...setters
      .filter(({ name }) => isUnmatched(name.slice(3)))
      .map(({ name, annotations, parameters }) => ({
        name: toName(name.slice(3), ''),
        annotations,
        type: parameters[0]?.type,
        isRequired: false,
      })),
  ];
}

function toKotlinProperty(field: JvmVariable): JsonProperty {
  const { node, type, initializer } = field;
  const needsValue = type !== undefined && !type.isNullable && !kotlinPrimitives.test(type.name);
  const isParameter = node.type === 'class_parameter';
  const isConstant = !isParameter && node.children.some((child) => child.type === 'val');
  return {
    ...field,
    isRequired: isParameter && needsValue && initializer === undefined,
    constant: isConstant ? initializer : undefined,
  };
}

/** Returns the constructor or factory method that Jackson calls with the properties. */
function findCreator({ constructors, methods }: JvmClass): JvmMethod | undefined {
  return (
    [...constructors, ...methods].find((method) => hasAnnotation(method, 'JsonCreator', 'JsonbCreator')) ??
    constructors.find(({ parameters }) => parameters.some((item) => hasAnnotation(item, 'JsonProperty'))) ??
    (constructors.length === 1 ? constructors[0] : undefined)
  );
}

function isSetter({ name, parameters, modifiers }: JvmMethod): boolean {
  return /^set[A-Z]/.test(name) && parameters.length === 1 && !modifiers.includes('static');
}

/** Returns undefined for a field that Jackson cannot see. */
function toBeanProperty(
  field: JvmVariable,
  owner: JvmClass,
  creatorParameters: readonly JvmVariable[],
  toName: (accessorStem: string, fieldName: string) => string,
): JsonProperty | undefined {
  const accessors = owner.methods.filter(
    (method) =>
      (isSetter(method) || (/^(?:get|is)/.test(method.name) && method.parameters.length === 0)) &&
      isSameProperty(field, method.name.replace(/^(?:[gs]et|is)/, '')),
  );
  const parameter = creatorParameters.find(({ name }) => name === field.name);
  const annotations = [parameter ?? [], accessors, field].flat().flatMap((member) => member.annotations);
  const isFinal = field.modifiers.includes('final');
  const property = {
    ...field,
    annotations,
    isRequired: false,
    constant: isFinal ? field.initializer : undefined,
  };
  const isVisible =
    field.modifiers.includes('public') ||
    hasAnnotation(owner, 'JsonAutoDetect', 'Jacksonized') ||
    hasAnnotation(property, 'JsonProperty', 'JsonUnwrapped');
  const isConstructorOnly = isFinal || hasAnnotation(owner, 'Value');
  if (isVisible || (isConstructorOnly && parameter !== undefined)) return property;
  const accessor = accessors.find(isSetter) ?? accessors[0];
  if (accessor !== undefined)
    return { ...property, name: toName(accessor.name.replace(/^(?:[gs]et|is)/, ''), field.name) };
  if (![owner, field].some((target) => hasAnnotation(target, ...lombokAccessors)))
    return parameter !== undefined || hasAnnotation(owner, ...lombokConstructors) ? property : undefined;
  if (isConstructorOnly) return property;
  // Lombok names the setter of `boolean isPaid` `setPaid`.
  const stem = field.type?.name === 'boolean' ? field.name.replace(/^is(?=[A-Z])/, '') : field.name;
  return { ...property, name: toName(stem.charAt(0).toUpperCase() + stem.slice(1), field.name) };
}

function isSameProperty({ name }: JvmVariable, accessorStem: string): boolean {
  return [name, name.replace(/^is(?=[A-Z])/, '')].some(
    (stem) => stem.toLowerCase() === accessorStem.toLowerCase(),
  );
}

/** Jackson 3 keeps two leading capitals, and prefers the spelling of a field such as `eTag`. */
function toJackson3Name(stem: string, fieldName: string): string {
  if (/^.?[A-Z]/.test(fieldName) && fieldName.toLowerCase() === stem.toLowerCase()) return fieldName;
  return stem.replace(/^[A-Z](?![A-Z])/, (capital) => capital.toLowerCase());
}

/** Jackson 2 lowercases all leading capitals: `getURLPath` is `urlpath`. */
function toJackson2Name(stem: string): string {
  return stem.replace(/^[A-Z]+/, (capitals) => capitals.toLowerCase());
}
