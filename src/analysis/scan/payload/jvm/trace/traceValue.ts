/** The values and findings of a trace, which follows a message through a listener's code. */
import type { CodeLocation } from '../../../../../formats/messages/shape/declaredPayload.ts';
import type { JvmCall } from '../expressions.ts';
import type { JvmMethod } from '../jvmClass.ts';
import type { JvmType } from '../jvmType.ts';

/** The message's value, or a part of it. */
export interface MessagePart {
  readonly kind: 'field';
  /** Empty for the whole value. `[]` represents the elements of a list. */
  readonly path: readonly string[];
  readonly type?: JvmType | undefined;
  /** The `Field.member` of a class's field, also for the elements of its list. */
  readonly member?: string | undefined;
  /** The call that has converted the part to its type. Undefined if the deserializer has. */
  readonly parser?: readonly [JvmCall, JvmMethod] | undefined;
  /** The property of an enum by which the listener has looked up this text. */
  readonly enumKey?: string | undefined;
  /** The enum factory that converts this text, such as `Status.from`, if its inputs are unknown. */
  readonly unreadFactory?: string | undefined;
  /** True if a switch has selected the class, and skips the classes without a case. */
  readonly isSelected?: boolean;
  /** True after a test or a cast. A variable can then hold other classes too, through another branch. */
  readonly isNarrowed?: boolean;
}

type Subject =
  | MessagePart
  | ({ readonly kind: 'header' } & Pick<MessagePart, 'path' | 'type' | 'enumKey' | 'unreadFactory'>);

/** The condition that a field or a header has one of the values, or none of them. */
export interface ValueTest {
  readonly subject: Subject;
  readonly values: readonly string[];
  readonly isNegated?: boolean;
}

/** The tests that hold for each result of a boolean expression. Undefined marks an impossible result. */
export interface Outcomes {
  readonly kind: 'outcomes';
  readonly whenTrue: readonly ValueTest[] | undefined;
  readonly whenFalse: readonly ValueTest[] | undefined;
}

export type TraceValue =
  | Subject
  | Outcomes
  | { readonly kind: 'record'; readonly value: MessagePart }
  | { readonly kind: 'topic'; readonly name: string }
  | { readonly kind: 'headers' }
  | { readonly kind: 'key' }
  /** A class literal, or the class that an enum of event types has for each constant. */
  | { readonly kind: 'class'; readonly options: readonly ClassOption[] };

export interface ClassOption {
  readonly type: JvmType;
  readonly tests: readonly ValueTest[];
}

/** A read or a conversion of a part. */
export interface PartUse extends MessagePart {
  readonly tests: readonly ValueTest[];
  /** True if the part is a string that contains JSON. */
  readonly isJsonText?: boolean;
  /** True if a top-level field is read by its name, from a tree or a map. */
  readonly isLookup?: boolean;
  /** True if the code tests for the type in order to handle it, as with `instanceof`. */
  readonly isTested?: boolean;
  /** True if code that the trace cannot read decides which content is accepted. */
  readonly isUnresolved?: boolean;
}

export interface TracedBranch {
  readonly tests: readonly ValueTest[];
  readonly site: CodeLocation;
  /** True if the branch handles the values that no other branch names. */
  readonly isDefault?: boolean;
}

export const unknownOutcomes: Outcomes = { kind: 'outcomes', whenTrue: [], whenFalse: [] };

export function getSubjectKey({ kind, path }: Subject): string {
  return [kind, ...path].join('.');
}

/** Returns true if the subject's name suggests that it names the type of a message. */
export function isTypeSubject({ kind, path }: Subject): boolean {
  return (
    kind === 'header' ||
    /(?:type|kind|action|operation|command|event_?(?:name)?|^op)$/i.test(path.at(-1) ?? '')
  );
}

export function toOutcomes(value: TraceValue | undefined): Outcomes {
  return value?.kind === 'outcomes' ? value : unknownOutcomes;
}

export function negate({ whenTrue, whenFalse }: Outcomes): Outcomes {
  return { kind: 'outcomes', whenTrue: whenFalse, whenFalse: whenTrue };
}

export function toConstantOutcomes(isTrue: boolean): Outcomes {
  const always = { ...unknownOutcomes, whenFalse: undefined };
  return isTrue ? always : negate(always);
}

export function combineWithOr(left: Outcomes, right: Outcomes): Outcomes {
  const whenFalse = left.whenFalse && right.whenFalse && [...left.whenFalse, ...right.whenFalse];
  if (left.whenTrue === undefined || right.whenTrue === undefined)
    return { kind: 'outcomes', whenTrue: left.whenTrue ?? right.whenTrue, whenFalse };
  // Only a subject that both sides restrict is restricted by the alternative.
  const whenTrue = left.whenTrue.flatMap((test) => {
    const other = right.whenTrue?.find(
      ({ subject }) => getSubjectKey(subject) === getSubjectKey(test.subject),
    );
    if (other === undefined || test.isNegated || other.isNegated) return [];
    return { ...test, values: [...test.values, ...other.values] };
  });
  return { kind: 'outcomes', whenTrue, whenFalse };
}

/** Returns the outcomes of comparing a value with constants. */
export function compareWith(subject: TraceValue | undefined, values: readonly string[]): Outcomes {
  if (values.length === 0) return unknownOutcomes;
  if (subject?.kind === 'topic') return toConstantOutcomes(values.includes(subject.name));
  if (subject === undefined || !('path' in subject)) return unknownOutcomes;
  if (subject.path.length === 0 || subject.path.includes('[]')) return unknownOutcomes;
  return {
    kind: 'outcomes',
    whenTrue: [{ subject, values }],
    whenFalse: [{ subject, values, isNegated: true }],
  };
}
