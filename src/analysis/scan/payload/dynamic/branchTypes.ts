/** Splits a payload into one message type per branch, in TypeScript, Python, Go and C#. */
import type { CodeLocation } from '../../../../formats/messages/shape/declaredPayload.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { type Field, type PayloadSite, type PayloadType, retainDeclared } from '../payloadType.ts';
import type { Constant } from './expressions.ts';
import { changeSlot, findFields, type MessageSlot, simplifyName, withField } from './messageSlot.ts';
import type { Sources } from './sources.ts';
import { anyType, createUnion, describeType, expand, withoutNull } from './typeAlgebra.ts';

export interface TypeBranch extends MessageSlot {
  /** The spellings of each value. Only a member of a C# enumeration has several. */
  readonly values: readonly (readonly Constant[])[];
  readonly site: CodeLocation;
  /** A `guard` skips all other values, and a `default` handles them. */
  readonly style: 'guard' | 'case' | 'if' | 'default';
}

const typeFieldName =
  /^(?:(?:x|ce)?(?:event|message|msg|command|action|operation)?(?:type|kind)|(?:event|command)(?:name)?|action|op|operation)$/;
const reportingFunction =
  /(?:\b|_)log(?:ger|ging|rus)?\b|\b(?:[sz]log|zap|fmt|print|println|console|errors)\b|(?:error|exception)$/i;

export function isTypeField(name: string | undefined): boolean {
  return typeFieldName.test(simplifyName(name));
}

/** Returns false for statements that only log or fail. */
export function handlesMessage(body: readonly (SyntaxNode | undefined)[]): boolean {
  const callTypes = ['call', 'call_expression', 'invocation_expression'];
  return body
    .flatMap((node) => node?.descendants(callTypes, new Set(callTypes)) ?? [])
    .some((call) => !reportingFunction.test(call.field('function')?.text ?? ''));
}

/**
 * Splits a class that all branches share. A test of a field such as `country` is business logic, so only a
 * field with a name such as `eventType` selects a type.
 */
export function splitSharedType(
  payload: PayloadSite,
  branches: readonly TypeBranch[],
  sources: Sources,
): readonly PayloadSite[] {
  const first = branches.find(({ path }) => isTypeField(path.at(-1)));
  const related = branches.filter(
    ({ kind, path }) => kind === first?.kind && path.join() === first.path.join(),
  );
  const found = related.flatMap((branch) => listBranchTypes(payload, branch, sources));
  const types = [...new Map(found.map((type) => [type.discriminator?.value, type])).values()];
  if (types.length === 0) return [payload];
  const styles = new Set(related.map(({ style }) => style));
  const hasUnknownValue = related.some(({ values }) => values.some((spellings) => spellings.length === 0));
  if (hasUnknownValue) return [...types, payload];
  if (styles.has('guard')) return types;
  // The code after a single `if` can handle the other values.
  const isSpecialCase = !styles.has('case') && new Set(related.map(({ values }) => values.join())).size === 1;
  return isSpecialCase || styles.has('default') ? [...types, payload] : types;
}

/** Returns one type for each value of the branch that the payload can have. */
export function listBranchTypes(
  payload: PayloadSite,
  branch: Omit<TypeBranch, 'style'>,
  sources: Sources,
): readonly PayloadSite[] {
  const { kind, path, site } = branch;
  if (kind === 'key') return [];
  const options = kind === 'field' ? listOptions(payload, path, sources) : [payload];
  return branch.values.flatMap((spellings) => {
    for (const option of options) {
      const fields =
        kind === 'field' ? findFields(option.value, path, sources) : [{ name: path.join(), type: anyType }];
      const value = chooseSpelling(spellings, fields?.at(-1)?.type, sources);
      if (fields === undefined || value === undefined || value === '') continue;
      const restrict = (field: Field): Field => ({
        ...field,
        type: { kind: 'enum', values: [value] },
        isRequired: true,
      });
      const unbranchedValue = option.unbranchedValue ?? retainDeclared(option).declared.value;
      const discriminator = { kind, name: fields.map(({ name }) => name).join('.'), value };
      return [{ ...changeSlot(option, branch, restrict, sources), site, discriminator, unbranchedValue }];
    }
    return [];
  });
}

/** Puts values first, so that the sample has one of them. The other values stay valid. */
export function preferValues(
  payload: PayloadSite,
  slot: MessageSlot,
  values: readonly Constant[],
  sources: Sources,
): PayloadSite {
  const prefer = (field: Field): Field => ({
    ...field,
    type: createUnion([{ kind: 'enum', values }, expand(field.type, sources)]),
  });
  return changeSlot(payload, slot, prefer, sources);
}

/** Returns the members of a union, or the payload itself. */
function listOptions(
  payload: PayloadSite,
  path: readonly string[],
  sources: Sources,
): readonly PayloadSite[] {
  const root = expand(payload.value, sources);
  const { declared, unbranchedValue = declared.value } = retainDeclared(payload);
  if (root.kind === 'union')
    return root.options.map((value) => {
      const typeName = value.kind === 'reference' ? describeType(value) : payload.typeName;
      return { ...payload, value, typeName, declared: { ...declared, value }, unbranchedValue };
    });
  if (path.length !== 1 || findFields(root, path, sources) !== undefined) return [payload];
  // The code can test the parsed JSON before it converts it to a class without that field.
  const field = { name: path.join(), type: anyType, isRequired: false };
  const extend = (type: PayloadType): PayloadType => withField(type, field, sources);
  return [
    { ...payload, value: extend(payload.value), declared: { ...declared, value: extend(declared.value) } },
  ];
}

function chooseSpelling(
  spellings: readonly Constant[],
  type: PayloadType | undefined,
  sources: Sources,
): Constant | undefined {
  const declared = type && expand(withoutNull(type), sources);
  if (declared?.kind !== 'enum') return spellings[0];
  const exact = declared.values.find((value) => spellings.includes(value));
  return exact ?? declared.values.find((value) => spellings.map(simplifyName).includes(simplifyName(value)));
}
