/** Resolves `this.name` for a constructor's or an inherited property, whose declaration is not in scope. */
import type { Declaration } from '../program.ts';
import type { SymbolDeclarations } from './symbolDeclarations.ts';

interface Classes {
  classAt(offset: number): string | undefined;
  getSupertypes(owner: string): readonly string[];
}

const maxLineageSize = 32;

export function findOwnMembers(
  symbol: SymbolDeclarations,
  offset: number,
  classes: Classes,
): readonly Declaration[] {
  const className = classes.classAt(offset);
  if (className === undefined) return symbol.members;
  const lineage = listLineage(className, classes);
  const declaringClass = lineage.find((name) => symbol.getMembers(name).length > 0);
  if (declaringClass !== undefined) return symbol.getMembers(declaringClass);
  // A class without supertypes may be a mixin, which reads the members of any class.
  if (lineage.length === 1) return symbol.members;
  return symbol.members.filter(({ owner = '' }) => listLineage(owner, classes).includes(className));
}

/** Returns the class and its supertypes, the nearest first. */
function listLineage(className: string, classes: Classes): readonly string[] {
  const lineage = new Set([className]);
  for (const name of lineage) {
    if (lineage.size >= maxLineageSize) break;
    for (const supertype of classes.getSupertypes(name)) lineage.add(supertype);
  }
  return [...lineage];
}
