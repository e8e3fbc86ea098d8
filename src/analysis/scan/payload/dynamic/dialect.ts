/** The knowledge of one language that the shared analysis of handlers and publishers needs. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { PayloadType } from '../payloadType.ts';
import type { Constant } from './expressions.ts';
import type { Sources } from './sources.ts';

/** An expression that converts its input to a declared type. */
export interface Decoding {
  readonly input: SyntaxNode;
  /** True if the conversion checks the input at run time, unlike a cast. */
  readonly isValidated: boolean;
  /** Reads the type on demand, because most inputs are not the message. */
  readType(): PayloadType | undefined;
}

export interface Dialect {
  readonly sources: Sources;
  /** Returns the declaration of a name or a member. */
  resolve(expression: SyntaxNode): SyntaxNode | undefined;
  readConstant(expression: SyntaxNode | undefined): Constant | undefined;
  /** Returns the function that an expression is or refers to. */
  findFunction(expression: SyntaxNode): SyntaxNode | undefined;
  readAnnotation(annotation: SyntaxNode): PayloadType;
  readDecoding(expression: SyntaxNode): Decoding | undefined;
  /** Returns the type that a cast or a constructor call gives its result. */
  readCreatedType(expression: SyntaxNode): PayloadType | undefined;
}

/** Returns the initial value of a variable, or the expression itself. */
export function getInitializer(node: SyntaxNode, dialect: Dialect): SyntaxNode {
  const declaration = dialect.resolve(node);
  return declaration?.field('value') ?? declaration?.field('right') ?? node;
}
