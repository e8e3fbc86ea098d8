/**
 * Collects the guards of a listener that test the message's content in a way that the tracer has not applied
 * to the sample.
 */
import type { CodeLocation } from '../../../formats/messages/shape/declaredPayload.ts';
import type { SyntaxNode } from '../code/syntax/syntaxNode.ts';
import { simplifyName } from './dynamic/messageSlot.ts';
import { type GuardTest, listGuardTests } from './guardSyntax.ts';
import type { PayloadSite } from './payloadType.ts';

/** Tests for a missing, empty or wrongly typed value. A sample has a value for every field. */
const presencePatterns: readonly RegExp[] = [
  /(?:[=<>]|\bis|\bnot) ?(?:null|nil|None|undefined|""|''|0|\w+\.(?:Empty|Nil))$/,
  /^(?:null|nil|None|undefined|""|'') ?[=!]=/,
  /\b(?:is(?:Not)?(?:Null\w*|Empty|Blank|Present|Zero|Array|MissingNode)|nonNull|has(?:Text|Length|NonNull|attr)|isinstance)\(/i,
  /\.(?:has|containsKey)\(["']|^["']\w+["'] (?:not )?in [\w]+$|^typeof | instanceof /,
];
/** Tests that skip only one text or a repeated ID, if they are true. */
const exclusionPattern = /[^!=]===? ?["']|(?:exists|processed|duplicate|seen)[\w.]*(?:\(|$)/i;
/** Calls that record an ID to detect duplicates. A sample has new IDs, so it passes them. */
const deduplicationPattern =
  /^[^(]*(?:idempoten(?!cy_?key)|dedup|if_?(?:new|absent)|setnx|mark\w*processed)[^(]*\(/i;

export class UnknownGuards {
  readonly #contentNodes = new Set<SyntaxNode>();
  readonly #appliedNodes = new Set<SyntaxNode>();
  readonly #guards: { readonly site: CodeLocation; readonly types: readonly string[] }[] = [];

  /** Records an expression that evaluates to the value, a field, the key or a header. */
  addContent(node: SyntaxNode): void {
    this.#contentNodes.add(node);
  }

  /** Records a comparison, or its operand, that the sample satisfies. */
  addApplied(node: SyntaxNode): void {
    this.#appliedNodes.add(node);
  }

  /**
   * Call it after the tracer has evaluated the condition.
   * @param types the values that select the enclosing branch, if there is one
   */
  check(condition: SyntaxNode, site: CodeLocation, types: readonly unknown[] = []): void {
    if (!containsAny(condition, this.#contentNodes)) return;
    if (listGuardTests(condition).some((test) => this.#isUnknown(test)))
      this.#guards.push({ site, types: types.map(simplifyName) });
  }

  /** Adds the first guard that a message of this type reaches. */
  annotate(payload: PayloadSite): PayloadSite {
    const type = payload.discriminator && simplifyName(payload.discriminator.value);
    const guard = this.#guards.find(({ types }) => !type || types.length === 0 || types.includes(type));
    return guard === undefined ? payload : { ...payload, unknownGuard: guard.site };
  }

  #isUnknown({ node, skipsIf }: GuardTest): boolean {
    // `!order.id` tests for presence, but `order.isDraft` tests the content.
    if (this.#contentNodes.has(node)) return skipsIf;
    if (presencePatterns.some((pattern) => pattern.test(node.text))) return false;
    if (deduplicationPattern.test(node.text)) return false;
    if (skipsIf && exclusionPattern.test(node.text)) return false;
    return containsAny(node, this.#contentNodes) && !containsAny(node, this.#appliedNodes);
  }
}

function containsAny(root: SyntaxNode, nodes: ReadonlySet<SyntaxNode>): boolean {
  const pending = [root];
  for (const node of pending) {
    if (nodes.has(node)) return true;
    for (const child of node.named) pending.push(child);
  }
  return false;
}
