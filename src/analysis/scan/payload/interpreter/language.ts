/** The knowledge of Go or C# that the interpreter needs. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Constant } from '../dynamic/expressions.ts';
import type { PayloadType } from '../payloadType.ts';
import type { Interpreter } from './interpreter.ts';
import type { Bindings, TypeUse, Value } from './value.ts';

type Nodes = readonly SyntaxNode[];
type OptionalNode = SyntaxNode | undefined;

/** The meaning of one syntax node. Statements and expressions are not distinguished. */
export type Construct =
  | { kind: 'constant'; value: Constant }
  | { kind: 'name'; name: string }
  | { kind: 'member'; object: OptionalNode; name: string }
  | { kind: 'call'; callee: OptionalNode; typeArgs: Nodes; args: Nodes }
  | { kind: 'new'; type: OptionalNode; args: Nodes; entries: readonly Entry[] }
  | { kind: 'function' | 'exit' }
  | { kind: 'assign'; targets: Nodes; values: Nodes; type?: OptionalNode; isDeclaration: boolean }
  /** An element of a list or a map, or the next value of a channel. */
  | { kind: 'element'; source: OptionalNode; index?: OptionalNode }
  | { kind: 'loop'; variable: OptionalNode; source: OptionalNode; body: OptionalNode }
  | { kind: 'send'; channel: OptionalNode; value: OptionalNode }
  | { kind: 'if'; setup?: OptionalNode; condition: OptionalNode; body: OptionalNode; otherwise: OptionalNode }
  | { kind: 'switch'; subject: OptionalNode; cases: readonly SwitchCase[] }
  | { kind: 'comparison' | 'operation'; operator: string; left: OptionalNode; right: OptionalNode }
  /** `same` has the value of its operand, as with parentheses, casts and pointers. */
  | { kind: 'same' | 'return' | 'spawn'; operand: OptionalNode }
  | { kind: 'block' | 'sequence'; children: Nodes };

/** A field, a map entry or a list item in a literal. */
export interface Entry {
  readonly key: OptionalNode;
  readonly value: OptionalNode;
}

export interface SwitchCase {
  /** Empty for the default case. */
  readonly labels: Nodes;
  readonly body: Nodes;
}

export interface Signature {
  readonly name: string;
  readonly selfName?: string | undefined;
  /** The type that declares the method. */
  readonly owner?: OptionalNode;
  readonly typeParameters: readonly string[];
  readonly parameters: readonly { readonly name: string; readonly type: OptionalNode }[];
  readonly result: OptionalNode;
  readonly body: OptionalNode;
  /** A constructor's call of its parent's constructor. */
  readonly base?: { readonly type: SyntaxNode; readonly args: Nodes } | undefined;
  /** True for a primary constructor, whose parameters are also fields. */
  readonly storesParameters?: boolean;
}

/** A function, a field, a constant or a variable. */
export interface Declaration {
  readonly bindings: Bindings;
  readonly function?: OptionalNode;
  readonly type?: OptionalNode;
  readonly initializer?: OptionalNode;
  /** The values that a member of an enumeration can have in JSON. */
  readonly constants?: readonly Constant[] | undefined;
}

export interface Call {
  readonly node: SyntaxNode;
  readonly name: string;
  readonly receiver: Value | undefined;
  readonly typeArgs: readonly TypeUse[];
  readonly args: readonly Value[];
}

/** A function from which the interpreter starts. */
export interface EntryPoint {
  readonly node: SyntaxNode;
  /** The type of the receiver, if it is more specific than the type that declares the function. */
  readonly self?: TypeUse | undefined;
}

export interface Language {
  readonly paths: RegExp;
  /** The node types of calls and of the literals that create objects. */
  readonly callTypes: readonly string[];
  read(node: SyntaxNode): Construct;
  readSignature(callable: SyntaxNode): Signature;
  /** Returns the named function, or the top-level code, that contains a node. */
  findEnclosing(node: SyntaxNode): OptionalNode;
  /** Resolves a name or a qualified name that is not a local variable. */
  findGlobal(node: SyntaxNode): Declaration | undefined;
  findMember(type: TypeUse, name: string, argumentCount?: number): Declaration | undefined;
  listMethods(type: TypeUse): readonly Declaration[];
  findConstructor?(type: TypeUse, argumentCount?: number): Declaration | undefined;
  /** Returns the subclasses and the instances of a generic class that can run a method. */
  listSpecializations?(method: SyntaxNode): readonly TypeUse[];
  /** Returns the only class that implements an interface. */
  findImplementation?(type: TypeUse): TypeUse | undefined;
  /** Returns the result of a call of a Kafka or JSON library, or undefined for any other call. */
  callLibrary(call: Call, interpreter: Interpreter): Value | undefined;
  /** Returns undefined if the type depends on the caller. */
  toPayloadType(type: TypeUse, serializer: string): PayloadType | undefined;
}
