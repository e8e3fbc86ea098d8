/** The interface between `readProgram` and the syntax readers of a language. */
import type { Declaration, Expression, Import, MemberAccess } from '../program.ts';
import type { SyntaxNode } from './syntaxNode.ts';

/**
 * The functions that convert the syntax nodes of one language. Both are called for every named node, and
 * ignore most node types.
 */
export interface LanguageSyntax {
  /** Converts a node to an expression, or returns undefined if it is not one. `read` converts child nodes. */
  readonly expression: (node: SyntaxNode, read: ReadExpression) => Expression | undefined;
  /** Reports the declarations and imports of a node to the collector. */
  readonly declarations: (node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression) => void;
}

export type ReadExpression = (node: SyntaxNode | undefined) => Expression;

export interface DeclarationCollector {
  readonly declare: (declaration: Declaration) => void;
  readonly import: (imported: Import) => void;
  /** Records `object.name = value` as a call of the method `name=`. */
  readonly assignMember: (target: MemberAccess, value: Expression) => void;
  /** Sets the package or namespace of the file. Only the first call has an effect. */
  readonly package: (name: string) => void;
}
